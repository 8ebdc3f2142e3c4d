import { groupsAround, MP_REST } from '../model/names.js';

/**
 * @typedef {import('../model/properties.js').Shown} Shown
 * @typedef {object} Row a line of the tree: a property, or a group of them
 * @property {string} key
 * @property {string} label
 * @property {number} level from 1
 * @property {Shown} [property]
 * @property {number} [count] of the properties in a group
 * @property {boolean} [open]
 */

/**
 * The lines that are visible, by name. Groups with only one group in them are one line. Settings of Quarkus come last.
 *
 * @param {Shown[]} properties that begin with the prefix, in the order of their names
 * @param {(key: string, inside: Shown[]) => boolean} isOpen
 * @returns {Row[]}
 */
export function rows(properties, isOpen, prefix = '', level = 1) {
    const groups = Map.groupBy(properties, ({ name }) => groupOf(name, prefix));
    const single = groups.get('') ?? [];
    groups.delete('');
    const rank = (/** @type {string} */ group) => Number(hasSettings(prefix + group));
    return [
        ...single.map((property) => ({ key: property.name, label: property.name.slice(prefix.length), level, property })),
        ...[...groups]
            .sort(([a], [b]) => rank(a) - rank(b))
            .flatMap(([group, inside]) => {
                let key = '';
                let next = prefix + group;
                while (next !== key && inside.every(({ name }) => name.startsWith(next))) {
                    key = next;
                    next += groupOf(inside[0].name, key);
                }
                const open = isOpen(key, inside);
                const line = { key, label: key.slice(prefix.length, -1), level, count: inside.length, open };
                return [line, ...(open ? rows(inside, isOpen, key, level + 1) : [])];
            }),
    ];
}

/**
 * @param {string} name
 * @param {string} prefix of the name
 * @returns {string} the next group in which it is; empty for none
 */
function groupOf(name, prefix) {
    const rest = name.slice(prefix.length);
    const client = rest.indexOf(MP_REST);
    return client > 0 ? rest.slice(0, client + MP_REST.length) : (groupsAround(rest)[0] ?? '');
}

/**
 * Whether a group has settings of Quarkus, such as those of a REST client.
 *
 * @param {string} key
 */
export function hasSettings(key) {
    return key.startsWith('quarkus.') || key.endsWith(MP_REST);
}
