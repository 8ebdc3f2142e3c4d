import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { Part } from '../part.js';
import { visible } from '../widgets/hidden-characters.js';
import { person, problem, reason } from '../widgets/labels.js';
import { time } from '../widgets/times.js';

/**
 * @typedef {object} Token with which instances of one application follow the store
 * @property {string} id
 * @property {string[]} profiles
 * @property {string} by
 * @property {string} at
 * @property {string} [comment]
 * @property {boolean} [readsSharedSecrets]
 * @property {number} [instances] that follow with it now
 * @property {boolean} [inUse] missing if that is not known
 * @property {boolean} [ofEarlierSecret]
 *
 * @typedef {Token & { token: string, follow?: string }} Created only the response to its creation has the token itself
 */

/** Creates, lists and withdraws the tokens of the application in the frame. */
export class Tokens extends Part {
    /** @type {Token[] | undefined} undefined until they are read */
    all;
    /** @type {Created | undefined} it is kept in memory only, until the user leaves the page */
    created;
    #problem = '';
    #isBusy = false;
    /** The last request for the list. Responses to earlier ones are ignored. */
    #asked = {};

    get #path() {
        return `applications/${encodeURIComponent(this.app.frame.name)}/tokens`;
    }

    forget() {
        this.all = undefined;
        this.created = undefined;
        this.#problem = '';
        this.#asked = {};
    }

    /** Never fails. */
    async read() {
        const query = { consistency: this.app.session.consistency };
        this.#asked = query;
        try {
            const { tokens } = await this.app.api.get(this.#path, { query });
            if (this.#asked === query) {
                this.#problem = this.all ? this.#problem : '';
                this.all = tokens;
            }
        } catch (failure) {
            if (this.#asked === query && !this.all) {
                this.#problem = this.app.explain(failure);
            }
        }
        this.app.update();
    }

    /** @param {SubmitEvent} event */
    async #create(event) {
        event.preventDefault();
        const form = /** @type {HTMLFormElement} */ (event.target);
        const fields = new FormData(form);
        const profiles = String(fields.get('profiles')).match(/[^\s,]+/g) ?? undefined;
        const body = { profiles, comment: String(fields.get('comment')).trim() || undefined };
        const path = this.#path;
        this.#isBusy = true;
        this.#problem = '';
        this.app.update();
        try {
            const created = await this.app.api.ask('POST', path, { body });
            if (path === this.#path) {
                this.created = created;
                form.reset();
                await this.read();
            }
        } catch (failure) {
            this.#problem = this.app.explain(failure);
        }
        this.#isBusy = false;
        this.app.update();
    }

    /** @param {Token} token */
    #withdraw({ id, instances, inUse }) {
        const path = `${this.#path}/${id}`;
        const users = instances ? t('tokenInUse', { n: instances }) : inUse === undefined ? t('tokenMayBeInUse') : '';
        this.app.review.open({
            title: t('withdrawTokenTitle', { id }),
            action: t('withdraw'),
            isDangerous: true,
            note: html`<p>${t('withdrawTokenHint')}</p>
                ${users ? html`<p class="conflict">${users}</p>` : nothing}`,
            apply: async () => {
                await this.app.api.ask('DELETE', path);
                this.created = this.created?.id === id ? undefined : this.created;
                this.app.say(t('tokenWithdrawn'));
                await this.read();
            },
        });
    }

    form() {
        return html`<form class="origin" @submit=${(/** @type {SubmitEvent} */ event) => this.#create(event)}>
                <label>${t('tokenComment')} <input name="comment" maxlength="1024" autocomplete="off" /></label>
                <label>${t('tokenProfiles')} <input name="profiles" autocomplete="off" spellcheck="false" /></label>
                <button class="primary" ?disabled=${this.#isBusy || !this.app.session.canWrite}>${t('createToken')}</button>
            </form>
            ${problem(this.#problem)}`;
    }

    list() {
        return this.all?.length
            ? html`<h2>${t('tokens')}</h2>
                  <ol class="timeline tokens">
                      ${this.all.map((token) => this.#card(token))}
                  </ol>`
            : nothing;
    }

    /** @param {Token} token */
    #card(token) {
        const { id, by, at, comment, profiles, instances, inUse, readsSharedSecrets, ofEarlierSecret } = token;
        const facts = [
            inUse === undefined ? t('tokenMayBeInUse') : instances ? t('tokenInUse', { n: instances }) : t('tokenUnused'),
            t('tokenFor', { profiles: profiles.join(', ') }),
            t(readsSharedSecrets === false ? 'readsNoSharedSecrets' : 'readsSharedSecrets'),
        ];
        return html`<li>
            <p><code translate="no">${id}</code> <b>${person(by)}</b> ${time(at)}${reason(comment ?? null)}</p>
            <p class="muted">${visible(facts.join(' '))}</p>
            ${ofEarlierSecret ? html`<p class="conflict">${t('ofEarlierSecret')}</p>` : nothing}
            <p class="actions">
                <button class="small danger" ?disabled=${!this.app.session.canWrite} @click=${() => this.#withdraw(token)}>
                    ${t('withdraw')}…
                </button>
            </p>
        </li>`;
    }
}
