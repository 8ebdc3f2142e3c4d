import { html } from '../lit/lit-html.js';
import { live } from '../lit/directives/live.js';
import { t } from '../language/texts.js';
import { withSigns } from '../widgets/hidden-characters.js';
import { asField, edited } from './line-breaks.js';

/**
 * The field for the value of a property: a list to choose from if the application accepts only a few values.
 *
 * @param {import('../app.js').App} app
 * @param {string} name of the property
 * @param {(text: string) => void} edit gets what the user types or chooses
 * @param {{ id?: string, placeholder?: string, isRequired?: boolean }} [options]
 */
export function valueField(app, name, edit, { id = 'value', placeholder = '', isRequired = false } = {}) {
    const property = app.properties.get(name);
    const draft = app.drafts.all.get(name);
    const declarations = app.properties.declarations(name);
    const text = draft ? (draft.value ?? '') : (property.value ?? '');
    const input = (/** @type {any} */ event) => {
        const field = event.target.value;
        const isBack = property.value !== null && asField(property.value) === field;
        edit(isBack ? (property.value ?? '') : edited(text, field));
    };
    const values = declarations.find((it) => it.values)?.values;
    if (values) {
        // The application ignores blanks around a boolean or a constant.
        const chosen = values.find((it) => it === text.trim()) ?? text;
        const options = values.includes(chosen) ? values : [chosen, ...values];
        const choose = (/** @type {any} */ event) => edit(options[event.target.selectedIndex]);
        return html`<select
            id=${id}
            translate="no"
            ?required=${isRequired}
            .selectedIndex=${live(options.indexOf(chosen))}
            @change=${choose}
        >
            ${options.map(
                (it) =>
                    html`<option value=${it} ?selected=${it === chosen}>
                        ${withSigns(it) || placeholder || t('choose')}
                    </option>`,
            )}
        </select>`;
    }
    const secret = property.masked || app.drafts.secrets.has(name) || draft?.masked || declarations.some((it) => it.secret);
    const saveByKey = (/** @type {KeyboardEvent} */ event) => {
        // As in a field of one line. Shift adds a line. Enter may also confirm a Japanese or Chinese word: then the code is 229, and
        // Safari says that the composition has ended already.
        if (event.key === 'Enter' && !event.shiftKey && !event.isComposing && event.keyCode !== 229 && !text.includes('\n')) {
            event.preventDefault();
            /** @type {HTMLTextAreaElement} */ (event.target).form?.requestSubmit();
        }
    };
    // Fields for passwords remove line breaks, which keys and certificates have.
    return html`<textarea
        id=${id}
        translate="no"
        class=${secret ? 'secret' : ''}
        autocomplete="off"
        placeholder=${property.masked ? t('newSecret') : placeholder}
        rows="1"
        spellcheck="false"
        ?required=${isRequired}
        aria-invalid=${draft?.isInvalid ?? false}
        .value=${live(asField(text))}
        @input=${input}
        @keydown=${saveByKey}
    ></textarea>`;
}
