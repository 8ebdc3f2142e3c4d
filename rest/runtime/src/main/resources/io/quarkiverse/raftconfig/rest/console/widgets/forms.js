import { html } from '../lit/lit-html.js';
import { live } from '../lit/directives/live.js';
import { t } from '../language/texts.js';

/**
 * The field in which the user says why something is changed.
 *
 * @param {string} user whose name the history will show
 * @param {string | undefined} text
 * @param {(text: string) => void} [typed]
 * @param {boolean} [isRequired]
 */
export function whyField(user, text, typed, isRequired = false) {
    return html`<label class="field">
        ${t(isRequired ? 'whyRequired' : 'why')}
        <input
            name="comment"
            ?required=${isRequired}
            maxlength="1024"
            placeholder=${t(user ? 'whyHintNamed' : 'whyHint', { name: user })}
            .value=${live(text ?? '')}
            @input=${(/** @type {any} */ event) => typed?.(event.target.value)}
        />
    </label>`;
}

/**
 * @param {string} id also the name of its text
 * @param {string[]} values
 * @param {string | undefined} chosen
 * @param {(value: string) => void} choose
 * @param {(value: string) => string} [label]
 */
export function select(id, values, chosen, choose, label = String) {
    return html`<label for=${id}>${t(id)}</label>
        <select id=${id} translate="no" @change=${(/** @type {any} */ event) => choose(event.target.value)}>
            ${values.map((value) => html`<option value=${value} .selected=${live(value === chosen)}>${label(value)}</option>`)}
        </select>`;
}

/**
 * Calls a function when its caller has paused for a moment.
 *
 * @param {(text: string) => void} task gets the last text
 * @param {number} millis
 */
export function afterPause(task, millis) {
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;
    return (/** @type {string} */ text) => {
        clearTimeout(timer);
        timer = setTimeout(() => task(text), millis);
    };
}

/** @param {Element | undefined} dialog which is not in the page yet */
export function showModal(dialog) {
    queueMicrotask(() => dialog instanceof HTMLDialogElement && dialog.isConnected && dialog.showModal());
}
