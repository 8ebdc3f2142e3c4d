import { html, nothing } from '../lit/lit-html.js';
import { hasText, t } from '../language/texts.js';
import { Part } from '../part.js';
import { visible } from '../widgets/hidden-characters.js';
import { person, problem, reason } from '../widgets/labels.js';
import { time } from '../widgets/times.js';

/**
 * @typedef {{ ok: boolean, at: string, status?: number, error?: string }} Result of one attempt to send an event
 *
 * @typedef {object} Webhook to which the store sends events
 * @property {string} id
 * @property {string} [application] missing if it gets the events of the whole store
 * @property {string} origin
 * @property {'standard' | 'slack'} format
 * @property {'active' | 'failing' | 'off' | 'paused' | 'unknown'} state
 * @property {Result} [lastResult]
 * @property {number} [waitingEvents]
 * @property {string} by
 * @property {string} at
 * @property {string} [comment]
 */

/** Adds, lists, tests and removes the webhooks of the application in the frame, or of the whole store. */
export class WebhooksPage extends Part {
    /** @type {Webhook[] | undefined} undefined until they are read */
    #all;
    /** @type {{ id: string, signingKey: string } | undefined} it is kept in memory only, until the user leaves the page */
    #added;
    #problem = '';
    #isBusy = false;
    /** The last request for the list. Responses to earlier ones are ignored. */
    #asked = {};

    /** Only members send events, and only if an administrator has listed hosts. */
    get isAvailable() {
        const { frame, session } = this.app;
        const isOwner = frame.application ? session.owns(frame.application) : session.caller.admin;
        return isOwner && Boolean(session.environment?.webhooks);
    }

    enter() {
        this.refresh();
    }

    /** Nobody who comes to this tab later may see a signing key. */
    leave() {
        this.#all = undefined;
        this.#added = undefined;
        this.#problem = '';
        this.#asked = {};
    }

    /** Never fails. */
    async refresh() {
        const query = { application: this.app.frame.application, consistency: this.app.session.consistency };
        this.#asked = query;
        try {
            const { webhooks } = await this.app.api.get('webhooks', { query });
            if (this.#asked === query) {
                this.#problem = this.#all ? this.#problem : '';
                this.#all = webhooks;
            }
        } catch (failure) {
            if (this.#asked === query) {
                // The last states may be wrong by now.
                this.#all = undefined;
                this.#problem = this.app.explain(failure);
            }
        }
        this.app.update();
    }

    /**
     * Makes a request, shows why it has failed, and reads the list again.
     *
     * @param {() => Promise<void>} request
     */
    async #run(request) {
        this.#isBusy = true;
        this.#problem = '';
        this.app.update();
        try {
            await request();
            await this.refresh();
        } catch (failure) {
            this.#problem = this.app.explain(failure);
        }
        this.#isBusy = false;
        this.app.update();
    }

    /** @param {SubmitEvent} event */
    #add(event) {
        event.preventDefault();
        const form = /** @type {HTMLFormElement} */ (event.target);
        const { url, format, comment } = Object.fromEntries(new FormData(form));
        const { application } = this.app.frame;
        this.#run(async () => {
            const body = { url, format, comment: String(comment).trim() || undefined };
            const added = await this.app.api.ask('POST', 'webhooks', { query: { application }, body });
            if (form.isConnected && application === this.app.frame.application) {
                this.#added = added.format === 'standard' ? added : undefined;
                form.reset();
            }
        });
    }

    /** @param {Webhook} webhook */
    #test({ id }) {
        this.#run(async () => {
            // The console gives up on a request after 15 seconds.
            const { result } = await this.app.api.ask('POST', `webhooks/${id}/test`, { query: { timeout: '13s' } });
            this.app.say(result.ok ? t('webhookTested') : `${t('webhookTestFailed')} ${outcome(result)}`);
        });
    }

    /** @param {Webhook} webhook */
    #remove({ id, origin }) {
        this.app.review.open({
            title: t('removeWebhookTitle', { origin }),
            action: t('removeWebhook'),
            isDangerous: true,
            note: html`<p>${t('removeWebhookHint')}</p>`,
            apply: async () => {
                await this.app.api.ask('DELETE', `webhooks/${id}`);
                this.#added = this.#added?.id === id ? undefined : this.#added;
                this.app.say(t('webhookRemoved'));
                await this.refresh();
            },
        });
    }

    get #isDisabled() {
        return this.#isBusy || !this.app.session.canWrite;
    }

    render() {
        const { application } = this.app.frame;
        return html`<section class="page setup">
            <h2>${t('page.webhooks')}</h2>
            <p class="muted">${visible(application ? t('webhooksHint', { application }) : t('webhooksOfStoreHint'))}</p>
            <form class="origin" @submit=${(/** @type {SubmitEvent} */ event) => this.#add(event)}>
                <label>${t('webhookUrl')} <input name="url" type="url" required autocomplete="off" spellcheck="false" /></label>
                <label>
                    ${t('webhookFormat')}
                    <select name="format">
                        <option value="slack">${t('webhookFormat.slack')}</option>
                        <option value="standard">${t('webhookFormat.standard')}</option>
                    </select>
                </label>
                <label>${t('tokenComment')} <input name="comment" maxlength="1024" autocomplete="off" /></label>
                <button class="primary" ?disabled=${this.#isDisabled}>${t('addWebhook')}</button>
            </form>
            ${problem(this.#problem)}
            ${
                this.#added
                    ? html`<pre class="settings" translate="no" tabindex="0">${this.#added.signingKey}</pre>
                          <p class="conflict">${t('signingKeyOnce')}</p>`
                    : nothing
            }
            ${this.#all?.some(({ state }) => state === 'paused') ? this.#paused() : nothing}
            ${
                this.#all?.length
                    ? html`<ol class="timeline tokens">
                          ${this.#all.map((webhook) => this.#card(webhook))}
                      </ol>`
                    : nothing
            }
        </section>`;
    }

    #paused() {
        const resume = () => this.#run(() => this.app.api.ask('POST', 'webhooks/resume'));
        return html`<p class="conflict">${t('webhooksPaused')}</p>
            ${
                this.app.session.caller.admin
                    ? html`<p class="actions">
                          <button ?disabled=${this.#isDisabled} @click=${resume}>${t('resumeWebhooks')}</button>
                      </p>`
                    : nothing
            }`;
    }

    /** @param {Webhook} webhook */
    #card(webhook) {
        const { origin, format, application, state, lastResult, waitingEvents, by, at, comment } = webhook;
        const owner = this.app.frame.application ? '' : ` · ${application ?? t('wholeStore')}`;
        return html`<li>
            <p><code translate="no">${visible(origin)}</code> <b>${person(by)}</b> ${time(at)}${reason(comment ?? null)}</p>
            <p class="muted">${t(`webhookFormat.${format}`)}${owner}</p>
            <p class=${state !== 'active' ? 'conflict' : lastResult ? 'good' : 'muted'}>
                ${t(state === 'active' && !lastResult ? 'webhookUnused' : `webhook.${state}`)}
                ${lastResult ? html`${outcome(lastResult)} (${time(lastResult.at)})` : nothing}
                ${waitingEvents ? t('webhookWaiting', { n: waitingEvents }) : nothing}
            </p>
            <p class="actions">
                <button class="small" ?disabled=${this.#isDisabled || state === 'paused'} @click=${() => this.#test(webhook)}>
                    ${t('testWebhook')}
                </button>
                <button class="small danger" ?disabled=${this.#isDisabled} @click=${() => this.#remove(webhook)}>
                    ${t('removeWebhook')}…
                </button>
            </p>
        </li>`;
    }
}

/** @param {Result} result */
function outcome({ status, error = '' }) {
    if (status === 407) {
        return t('webhookProxyLogin');
    }
    return status ? t('webhookStatus', { status }) : hasText(`webhookError.${error}`) ? t(`webhookError.${error}`) : error;
}
