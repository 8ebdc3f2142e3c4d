import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { Part } from '../part.js';
import { select } from '../widgets/forms.js';
import { visible } from '../widgets/hidden-characters.js';
import { some } from '../widgets/labels.js';
import { address, ALL, redirect, SHARED } from './address.js';

/** Whose properties all pages show and change: those of one application, the shared ones, or all. It is part of the address. */
export class Frame extends Part {
    /** {@link ALL}, {@link SHARED} or the name of an application. */
    name = ALL;

    get application() {
        return this.name === ALL || this.name === SHARED ? undefined : this.name;
    }

    /** The running builds that the pages report on. */
    get builds() {
        return this.app.applications.builds.filter(({ application }) => application === (this.application ?? application));
    }

    /**
     * Whether a name belongs to this frame. The values of an application without own properties are the shared ones.
     *
     * @param {string} name or a prefix
     */
    covers(name) {
        const { applications, choice } = this.app;
        return this.name === ALL || (choice.ownPrefix ? name.startsWith(choice.ownPrefix) : !applications.ownerOf(name));
    }

    /** @param {string} name */
    mayWrite(name) {
        return this.covers(name) && this.app.session.may('write', name);
    }

    /** Whether the user may change any property here. */
    get isWritable() {
        return this.#within(this.app.session.caller.write).length > 0;
    }

    /** Whether the user may read any property here. */
    get isReadable() {
        return this.prefixes.length > 0;
    }

    /** The prefixes with which the user can list the properties of this frame. The empty one also lists others. */
    get prefixes() {
        return this.#within(this.app.session.prefixes);
    }

    /** @param {string[]} prefixes */
    #within(prefixes) {
        const { choice, session } = this.app;
        const own = choice.ownPrefix;
        return own && prefixes.some((prefix) => own.startsWith(prefix)) && session.may('read', own)
            ? [own]
            : prefixes.filter((prefix) => this.covers(prefix));
    }

    /**
     * The server has no prefix for the shared names, so a rollback or an import may reach further than the frame.
     *
     * @param {{ name: string }[]} changes
     * @returns {string} why they can't be made here; empty if they can
     */
    objection(changes) {
        const outside = changes.filter(({ name }) => !this.covers(name));
        const owners = new Set(outside.map(({ name }) => this.app.applications.ownerOf(name) ?? t('frame.shared')));
        return outside.length ? t('outsideFrame', { names: some([...owners]) }) : '';
    }

    /**
     * Unsaved changes and proposals may come from other frames.
     *
     * @param {{ name: string }[]} changes
     */
    warning(changes) {
        const text = this.objection(changes);
        return text ? html`<p class="conflict">${visible(text)}</p>` : nothing;
    }

    /** The only application of a user who has no other rights. */
    get #only() {
        const { applications, session } = this.app;
        const [first, ...others] = session.caller.read;
        const owner = applications.ownerOf(first ?? '');
        return others.length === 0 && first === `%${owner}.` ? owner : undefined;
    }

    /** Moves to the application of a team, and to the one that owns the selected property. */
    settle() {
        const { applications, choice, route, session } = this.app;
        if (applications.isCurrent === undefined || !choice.isShared) {
            return;
        }
        const owner = route[0] === 'properties' ? applications.ownerOf(route[1] ?? '') : undefined;
        const wanted = owner && session.may('read', `%${owner}.`) ? owner : this.name || this.#only;
        if (wanted && wanted !== this.name) {
            redirect(route, wanted);
        }
    }

    /** Opens the first page of this frame. That of a new application shows how it joins the store. */
    open() {
        const { choice, properties, setup } = this.app;
        const isNew = setup.isAvailable && choice.isStopped && !properties.stored.some(({ name }) => this.covers(name));
        redirect([isNew ? 'setup' : 'properties'], this.name);
    }

    /** The bar below the header. */
    render() {
        const { applications, choice, route, session } = this.app;
        if (!choice.isShared || session.login || session.caller.read.length === 0) {
            return nothing;
        }
        const readsShared = session.prefixes.some((prefix) => !applications.ownerOf(prefix));
        const names = new Set([
            ...(this.#only ? [] : [ALL]),
            ...(readsShared ? [SHARED] : []),
            ...applications.names,
            this.name,
        ]);
        const label = (/** @type {string} */ name) =>
            name === ALL ? t('frame.all') : name === SHARED ? t('frame.shared') : name;
        const choose = (/** @type {string} */ name) => (location.hash = address(route.slice(0, 1), name));
        const scope = this.name === ALL ? 'all' : choice.ownPrefix ? 'own' : 'shared';
        return html`<div class=${`frame ${scope}`}>
            ${select('application', [...names], this.name, choose, label)} ${choice.render()}
            ${
                this.isWritable
                    ? html`<span class="muted scope">${visible(t(`scope.${scope}`, { application: this.name }))}</span>`
                    : nothing
            }
        </div>`;
    }
}
