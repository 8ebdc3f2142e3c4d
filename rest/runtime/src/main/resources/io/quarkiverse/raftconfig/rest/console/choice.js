import { html, nothing } from './lit/lit-html.js';
import { live } from './lit/directives/live.js';
import { candidates, deciding } from './applications.js';
import { addressOf, profiled } from './names.js';
import { Part } from './part.js';
import { t } from './texts.js';

/**
 * The application from whose view the page shows the properties: that of this node, unless the user chooses another. The
 * address is `#/properties/{name}/{application}`.
 */
export class Choice extends Part {
    /** @type {import('./applications.js').Application | undefined} undefined for the application of this node */
    other;
    /** Why the declarations are missing; empty if they are there. */
    problem = '';
    #buildId = '';
    /** @type {import('./properties-model.js').Declaration[] | undefined} */
    #declaredHere;
    /** @type {string | undefined} the build whose declarations the page has, or waits for */
    #shown;
    /** Whether the declarations have to be read when the properties are next shown. */
    #isDue = false;

    /** The name of the application of this node. */
    get #here() {
        return this.app.session.environment?.application.name ?? '';
    }

    get name() {
        return this.other?.name ?? this.#here;
    }

    /** Of {@link other}. One of an earlier version can't say what it declares. */
    get build() {
        const builds = this.other?.builds ?? [];
        return builds.find(({ id }) => id === this.#buildId) ?? builds.find(({ profiles }) => profiles.length) ?? builds.at(0);
    }

    get profiles() {
        return this.build?.profiles ?? this.app.session.environment?.application.profiles ?? [];
    }

    /** Whether this node only stores values for others, as the ready-made store does. */
    get #isOnlyStore() {
        return this.#declaredHere?.length === 0;
    }

    /** Whether several applications share the store, even if the others are all down. */
    get isShared() {
        const { hasOthers, isCurrent } = this.app.applications;
        const isNamedStore = this.#isOnlyStore && this.profiles.includes(this.#here);
        return hasOthers || (isNamedStore && isCurrent === true && this.app.applications.absent.length > 0);
    }

    /** Whether the page shows what is stored, and not what one application reads. */
    get showsAll() {
        return !this.other && this.#isOnlyStore && this.isShared;
    }

    /** @returns {string} such as `%orders.`; empty if the page makes no difference between own and shared values */
    get ownPrefix() {
        return this.profiles.includes(this.name) && this.isShared && !this.showsAll ? `%${this.name}.` : '';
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
     * @param {import('./properties-model.js').Shown} shown
     */
    edited({ name, stored, all }) {
        const ownPrefix = this.prefixFor(name);
        if (ownPrefix && deciding(this, name, this.app.properties).includes(ownPrefix + name)) {
            return ownPrefix + name;
        }
        return this.showsAll && stored.revision === 0 && all.length === 1 ? all[0].name : stored.name;
    }

    /** @param {string} name of a property, whose page keeps this choice */
    address(name) {
        return addressOf(name, this.other?.name);
    }

    /** @param {import('./properties-model.js').Declaration[]} declarations of the application of this node */
    declareHere(declarations) {
        this.#declaredHere = declarations;
        this.#shown = undefined;
        this.refresh();
    }

    /** Follows the address and the running applications. */
    refresh() {
        const { applications, properties, route, session } = this.app;
        const [page, property = '', named] = route;
        if (page === 'properties') {
            const owner = applications.find(profiled(property)[0].slice(1, -1));
            // A team may see only its own application.
            const first = session.may('read', `%${this.#here}.`) ? undefined : applications.all.at(0);
            const name = owner?.name ?? named ?? this.other?.name ?? first?.name;
            const stopped = name === this.other?.name ? this.other : undefined;
            this.other = name === this.#here ? undefined : (applications.find(name) ?? stopped);
        }
        properties.activate(this.profiles, this.other !== undefined);
        const key = JSON.stringify([this.other?.name, this.build?.id]);
        if (this.#declaredHere && key !== this.#shown) {
            this.#shown = key;
            this.problem = this.other ? t('loading') : '';
            properties.deploy([]);
            properties.declare(this.other ? [] : this.#declaredHere);
            this.#isDue = true;
        }
        if (this.#isDue && page === 'properties') {
            this.#load();
        }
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
                this.app.properties.declare(schema.declarations);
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

    render() {
        if (!this.isShared) {
            return nothing;
        }
        const names = new Set([this.#here, ...this.app.applications.all.map(({ name }) => name), this.name]);
        const builds = this.other?.builds.map(({ id }) => id) ?? [];
        const label = (/** @type {string} */ name) => (name === this.#here && this.#isOnlyStore ? t('allStored') : name);
        const chooseBuild = (/** @type {string} */ id) => {
            this.#buildId = id;
            this.refresh();
            this.app.update();
        };
        return html`<div class="tools choice">
            ${select('application', [...names], this.name, (name) => (location.hash = addressOf('', name)), label)}
            ${builds.length > 1 ? select('build', builds, this.build?.id, chooseBuild) : nothing}
            ${this.problem ? html`<span class="muted" role="status">${this.problem}</span>` : nothing}
        </div>`;
    }
}

/**
 * @param {string} id also the name of its text
 * @param {string[]} values
 * @param {string | undefined} chosen
 * @param {(value: string) => void} choose
 * @param {(value: string) => string} [label]
 */
function select(id, values, chosen, choose, label = String) {
    return html`<label for=${id}>${t(id)}</label>
        <select id=${id} translate="no" @change=${(/** @type {any} */ event) => choose(event.target.value)}>
            ${values.map((value) => html`<option value=${value} .selected=${live(value === chosen)}>${label(value)}</option>`)}
        </select>`;
}
