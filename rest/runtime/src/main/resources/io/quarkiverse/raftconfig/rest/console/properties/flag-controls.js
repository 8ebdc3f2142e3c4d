import { html, nothing } from '../lit/lit-html.js';
import { live } from '../lit/directives/live.js';
import { t } from '../language/texts.js';
import { isFlag, isOn, lastOn, rulesOf, savedText, share } from '../model/flags.js';
import { visible, withSigns } from '../widgets/hidden-characters.js';

/** @typedef {import('../model/flags.js').Rules} Rules */

/** So many changes of a flag are searched for the last value with which it was on. */
const HISTORY_MAX = 100;

/** @type {Map<string, object>} the flags that the user has switched on and whose history is being read, each with its request */
const switchingOn = new Map();

/**
 * A switch and a percentage, or what the rules of a flag say. They edit the same draft as the field for its value.
 *
 * @param {import('../app.js').App} app
 * @param {string} name
 * @param {(text: string) => void} edit
 */
export function flagControls(app, name, edit) {
    const { drafts, properties } = app;
    const draft = drafts.all.get(name);
    if (!isFlag(properties, name, draft?.value) || draft?.value === null) {
        return nothing;
    }
    const text = draft?.value ?? savedText(properties, name);
    const rules = rulesOf(text);
    if (rules) {
        return rulesView(rules, edit);
    }
    const percent = text === '' ? 0 : share(text);
    if (percent === undefined) {
        return nothing;
    }
    const isChecked = percent > 0 || switchingOn.has(name);
    const set = (/** @type {string} */ value) => {
        switchingOn.delete(name);
        edit(value);
    };
    const toggle = (/** @type {any} */ event) => (event.target.checked ? switchOn(app, name, edit) : set('false'));
    const move = (/** @type {any} */ event) => set(`${event.target.value}%`);
    return html`<div class="flag">
        <label>
            <input type="checkbox" role="switch" aria-label=${t('flag.on')} .checked=${live(isChecked)} @change=${toggle} />
            <span class="state">${t(isChecked ? 'flag.on' : 'flag.off')}</span>
        </label>
        <input type="range" min="0" max="100" aria-label=${t('flag.share')} .valueAsNumber=${percent} @input=${move} />
        <output>${text === '' ? t('flag.unset') : t('flag.users', { percent })}</output>
    </div>`;
}

/**
 * Gives a flag the value with which it was last on. The history has that value for all users, and after a reload.
 *
 * @param {import('../app.js').App} app
 * @param {string} name
 * @param {(text: string) => void} edit
 */
async function switchOn(app, name, edit) {
    const { api, properties } = app;
    const saved = savedText(properties, name);
    if (isOn(saved) || properties.get(name).revision === 0) {
        edit(isOn(saved) ? saved : 'true');
        return;
    }
    const request = api.get(`properties/${encodeURIComponent(name)}/history`, {
        query: { limit: HISTORY_MAX, consistency: app.session.consistency },
    });
    switchingOn.set(name, request);
    // After a failure the flag stays off, because its earlier percentage is unknown.
    const page = await request.catch((failure) => app.failed(failure));
    if (switchingOn.get(name) === request) {
        switchingOn.delete(name);
        if (page) {
            edit(lastOn(page.revisions, properties.without(name)?.value));
        }
        app.update();
    }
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
