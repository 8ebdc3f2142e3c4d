import { language, t, texts } from './texts.js';

/** The server describes in English which values are allowed. The texts whose names begin with `says.` are what it says. */
const PHRASES = Object.entries(texts.en).flatMap(([name, text]) => {
    const escaped = String(text).replace(/[\\^$.*+?()[\]|]/g, '\\$&');
    const pattern = new RegExp(`^${escaped.replace(/\{(\w+)\}/g, '(?<$1>.+)')}$`, 's');
    return name.startsWith('says.') ? [{ name, pattern }] : [];
});

/**
 * What the server says, in the language of the page as far as it is known.
 *
 * @param {string} text
 * @returns {string}
 */
export function phrase(text) {
    if (language === 'en') {
        return text;
    }
    for (const { name, pattern } of PHRASES) {
        const found = pattern.exec(text);
        if (found) {
            const parts = Object.entries(found.groups ?? {}).map(([key, part]) => [key, phrase(part)]);
            return t(name, Object.fromEntries(parts));
        }
    }
    return text;
}
