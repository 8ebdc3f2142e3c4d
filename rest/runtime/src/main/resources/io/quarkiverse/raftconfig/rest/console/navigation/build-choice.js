import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { candidates, deciding } from '../model/applications.js';
import { profiled } from '../model/names.js';
import { Part } from '../part.js';
import { select } from '../widgets/forms.js';
import { SHARED } from './address.js';

/** The build from whose view the page shows the properties: that of this node, unless the frame is another application. */
export class BuildChoice extends Part {
    /** @type {import('../model/applications.js').Application | undefined} undefined for the application of this node */
    other;
    /** @type {import('../properties/member-uses.js').Other[] | undefined} what {@link other} uses if nothing is stored; undefined if unknown */
    deployed;
    /** Why the declarations are missing; empty if they are there. */
    problem = '';
    #buildId = '';
    /** @type {import('../model/properties.js').Declaration[] | undefined} */
    #declaredHere;
    /** @type {string | undefined} the build whose declarations the page has, or waits for */
    #shown;
    /** Whether the declarations have to be read when the properties are next shown. */
    #isDue = false;
    /** How many instances ran at the last refresh. A new one may have other deployed values. */
    #instances = 0;

    /** The name of the application of this node. */
    get here() {
        return this.app.session.environment?.application.name ?? '';
    }

    get name() {
        return this.other?.name ?? this.here;
    }

    /** Of {@link other}. */
    get build() {
        const builds = this.other?.builds ?? [];
        return builds.find(({ id }) => id === this.#buildId) ?? builds.at(0);
    }

    /** Whether the frame is an application of which no instance is connected. */
    get isStopped() {
        const { applications } = this.app;
        return this.other !== undefined && applications.isCurrent === true && !applications.find(this.other.name);
    }

    /** Whether the present page shows values, for which it needs what the build declares. */
    get isListShown() {
        return ['properties', 'flags'].includes(this.app.route[0]);
    }

    get #profilesHere() {
        return this.app.session.environment?.application.profiles ?? [];
    }

    /** The first one wins. Those of an application that this page has not seen running are a guess. */
    get profiles() {
        const shared = this.#profilesHere.filter((profile) => profile !== this.here);
        if (this.other) {
            return this.build?.profiles ?? [this.other.name, ...(this.app.session.caller.sharedProfiles ?? shared)];
        }
        return this.app.frame.name === SHARED ? shared : this.#profilesHere;
    }

    /** Whether several applications share the store, even if the others are all down or still to come. */
    get isShared() {
        const { applications, frame, session } = this.app;
        if (applications.hasOthers || frame.name || session.caller.applications?.length) {
            return true;
        }
        return this.isOnlyStore && applications.isCurrent === true;
    }

    /** Whether this node only stores values for others, as the ready-made store does. */
    get isOnlyStore() {
        const declaresNothing = this.#declaredHere?.every(({ name }) => name.startsWith('quarkus.')) === true;
        return declaresNothing && this.#profilesHere.includes(this.here);
    }

    /** Whether the page shows what is stored, and not what one application reads. */
    get showsAll() {
        return this.isShared && !this.app.frame.application;
    }

    /** @returns {string} such as `%orders.`; empty if the page makes no difference between own and shared values */
    get ownPrefix() {
        return this.app.frame.application && this.profiles.includes(this.name) ? `%${this.name}.` : '';
    }

    /**
     * Whether the page can say how the application uses a stored name.
     *
     * @param {string} name
     */
    concerns(name) {
        return !this.isShared || (!this.showsAll && candidates(this, profiled(name)[1]).includes(name));
    }

    /**
     * Whether the user may see all stored values that the application could get for a name.
     *
     * @param {string} plain without a profile
     */
    seesAll(plain) {
        return !this.other || candidates(this, plain).every((name) => this.app.session.may('read', name));
    }

    /**
     * The {@link ownPrefix}, except for an element of a shared list: an own element would hide all others.
     *
     * @param {string} name without a profile
     */
    prefixFor(name) {
        const list = name.slice(0, name.indexOf('[') + 1);
        const isStored = (/** @type {string} */ start) => this.app.properties.stored.some((it) => it.name.startsWith(start));
        return list && isStored(list) && !isStored(this.ownPrefix + list) ? '' : this.ownPrefix;
    }

    /**
     * The property that an edit changes at first: the application's own, or else the one that applies.
     *
     * @param {import('../model/properties.js').Shown} shown
     */
    edited({ name, stored, all }) {
        const ownPrefix = this.prefixFor(name);
        if (ownPrefix && deciding(this, name, this.app.properties).includes(ownPrefix + name)) {
            return ownPrefix + name;
        }
        return this.showsAll && stored.revision === 0 && all.length === 1 ? all[0].name : stored.name;
    }

    /** @param {import('../model/properties.js').Declaration[]} declarations of the application of this node */
    declareHere(declarations) {
        this.#declaredHere = declarations;
        this.#shown = undefined;
        this.refresh();
    }

    /** Follows the address and the running applications. */
    refresh() {
        const { applications, frame, properties } = this.app;
        frame.settle();
        this.other = this.#find(frame.application);
        // The profiles are unknown while no instance runs.
        const own = frame.application && this.profiles.length ? this.profiles : undefined;
        properties.activate(this.profiles, frame.name === SHARED ? applications.sharedProfiles : own, !this.showsAll);
        const key = JSON.stringify([this.other?.name, this.build?.id, this.showsAll]);
        if (this.#declaredHere && key !== this.#shown) {
            this.#shown = key;
            this.problem = this.build ? t('loading') : '';
            this.deployed = undefined;
            properties.deploy([]);
            properties.declare(this.other || this.showsAll ? [] : this.#declaredHere);
            this.#isDue = true;
        }
        const instances = applications.find(this.other?.name)?.instances ?? 0;
        this.#isDue ||= instances > this.#instances;
        this.#instances = instances;
        if (this.#isDue && this.isListShown && (instances > 0 || !this.other)) {
            this.#load();
        }
    }

    /** @param {string | undefined} name of an application */
    #find(name) {
        const { applications, session } = this.app;
        // A member shows its own values only to those who may read all names.
        const isHere = name === this.here && (session.may('read', '') || !applications.find(name));
        if (!name || isHere) {
            return undefined;
        }
        const last = name === this.other?.name ? this.other : undefined;
        return applications.find(name) ?? last ?? { name, instances: 0, lowestRevision: 0, builds: [] };
    }

    async #load() {
        const key = this.#shown;
        this.#isDue = false;
        try {
            const query = { build: this.build?.id };
            const schema =
                this.other && (await this.app.api.get(`applications/${encodeURIComponent(this.name)}/schema`, { query }));
            if (schema && key === this.#shown) {
                this.problem = '';
                this.deployed = schema.deployed;
                this.app.properties.declare(schema.declarations);
                this.app.properties.deploy(this.deployed ?? []);
            }
        } catch (failure) {
            if (key === this.#shown) {
                this.#isDue = true;
                this.problem = this.app.explain(failure);
            }
        }
        this.app.deployed.refresh();
        this.app.update();
    }

    /** Its part of the bar with the frame. */
    render() {
        const builds = this.other?.builds.map(({ id }) => id) ?? [];
        const { isListShown } = this;
        const chooseBuild = (/** @type {string} */ id) => {
            this.#buildId = id;
            this.refresh();
            this.app.update();
        };
        const status = this.isStopped ? t('state.stopped') : isListShown ? this.problem : '';
        return html`${builds.length > 1 && isListShown ? select('build', builds, this.build?.id, chooseBuild) : nothing}
        ${status && this.app.frame.isReadable ? html`<span class="muted" role="status">${status}</span>` : nothing}`;
    }
}
