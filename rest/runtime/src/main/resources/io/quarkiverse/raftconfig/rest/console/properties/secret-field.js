import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { isFlag } from './flag-controls.js';

/**
 * Lets the user store a value as a secret. A store with one application has `names.secret` for that.
 *
 * @param {import('../app.js').App} app
 * @param {import('../model/properties.js').Property} property
 */
export function secretField({ choice, drafts, properties }, { name, masked, revision }) {
    const isSecret = drafts.secrets.has(name);
    // A log level or a switch has only a few possible values.
    const isChoice = properties.declarations(name).some(({ values }) => values) || isFlag(properties, name);
    if (!choice.isShared || isChoice || (masked && !isSecret) || drafts.all.get(name)?.value === null) {
        return nothing;
    }
    const changed = (/** @type {any} */ event) => drafts.markSecret(name, event.target.checked);
    return html`<p class="secrecy">
            <label><input type="checkbox" .checked=${isSecret} @change=${changed} /> ${t('secret')}</label>
        </p>
        ${isSecret ? html`<p class="muted">${t('secretHint')} ${revision > 0 ? t('clearInHistory') : ''}</p>` : nothing}`;
}

/**
 * `secret=true` applies to all values of a request, so it can't be sent with values that are no secrets.
 *
 * @param {import('../changes/drafts.js').Draft[]} drafts
 * @param {Set<string>} secrets the names that the user has marked
 * @returns {'none' | 'all' | 'mixed'}
 */
export function secrecy(drafts, secrets) {
    const written = drafts.filter(({ value }) => value !== null);
    const marked = written.filter(({ name }) => secrets.has(name));
    return marked.length === 0 ? 'none' : marked.length === written.length ? 'all' : 'mixed';
}
