/**
 * The parts of property names, as the class `Name` of the server reads them. Dots and brackets in quotes are text.
 *
 * @typedef {object} Segment
 * @property {string} written with its quotes or brackets
 * @property {number} start
 * @property {number} end after its last character
 * @property {boolean} isInBrackets
 * @property {boolean} isIndex whether it is a number in brackets
 */

/** Between a REST client and its setting, in the names of MicroProfile. */
export const MP_REST = '/mp-rest/';
const SEGMENT = /\[[^\]]*\]?|(?:"[^"]*"?|[^."[])+/g;
const INDEX = /^\[\d+\]$/;
/** A key that needs no quotes, as the server accepts it. */
const PLAIN = /^[\w/:@$+-]+( +[\w/:@$+-]+)*$/;

/**
 * @param {string} name without a profile, or a part of one
 * @returns {Segment[]} such as `shop`, `"eu.west"`, `hosts` and `[0]` for `shop."eu.west".hosts[0]`
 */
export function segments(name) {
    return Array.from(name.matchAll(SEGMENT), ({ 0: written, index: start }) => {
        const isInBrackets = written.startsWith('[');
        return { written, start, end: start + written.length, isInBrackets, isIndex: isInBrackets && INDEX.test(written) };
    });
}

/**
 * Splits a name into the profile for which it is, and the name that the application asks for.
 *
 * @param {string} name such as `%prod.shop.banner`
 * @returns {[string, string]} such as `%prod.` and `shop.banner`; the first is empty for all profiles
 */
export function profiled(name) {
    const profile = /^%[^.]+\.(?=.)/.exec(name)?.[0] ?? '';
    return [profile, name.slice(profile.length)];
}

/**
 * @param {string} name or a prefix, such as `%orders.`
 * @returns {string} such as `orders`; empty for none
 */
export function profileOf(name) {
    return /^%([^.]+)\./.exec(name)?.[1] ?? '';
}

/**
 * @param {string} prefix that goes without saying, such as `%orders.` on the pages of that application
 * @param {string} name
 */
export function withoutPrefix(prefix, name) {
    return name.startsWith(prefix) ? name.slice(prefix.length) : name;
}

/**
 * @param {string} name such as `tags[0]`
 * @returns {[string, string]} such as `tags` and `[0]`; the second is empty if the name does not end with an index
 */
export function indexed(name) {
    const last = name.endsWith(']') ? segments(name).at(-1) : undefined;
    return last?.isIndex ? [name.slice(0, last.start), last.written] : [name, ''];
}

/**
 * @param {string} name
 * @returns {string[]} the groups that contain it, the outermost first: `a[0].` and `a[0].b.` for `a[0].b.c`
 */
export function groupsAround(name) {
    return segments(name)
        .filter((it) => it.start > 0 && !it.isInBrackets)
        .map((it) => name.slice(0, it.start));
}

/**
 * @param {string} key of a map
 * @returns {string} with quotes, if it needs them
 */
export function asSegment(key) {
    return PLAIN.test(key) ? key : `"${key}"`;
}

/**
 * Whether a prefix covers a name, as the HTTP API decides it for a right.
 *
 * @param {string} prefix such as `fees`, which covers `fees`, `fees[0]` and `fees.vat`, or `fees.`, which covers only the last one
 * @param {string} name
 */
export function covers(prefix, name) {
    return name.startsWith(prefix) && (!isOpen(prefix) || ['', '.', '['].includes(name.charAt(prefix.length)));
}

/**
 * Whether a prefix covers all names that begin with a text. Otherwise there is no list of them.
 *
 * @param {string} prefix as in {@link covers}
 * @param {string} start
 */
export function coversAll(prefix, start) {
    return covers(prefix, start) && !(start === prefix && isOpen(prefix));
}

/**
 * Whether a prefix ends within a segment. Lists and watches do not accept it then.
 *
 * @param {string} prefix
 */
export function isOpen(prefix) {
    return prefix !== '' && !prefix.endsWith('.');
}

/**
 * Sorts by name, and the elements of a list by their index.
 *
 * @template {{ name: string }} T
 * @param {T[]} all
 */
export function byName(all) {
    const keyed = all.map((it) => ({ it, key: it.name.includes('[') ? withPaddedIndexes(it.name) : it.name }));
    return keyed.sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key))).map(({ it }) => it);
}

/**
 * @param {string} name
 * @returns {string} in which all indexes have the same length
 */
function withPaddedIndexes(name) {
    return name.replace(SEGMENT, (it) => (INDEX.test(it) ? `[${it.slice(1).padStart(11, '0')}` : it));
}
