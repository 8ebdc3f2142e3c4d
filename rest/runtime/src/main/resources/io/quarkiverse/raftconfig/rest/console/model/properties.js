import { collectionsOf, elementsAround, groupOf, matches } from './elements.js';
import { declaredLevel, levelNames, ROOT_LEVEL } from './log-levels.js';
import { byName, indexed, MP_REST, profiled, profileOf } from './names.js';

/** @typedef {import('../properties/member-uses.js').Other} Other */

/**
 * @typedef {object} Property
 * @property {string} name
 * @property {string | null} value null for a secret, and for a name that is only declared
 * @property {boolean} [masked]
 * @property {number} revision of the last change; 0 if the name is only declared
 * @property {string} modifiedBy
 * @property {string} modifiedAt
 * @property {string | null} comment
 * @property {string} [importedFrom] the source of the import that made the last change
 * @property {Planned} [planned] what is planned for this property, or, with another name, what this one stores for that one
 *
 * @typedef {object} Planned a change that begins later, or the end of one
 * @property {string} name
 * @property {'BEGIN' | 'END'} kind
 * @property {string | null} value null for a removal, and for a secret
 * @property {boolean} [masked]
 * @property {string} at
 * @property {string | null} until
 * @property {number} revision in which it was planned
 * @property {string} by
 * @property {string | null} comment
 *
 * @typedef {Planned & { reason: string, droppedAt: string }} Dropped a plan whose change was rejected when it was due
 */

/**
 * @typedef {object} Shown what the application gets when it asks for a name
 * @property {string} name without a profile
 * @property {Property} stored the property whose value it uses; with revision 0 if there is none
 * @property {Other} [other] the value from elsewhere that it uses instead
 * @property {Property[]} all that are stored or planned for this name, for all profiles or for one
 */

/**
 * @typedef {object} Snapshot all properties that the caller may read
 * @property {number} revision
 * @property {string} [clusterId]
 * @property {Property[]} properties
 */

/**
 * @typedef {object} Declaration
 * @property {string} name
 * @property {string} type
 * @property {string} allowed in English
 * @property {import('../language/constraints.js').ValueType} [valueType] the same as data
 * @property {string[]} [values] the only ones that are allowed
 * @property {boolean} optional
 * @property {string} effect
 * @property {string} declaredBy
 * @property {boolean} secret
 * @property {boolean} [otherName] lists show another name of the same setting, unless this one is stored
 * @property {string[]} constraints as in Java
 * @property {import('../language/constraints.js').Constraint[]} [constraintDetails] the same as data
 */

/** The config source with the stored properties. */
export const STORE = 'raft-config';

/**
 * A list can be there as one value and by element, and a YAML file has each list in both forms. As in SmallRye Config, the
 * elements win unless the whole has a higher ordinal.
 *
 * @param {Other[]} forms of one name
 * @returns {Other[]} the whole, or the elements in their order
 */
export function formInUse(forms) {
    const whole = forms.find(({ name }) => !indexed(name)[1]);
    const elements = byName(forms.filter((it) => it !== whole));
    return whole && elements.every((it) => ordinalOf(it) < ordinalOf(whole)) ? [whole] : elements;
}

/**
 * The stored elements of lists that an application uses. It merges them with the deployed ones.
 *
 * @param {any[]} stored as the application sees them
 * @returns {Other[]}
 */
export function usedElements(stored) {
    return stored
        .filter(({ name, effective, effect }) => effective && effect !== 'unused' && indexed(name)[1])
        .map(({ name, value, masked }) => ({ name: profiled(name)[1], value, masked, source: STORE, ordinal: Infinity }));
}

/** @param {Other} value */
function ordinalOf({ ordinal = -Infinity }) {
    return ordinal;
}

/** @param {Other[]} values at least one */
function highest(values) {
    return values.reduce((best, it) => (ordinalOf(it) > ordinalOf(best) ? it : best));
}

/** What this page knows of the properties: the stored ones, and what the application declares. */
export class Properties {
    /** @type {(plain: string) => boolean} */
    #seesAll;
    /** @type {Map<string, Property>} */
    #stored = new Map();
    /** @type {Map<string, Planned>} by the name of the property that will change */
    planned = new Map();
    /** @type {Map<string, Dropped>} by the name of the property that has not changed */
    dropped = new Map();
    /** @type {Set<string>} names of properties that someone proposes to change */
    proposed = new Set();
    /** @type {Map<string, Other>} what the application uses if nothing is stored, as far as it is known */
    deployed = new Map();
    /** @type {string[]} the profiles of the application; the first one wins */
    #profiles = [];
    /** @type {string[] | undefined} the list leaves out what is stored for other profiles; undefined if it has all */
    #listed;
    /** Whether the list also has the deployed entries of maps. */
    #listsDeployed = false;
    /** @type {Map<string, { didYouMean?: string }>} the stored properties that the application does not read */
    unused = new Map();
    /** @type {Declaration[]} */
    #declarations = [];
    /** @type {Map<string, Declaration[]>} by name, without patterns */
    declared = new Map();
    /** @type {{ list: Shown[], byName: Map<string, Shown> } | null} */
    #all = null;
    revision = 0;
    /** @type {string | undefined} */
    #clusterId;
    #isStoredKnown = false;
    #isDeclaredKnown = false;

    /** @param {(plain: string) => boolean} seesAll whether the user may see all stored values that could apply to a name */
    constructor(seesAll) {
        this.#seesAll = seesAll;
    }

    /**
     * @param {Snapshot} snapshot
     * @returns {boolean} whether a restored cluster has replaced the earlier one, so that its revisions mean something else
     */
    replace({ revision, clusterId, properties }) {
        const isOther = this.#clusterId !== undefined && this.#clusterId !== clusterId;
        this.#clusterId = clusterId;
        this.#stored = new Map(properties.map((property) => [property.name, property]));
        this.revision = 0;
        this.#changed(revision);
        return isOther;
    }

    /** Forgets everything, because another user may see other properties. */
    clear() {
        this.#stored.clear();
        this.planned.clear();
        this.dropped.clear();
        this.deployed.clear();
        this.unused.clear();
        this.#isStoredKnown = false;
        this.#all = null;
    }

    get stored() {
        return [...this.#stored.values()];
    }

    /** @param {import('../history/history-page.js').Revision} made */
    apply(made) {
        const { revision, by: modifiedBy, at: modifiedAt, comment, cause } = made;
        const { source: importedFrom } = cause?.of ?? cause ?? {};
        const last = { revision, modifiedBy, modifiedAt, comment, ...(importedFrom && { importedFrom }) };
        for (const change of made.changes) {
            this.set(change.name, change.type === 'REMOVE' ? null : { ...change, ...last });
        }
        this.#changed(revision);
    }

    /**
     * @param {string} name
     * @param {Property | null} property null if it does not exist
     */
    set(name, property) {
        if (property) {
            this.#stored.set(name, property);
        } else {
            this.#stored.delete(name);
        }
        this.#changed(property?.revision ?? 0);
    }

    /**
     * @param {Planned[]} all
     * @param {Dropped[]} dropped the newest first
     */
    plan(all, dropped) {
        this.dropped = new Map(dropped.toReversed().map((it) => [it.name, it]));
        this.planned = new Map(all.map((planned) => [planned.name, planned]));
        this.#all = null;
    }

    /** @param {string[]} names */
    propose(names) {
        this.proposed = new Set(names);
        this.#all = null;
    }

    /**
     * @param {string[]} profiles of the application; the first one wins
     * @param {string[] | undefined} listed the profiles whose properties the list has; undefined for all
     * @param {boolean} listsDeployed
     */
    activate(profiles, listed, listsDeployed) {
        const before = JSON.stringify([this.#profiles, this.#listed, this.#listsDeployed]);
        if (JSON.stringify([profiles, listed, listsDeployed]) !== before) {
            this.#profiles = profiles;
            this.#listed = listed;
            this.#listsDeployed = listsDeployed;
            this.#all = null;
        }
    }

    /**
     * @param {Other[]} values that the application uses if nothing is stored. Lists may be in parts
     * @param {{ name: string, didYouMean?: string }[]} [unused] the stored properties that it does not read
     */
    deploy(values, unused = []) {
        this.unused = new Map(unused.map((it) => [it.name, it]));
        this.deployed = new Map();
        // A name can be there twice, if it is stored for several profiles.
        const unique = [...new Map(values.map((it) => [it.name, it])).values()];
        const shown = unique.filter((it) => it.masked || typeof it.value === 'string');
        for (const [name, forms] of Map.groupBy(shown, (it) => indexed(it.name)[0])) {
            const used = formInUse(forms);
            const masked = used.some((it) => it.masked);
            const value = masked ? null : used.map((it) => it.value).join(', ');
            this.deployed.set(name, { ...highest(used), name, value, masked, overrides: forms.some((it) => it.overrides) });
        }
        this.#all = null;
    }

    /** @param {number} revision */
    #changed(revision) {
        this.revision = Math.max(this.revision, revision);
        this.#isStoredKnown = true;
        this.#all = null;
    }

    /** @param {Declaration[]} declarations */
    declare(declarations) {
        this.#declarations = declarations;
        const named = declarations.filter((it) => !it.name.includes('*'));
        this.declared = Map.groupBy(named, (it) => it.name);
        this.#isDeclaredKnown = true;
        this.#all = null;
    }

    /** Whether both are known. Until then, it would look as if something were missing. */
    get loaded() {
        return this.#isStoredKnown && this.#isDeclaredKnown;
    }

    /** @returns {Shown[]} the stored, the declared and the planned ones, by name */
    get all() {
        return this.#combined().list;
    }

    /**
     * What the application gets when it asks for a name.
     *
     * @param {string} name with or without a profile
     */
    shown(name) {
        const [, plain] = profiled(name);
        return this.#combined().byName.get(plain) ?? this.#shown(plain, []);
    }

    /** @param {string} name without a profile */
    has(name) {
        return this.#combined().byName.has(name);
    }

    /**
     * The entries of a map, stored or deployed. Each has a name of its own.
     *
     * @param {string} name without a profile
     * @returns {Shown[]} empty if the name is not that of a map
     */
    entries(name) {
        if (!this.declared.get(name)?.some(({ type }) => type.startsWith('java.util.Map'))) {
            return [];
        }
        const names = [...this.deployed.keys(), ...this.#combined().byName.keys()].filter((it) => it.startsWith(`${name}.`));
        const entries = [...new Set(names)].filter((it) => !this.declared.has(it)).map((it) => this.shown(it));
        return byName(entries.filter(({ stored, other }) => other || stored.revision > 0));
    }

    /**
     * A REST client has each setting under its class, and under its key if it has one. One of them is enough.
     *
     * @param {Declaration} declaration
     */
    #isListed({ name, declaredBy, otherName }) {
        const [client, setting] = name.split(MP_REST);
        const isTwin = (/** @type {Declaration} */ other) =>
            other.declaredBy === declaredBy &&
            other.name !== name &&
            !other.otherName &&
            other.name.endsWith(MP_REST + setting);
        const isByClass = setting !== undefined && declaredBy.startsWith(`${client}#`);
        return !otherName && !(isByClass && !this.deployed.has(name) && this.#declarations.some(isTwin));
    }

    /** @param {string} name */
    isHidden(name) {
        return this.#listed !== undefined && name.startsWith('%') && !this.#listed.includes(profileOf(name));
    }

    #combined() {
        if (!this.#all) {
            const listed = new Map([...this.declared].filter(([, places]) => places.some((it) => this.#isListed(it))));
            const entries = [...this.deployed].filter(([name]) => this.#listsDeployed && !this.declared.has(name));
            const known = [this.#stored, listed, new Map(entries), this.planned, this.dropped, this.proposed];
            const names = new Set(known.flatMap((it) => [...it.keys()]).filter((name) => !this.isHidden(name)));
            const plain = Map.groupBy(names, (name) => profiled(name)[1]);
            const list = byName([...plain].map(([name, variants]) => this.#shown(name, variants)));
            this.#all = { list, byName: new Map(list.map((it) => [it.name, it])) };
        }
        return this.#all;
    }

    /**
     * @param {string} name without a profile
     * @param {string[]} names of all that are stored or planned for it
     * @returns {Shown}
     */
    #shown(name, names) {
        const deployed = this.deployed.get(name) ?? this.#inherited(name);
        const stored = this.#candidates(name).find((it) => it.revision > 0) ?? this.get(name);
        return {
            name,
            stored,
            other: stored.revision === 0 || deployed?.overrides ? deployed : undefined,
            all: byName(names.map((it) => this.get(it))),
        };
    }

    /**
     * The level of a category that has none of its own.
     *
     * @param {string} name
     * @returns {Other | undefined}
     */
    #inherited(name) {
        if (!name.startsWith('quarkus.log.category.') || declaredLevel(name).length === 0) {
            return undefined;
        }
        const { stored, other } = this.#shown(ROOT_LEVEL, []);
        const value = other?.value ?? stored.value;
        return value === null ? undefined : { name, value, source: ROOT_LEVEL };
    }

    /**
     * The properties that may have the value for a name. The first one wins.
     *
     * @param {string} plain
     */
    #candidates(plain) {
        return [...this.#profiles.map((it) => `%${it}.${plain}`), plain].map((it) => this.get(it));
    }

    /**
     * Whether the application uses the value that is stored for a name, or will be.
     *
     * @param {string} name
     */
    isUsed(name) {
        const [, plain] = profiled(name);
        const first = this.#candidates(plain).find((it) => it.name === name || it.revision > 0);
        return first?.name === name && !this.deployed.get(plain)?.overrides;
    }

    /**
     * When a change ends by itself, if it is known.
     *
     * @param {string} name
     * @param {number} revision of the change
     */
    endOf(name, revision) {
        const planned = this.planned.get(name);
        return planned?.kind === 'END' && planned.revision === revision ? planned.at : undefined;
    }

    /**
     * What the application uses if a property is not stored.
     *
     * @param {string} name
     * @returns {Other | undefined}
     */
    without(name) {
        const [, plain] = profiled(name);
        const candidates = this.#candidates(plain);
        const index = candidates.findIndex((it) => it.name === name);
        // Another profile is that of another application.
        const next = candidates.slice(index + 1).find((it) => it.revision > 0);
        return index < 0 || !this.#seesAll(plain) ? undefined : next ? { ...next, source: STORE } : this.deployed.get(plain);
    }

    /**
     * @param {string} name
     * @returns {Property}
     */
    get(name) {
        const nothing = { name, value: null, revision: 0, modifiedBy: '', modifiedAt: '', comment: null };
        return this.#stored.get(name) ?? nothing;
    }

    /**
     * @param {string} name
     * @returns {Declaration[]} all places that declare it
     */
    declarations(name) {
        const [, plain] = profiled(name);
        const matching = () => this.#declarations.filter((it) => it.name.includes('*') && matches(it.name, plain));
        return this.declared.get(plain) ?? [...matching(), ...declaredLevel(plain)];
    }

    /**
     * The element of a map or list to enter as a whole, because a name is that element, or a part of one that does not exist.
     *
     * @param {string} name
     * @returns {string | undefined}
     */
    elementAt(name) {
        const [profile, plain] = profiled(name);
        const names = [...this.#stored.keys(), ...this.deployed.keys()].map((it) => profiled(it)[1]);
        const exists = (/** @type {string} */ element) => names.some((it) => it.startsWith(`${element}.`));
        const found = elementsAround(this.#declarations, plain).find((it) => it === plain || !exists(it));
        return found && profile + found;
    }

    /**
     * The innermost element to which a property belongs.
     *
     * @param {string} name
     */
    elementOf(name) {
        const [profile, plain] = profiled(name);
        const found = elementsAround(this.#declarations, plain).at(-1);
        return found && profile + found;
    }

    /**
     * What belongs to an element.
     *
     * @param {string} element
     */
    group(element) {
        const [profile, plain] = profiled(element);
        const { parts, collections } = groupOf(this.#declarations, plain);
        return {
            parts: parts.map((part) => profile + part),
            collections: collections.map((it) => ({ ...it, name: profile + it.name })),
        };
    }

    /** The maps and lists whose elements have several parts. */
    get collections() {
        return collectionsOf(this.#declarations);
    }

    /** The names of log levels that a user may want to change. */
    get levelNames() {
        return levelNames(this.#declarations);
    }
}
