import { html } from '../lit/lit-html.js';
import { t } from '../language/texts.js';

/**
 * What nobody can see in a text: characters that have no width, change the direction of others or look like a blank, and blanks
 * and line breaks at the beginning or the end. Emoji may contain such characters, and stay as they are.
 *
 * - `whole`: of a whole text
 * - `part`: of a part of one, which may begin and end with a blank
 * - `all`: every blank and line break, because it differs from another text
 */
const FOUND = {
    whole: /(\p{RGI_Emoji})|^[ \n\t]+|[ \n\t]+$|[[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}]--[ \n\t]]/gv,
    part: /(\p{RGI_Emoji})|[[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}]--[ \n\t]]/gv,
    all: /(\p{RGI_Emoji})|[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}]/gv,
};
/** Most names and values. They need none of the patterns above, which are slow because they list all emoji. */
const PLAIN = /^[!-~]*$/;
/** @type {Record<string, string>} */
const SIGNS = { ' ': '·', '\n': '↵', '\t': '⇥', '\r': 'CR' };

/**
 * @param {string} character
 * @returns {string} such as `·` or `U+202E`
 */
function sign(character) {
    const code = /** @type {number} */ (character.codePointAt(0));
    return SIGNS[character] ?? `U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
}

/**
 * Splits a text into parts that can be seen, and single characters that can't.
 *
 * @param {string} text
 * @param {keyof typeof FOUND} [what]
 * @returns {{ text: string, isHidden: boolean }[]}
 */
function split(text, what = 'whole') {
    if (PLAIN.test(text)) {
        return [{ text, isHidden: false }];
    }
    const parts = [];
    let end = 0;
    for (const { 0: found, 1: emoji, index } of text.matchAll(FOUND[what])) {
        if (!emoji) {
            parts.push({ text: text.slice(end, index), isHidden: false });
            parts.push(...Array.from(found, (character) => ({ text: character, isHidden: true })));
            end = index + found.length;
        }
    }
    parts.push({ text: text.slice(end), isHidden: false });
    return parts;
}

/** @param {string} text */
export function hasHidden(text) {
    return split(text).some((part) => part.isHidden);
}

/**
 * A text with a sign at each character that could not be seen. Copying it gives the original.
 *
 * @param {string} text
 * @param {keyof typeof FOUND} [what]
 */
export function visible(text, what) {
    return split(text, what).map((part) =>
        part.isHidden
            ? html`<span
                  class="sign-of"
                  role="img"
                  aria-label=${t('hiddenSign', { sign: sign(part.text) })}
                  data-sign=${sign(part.text)}
                  >${part.text}</span
              >`
            : part.text,
    );
}

/**
 * The same where no elements are possible, as in a list to choose from.
 *
 * @param {string} text
 */
export function withSigns(text) {
    return split(text)
        .map((part) => (part.isHidden ? sign(part.text) : part.text))
        .join('');
}
