import { html, nothing } from '../lit/lit-html.js';
import { causeTexts } from '../history/causes.js';
import { t } from '../language/texts.js';
import { withoutPrefix } from '../model/names.js';
import { addressOf } from '../navigation/address.js';
import { visible } from './hidden-characters.js';

const LISTED_MAX = 20;

/** @param {string} by */
export function person(by) {
    return by || t('someone');
}

/** @param {{ by: string, byLeader?: boolean }} made a revision */
export function author({ by, byLeader }) {
    return byLeader ? t(by ? 'leaderFor' : 'theLeader', { by }) : person(by);
}

/** @param {import('../history/causes.js').Cause} [cause] of a revision */
export function causeMarks(cause) {
    return causeTexts(cause).map((text) => html`<span class="changed">${visible(text)}</span> `);
}

/** @param {boolean | undefined} wasTried */
export function triedMark(wasTried) {
    return wasTried ? html`<span class="changed tried">${t('wasTried')}</span>` : nothing;
}

/**
 * @param {string[]} names
 * @param {number} [count] if there are more than these
 * @returns {string} the first ones, and how many are left out
 */
export function some(names, count = names.length) {
    const first = names.slice(0, LISTED_MAX);
    return first.join(', ') + (count > first.length ? ` ${t('more', { n: count - first.length })}` : '');
}

/**
 * @param {string[]} names of properties
 * @param {string} [application] from whose view they are shown
 * @param {string} [ownPrefix] is not shown
 */
export function links(names, application, ownPrefix = '') {
    const link = (/** @type {string} */ name) =>
        html`<a translate="no" href=${addressOf(name, application)}>${visible(withoutPrefix(ownPrefix, name))}</a>`;
    const first = names.slice(0, LISTED_MAX).map((name, index) => [index ? ', ' : '', link(name)]);
    return [first, names.length > LISTED_MAX ? ` ${t('more', { n: names.length - LISTED_MAX })}` : ''];
}

/**
 * @param {string | null} text
 * @param {boolean} [masked]
 * @param {'hidden' | 'aSecret' | 'aHiddenValue'} [mask] the text in place of a masked value. A sentence needs a noun
 */
export function value(text, masked, mask = 'hidden') {
    if (masked) {
        return html`<span class="muted masked">${t(mask)}</span>`;
    }
    return text === ''
        ? html`<span class="muted">${t('empty')}</span>`
        : html`<code class="value" translate="no">${visible(text ?? '')}</code>`;
}

/** @param {string | null} comment why something was changed */
export function reason(comment) {
    return comment ? html`: <q>${visible(comment)}</q>` : nothing;
}

/** @param {string | undefined | null} text */
export function problem(text) {
    return text ? html`<p class="problem" role="alert">${text}</p>` : nothing;
}
