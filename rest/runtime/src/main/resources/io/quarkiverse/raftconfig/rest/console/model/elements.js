import { asSegment, profiled, segments } from './names.js';

/**
 * Elements of maps and lists that have several parts. For `fees.*.percent` and `fees.*.label`, the element `fees.new` has the parts
 * `fees.new.percent` and `fees.new.label`. An application can only use all of them together.
 *
 * @typedef {import('./properties.js').Declaration} Declaration
 * @typedef {object} Collection a map or list of elements
 * @property {string} name
 * @property {boolean} isList
 *
 * @typedef {object} Group what belongs to an element
 * @property {string[]} parts the names of its properties
 * @property {Collection[]} collections within it
 */

/** @param {import('./names.js').Segment} segment of a pattern: `*` stands for a key, quoted or not, and `[*]` for any index */
function isStar({ written }) {
    return written === '*' || written === '[*]';
}

/**
 * @param {string} pattern
 * @param {string} name
 * @returns {string | undefined} the beginning of the name that the pattern matches
 */
function beginning(pattern, name) {
    const declared = segments(pattern);
    const given = segments(name).slice(0, declared.length);
    const fits = (/** @type {import('./names.js').Segment} */ it, /** @type {number} */ i) =>
        isStar(it) ? (it.isInBrackets ? given[i].isIndex : !given[i].isInBrackets) : it.written === given[i].written;
    return given.length === declared.length && declared.every(fits) ? name.slice(0, given.at(-1)?.end ?? 0) : undefined;
}

/**
 * @param {string} pattern
 * @param {string} name
 */
export function matches(pattern, name) {
    return beginning(pattern, name) === name;
}

/**
 * Whether a property is an element of a list, or an entry of a map.
 *
 * @param {string} name with or without a profile
 * @param {string} whole the name of the list or map, without a profile
 */
export function isPartOf(name, whole) {
    const [, plain] = profiled(name);
    return plain.startsWith(`${whole}[`) || plain.startsWith(`${whole}.`);
}

/**
 * Splits a pattern after each `*` that more follows: `fees.*.percent` into `fees.*` and `percent`.
 *
 * @param {string} pattern
 */
function splits(pattern) {
    // Each setting of Quarkus stands alone.
    return (pattern.startsWith('quarkus.') ? [] : segments(pattern))
        .filter((it) => isStar(it) && pattern[it.end] === '.')
        .map(({ end }) => ({ element: pattern.slice(0, end), rest: pattern.slice(end + 1) }));
}

/**
 * The elements with several parts to which a name belongs, the outermost first.
 *
 * @param {Declaration[]} declarations
 * @param {string} name without a profile
 */
export function elementsAround(declarations, name) {
    const patterns = new Set(declarations.flatMap((it) => splits(it.name).map(({ element }) => element)));
    const found = [...patterns].flatMap((pattern) => beginning(pattern, name) ?? []).filter((it) => name[it.length] !== '[');
    return [...new Set(found)].sort((a, b) => a.length - b.length);
}

/**
 * @param {Declaration[]} declarations
 * @param {string} element such as `fees.new`
 * @returns {Group}
 */
export function groupOf(declarations, element) {
    const rests = declarations.flatMap((declaration) =>
        splits(declaration.name)
            .filter((it) => matches(it.element, element))
            .map(({ rest }) => ({ rest, declaration })),
    );
    const collections = new Map();
    for (const { rest } of rests) {
        const wild = segments(rest).find(isStar);
        if (wild) {
            const name = whole(`${element}.${rest.slice(0, wild.end)}`);
            collections.set(name, { name, isList: wild.isInBrackets });
        }
    }
    const parts = new Set();
    for (const { rest, declaration } of rests.filter((it) => !segments(it.rest).some(isStar))) {
        const name = `${element}.${rest}`;
        if (!collections.has(name)) {
            parts.add(name);
        } else if (!declaration.type.startsWith('java.util.Map')) {
            // A list of single values has one field. Mappings can't read a map that is written in one.
            collections.delete(name);
            parts.add(name);
        }
    }
    return { parts: [...parts], collections: [...collections.values()] };
}

/**
 * The maps and lists whose elements have several parts, except for those within others.
 *
 * @param {Declaration[]} declarations
 * @returns {Collection[]}
 */
export function collectionsOf(declarations) {
    const found = declarations.flatMap((it) => splits(it.name).slice(0, 1));
    // A mapping may be a map itself. Without a prefix, its elements would be everything.
    const names = new Set(found.map(({ element }) => element).filter((it) => it !== '*'));
    return [...names].map((it) => ({ name: whole(it), isList: it.endsWith(']') }));
}

/**
 * @param {string} pattern that ends with `*` or `[*]`
 * @returns {string} the name of its map or list
 */
function whole(pattern) {
    return pattern.slice(0, pattern.endsWith(']') ? -'[*]'.length : -'.*'.length);
}

/**
 * The name of a new element.
 *
 * @param {Collection} collection
 * @param {string} key of a map; quotes are added where they are needed
 * @param {string[]} names that exist
 */
export function newElement({ name, isList }, key, names) {
    if (!isList) {
        return `${name}.${asSegment(key)}`;
    }
    const indexes = names
        .filter((it) => it.startsWith(`${name}[`))
        .map((it) => Number.parseInt(it.slice(name.length + 1), 10))
        .filter(Number.isInteger);
    return `${name}[${Math.max(-1, ...indexes) + 1}]`;
}
