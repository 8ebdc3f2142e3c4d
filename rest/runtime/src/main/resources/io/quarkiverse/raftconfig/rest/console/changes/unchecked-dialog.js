import { html, nothing } from '../lit/lit-html.js';
import { ref } from '../lit/directives/ref.js';
import { t } from '../language/texts.js';
import { Part } from '../part.js';
import { showModal } from '../widgets/forms.js';
import { visible } from '../widgets/hidden-characters.js';
import { some } from '../widgets/labels.js';

/** The dialog that asks whether to save values that an application has not checked. */
export class UncheckedDialog extends Part {
    /** @type {{ applications: string[], answer: (saves: boolean) => void } | null} */
    #open = null;

    /**
     * @param {string[]} applications
     * @returns {Promise<boolean>} whether the user wants to save anyway
     */
    ask(applications) {
        this.#open?.answer(false);
        return new Promise((answer) => {
            this.#open = { applications, answer };
            this.app.update();
        });
    }

    /** @param {string} button the value of the one that has closed the dialog; empty for the key Escape */
    #closed(button) {
        this.#open?.answer(button === 'save');
        this.#open = null;
        this.app.update();
    }

    render() {
        if (!this.#open) {
            return nothing;
        }
        return html`<dialog
            ${ref(showModal)}
            role="alertdialog"
            aria-labelledby="unchecked-title"
            @close=${(/** @type {any} */ event) => this.#closed(event.target.returnValue)}
        >
            <form method="dialog">
                <h2 id="unchecked-title">${t('uncheckedTitle')}</h2>
                <p class="conflict">${visible(t('unchecked', { applications: some(this.#open.applications) }))}</p>
                <p>${t('uncheckedRisk')}</p>
                <footer>
                    <button value="cancel" autofocus>${t('cancel')}</button>
                    <button value="save" class="primary danger">${t('saveUnchecked')}</button>
                </footer>
            </form>
        </dialog>`;
    }
}
