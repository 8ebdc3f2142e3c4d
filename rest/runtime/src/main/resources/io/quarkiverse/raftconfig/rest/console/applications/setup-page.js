import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { address } from '../navigation/address.js';
import { Part } from '../part.js';
import { visible } from '../widgets/hidden-characters.js';
import { retirement } from './retirement.js';
import { Tokens } from './tokens.js';

/** What the server accepts as the name of an application. */
const NAME = '(?!(?:prod|dev|test)$)[\\w\\-]{1,63}';

/** The page for the owners of an application: how it joins the store, its tokens, and how it leaves. */
export class SetupPage extends Part {
    #tokens = new Tokens(this.app);

    /** Only members have tokens, and need none themselves. */
    get isAvailable() {
        const { choice, frame, session } = this.app;
        const { application } = frame;
        return Boolean(application && application !== choice.here && session.owns(application) && !session.isFollower);
    }

    enter() {
        this.refresh();
    }

    /** Nobody who comes to this tab later may see a token. */
    leave() {
        this.#tokens.forget();
    }

    refresh() {
        return this.#tokens.read();
    }

    render() {
        const { applications, frame } = this.app;
        const { all, created } = this.#tokens;
        const instances = applications.find(frame.name)?.instances ?? 0;
        return html`<section class="page setup">
            <h2>${visible(t('connectTitle', { application: frame.name }))}</h2>
            <ol class="steps">
                <li class=${all?.length ? 'done' : ''}>
                    <h3>${t('step.token')}</h3>
                    ${this.#tokens.form()}
                </li>
                <li class=${instances ? 'done' : ''}>
                    <h3>${t('step.settings')}</h3>
                    ${
                        created
                            ? this.#settings(created)
                            : html`<p class="muted">${t(all?.length ? 'tokenNotShown' : 'settingsLater')}</p>`
                    }
                </li>
                <li class=${instances ? 'done' : ''}>
                    <h3>${t('step.start')}</h3>
                    <p role="status" class=${instances ? 'good' : 'muted'}>
                        ${instances ? t('connected', { n: instances }) : t('waitingForInstance')}
                    </p>
                    ${instances ? html`<p><a href=${address(['files'])}>${t('importItsFile')}</a></p>` : nothing}
                </li>
            </ol>
            ${this.#tokens.list()} ${retirement(this.app, () => this.leave())}
        </section>`;
    }

    /** @param {import('./tokens.js').Created} created */
    #settings({ follow, token }) {
        const text = `quarkus.raft-config.follow=${follow ?? 'HOST:PORT'}\nquarkus.raft-config.follow-token=${token}`;
        const copy = () =>
            navigator.clipboard.writeText(text).then(
                () => this.app.say(t('copied')),
                () => this.app.say(t('notCopied')),
            );
        // Browsers have the clipboard only for https and localhost.
        return html`<pre class="settings" translate="no" tabindex="0">${text}</pre>
            <p class="conflict">${t('tokenOnce')}</p>
            ${navigator.clipboard ? html`<p class="actions"><button @click=${copy}>${t('copy')}</button></p>` : nothing}`;
    }
}

/** The form that leads an administrator to the setup of an application that the store does not know yet. */
export function newApplication() {
    const submit = (/** @type {SubmitEvent} */ event) => {
        event.preventDefault();
        location.hash = address(['setup'], String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('name')));
    };
    return html`<form class="actions" @submit=${submit}>
        <input
            name="name"
            required
            autocomplete="off"
            spellcheck="false"
            pattern=${NAME}
            title=${t('applicationNameHint')}
            aria-label=${t('applicationName')}
            placeholder=${t('applicationName')}
        />
        <button>${t('newApplication')}</button>
    </form>`;
}
