import { html, nothing } from '../lit/lit-html.js';
import { live } from '../lit/directives/live.js';
import { t } from '../language/texts.js';
import { profiled } from '../model/names.js';
import { visible, withSigns } from '../widgets/hidden-characters.js';

/** These forms are those of the class `FeatureFlags` of the server. */
const ON = /^(true|on|yes)$/i;
const OFF = /^(false|off|no)$/i;
const PERCENTAGE = /^(\d*[.,]?\d+)\s*%$/;

/**
 * @typedef {object} Rules a flag in the format of flagd
 * @property {string} state
 * @property {Record<string, unknown>} variants
 * @property {string | null} [defaultVariant]
 * @property {unknown} [description]
 * @property {object} [targeting]
 */

/**
 * Whether an application evaluates the property as a flag, or its stored value is one.
 *
 * @param {import('../model/properties.js').Properties} properties
 * @param {string} name
 */
export function isFlag(properties, name) {
    const { value, masked } = properties.get(name);
    const declarations = properties.declarations(name);
    if (masked || !profiled(name)[1].startsWith('flags.')) {
        return false;
    }
    return declarations.length
        ? declarations.every(({ type }) => type.endsWith('.openfeature.Flag'))
        : share(value ?? '') !== undefined || rulesOf(value ?? '') !== undefined;
}

/**
 * A switch and a percentage, or what the rules of a flag say. They edit the same text as the field below them.
 *
 * @param {import('../app.js').App} app
 * @param {string} name
 * @param {(text: string) => void} edit
 */
export function flagControls({ drafts, properties }, name, edit) {
    const draft = drafts.all.get(name);
    if (!isFlag(properties, name) || draft?.value === null) {
        return nothing;
    }
    const text = draft?.value ?? properties.get(name).value ?? properties.without(name)?.value ?? '';
    const rules = rulesOf(text);
    if (rules) {
        return rulesView(rules, edit);
    }
    const percent = text === '' ? 0 : share(text);
    if (percent === undefined) {
        return nothing;
    }
    const toggle = (/** @type {any} */ event) => edit(String(event.target.checked));
    const move = (/** @type {any} */ event) => edit(`${event.target.value}%`);
    return html`<div class="flag">
        <label>
            <input type="checkbox" role="switch" .checked=${live(percent > 0)} @change=${toggle} />
            ${t('flag.on')}
        </label>
        <input type="range" min="0" max="100" aria-label=${t('flag.share')} .valueAsNumber=${percent} @input=${move} />
        <output>${text === '' ? t('flag.unset') : t('flag.users', { percent })}</output>
    </div>`;
}

/**
 * @param {Rules} rules
 * @param {(text: string) => void} edit
 */
function rulesView(rules, edit) {
    const { state, variants, defaultVariant, description, targeting } = rules;
    const change = (/** @type {Partial<Rules>} */ fields) =>
        edit(JSON.stringify({ ...rules, ...fields }).replaceAll('${', '\\u0024{'));
    const toggle = (/** @type {any} */ event) => change({ state: event.target.checked ? 'ENABLED' : 'DISABLED' });
    return html`<div class="flag rules">
        ${typeof description === 'string' ? html`<p>${visible(description)}</p>` : nothing}
        <label>
            <input type="checkbox" role="switch" .checked=${live(state === 'ENABLED')} @change=${toggle} />
            ${t('flag.enabled')}
        </label>
        <fieldset>
            <legend>${t('flag.default')}</legend>
            ${Object.entries(variants).map(
                ([variant, value]) =>
                    html`<label translate="no">
                        <input
                            type="radio"
                            name="variant"
                            .checked=${live(variant === defaultVariant)}
                            @change=${() => change({ defaultVariant: variant })}
                        />
                        ${withSigns(variant)} <code>${visible(JSON.stringify(value))}</code>
                    </label>`,
            )}
        </fieldset>
        ${state === 'DISABLED' ? html`<p class="note">${t('flag.disabled')}</p>` : nothing}
        ${Object.keys(targeting ?? {}).length ? html`<p class="muted">${t('flag.targeted')}</p>` : nothing}
    </div>`;
}

/**
 * @param {string} text
 * @returns {number | undefined} the percentage of users; undefined if `text` is neither a switch nor a percentage
 */
function share(text) {
    const word = text.trim();
    const number = Number(PERCENTAGE.exec(word)?.[1].replace(',', '.'));
    return ON.test(word) ? 100 : OFF.test(word) ? 0 : number <= 100 ? number : undefined;
}

/**
 * @param {string} text
 * @returns {Rules | undefined}
 */
function rulesOf(text) {
    try {
        const flag = JSON.parse(text, keepNumber);
        return flag?.state && flag.variants && typeof flag.variants === 'object' ? flag : undefined;
    } catch {
        return undefined;
    }
}

/**
 * JavaScript would round a large number, or change how it is written.
 *
 * @param {string} key
 * @param {unknown} value
 * @param {{ source?: string }} [context] missing in older browsers
 */
function keepNumber(key, value, context) {
    return typeof value === 'number' && context?.source ? /** @type {any} */ (JSON).rawJSON(context.source) : value;
}
