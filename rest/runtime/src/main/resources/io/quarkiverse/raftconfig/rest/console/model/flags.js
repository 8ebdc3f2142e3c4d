import { profiled, withoutPrefix } from './names.js';

const PREFIX = 'flags.';

/** These forms are those of the class `FeatureFlags` of the server. */
const ON = /^(true|on|yes)$/i;
const OFF = /^(false|off|no)$/i;
const PERCENTAGE = /^(\d*[.,]?\d+)\s*%$/;

/**
 * @typedef {object} Rules a flag in the format of flagd
 * @property {string} state
 * @property {Record<string, unknown>} variants
 * @property {string | null} [defaultVariant]
 * @property {unknown} [description]
 * @property {object} [targeting]
 */

/**
 * Whether an application evaluates the property as a flag, or its value is one.
 *
 * @param {import('./properties.js').Properties} properties
 * @param {string} name
 * @param {string | null} [unsaved] the value of a draft, which decides for a new property
 */
export function isFlag(properties, name, unsaved) {
    if (!profiled(name)[1].startsWith(PREFIX) || properties.get(name).masked) {
        return false;
    }
    const declarations = properties.declarations(name);
    const text = savedText(properties, name) || (unsaved ?? '');
    return declarations.length
        ? declarations.every(({ type }) => type.endsWith('.openfeature.Flag'))
        : share(text) !== undefined || rulesOf(text) !== undefined;
}

/**
 * Whether the application has the extension for flags, which declares every name below the prefix.
 *
 * @param {import('./properties.js').Properties} properties
 */
export function evaluatesFlags(properties) {
    return isFlag(properties, flagName('any'));
}

/**
 * @param {string} typed such as `dark-mode`, or with `flags.` in front
 * @returns {string} the name of its property, without a profile
 */
export function flagName(typed) {
    return PREFIX + withoutPrefix(PREFIX, typed.trim());
}

/**
 * The value of a flag without the user's unsaved change: the stored one, or else the one that applies in its place.
 *
 * @param {import('./properties.js').Properties} properties
 * @param {string} name
 * @returns {string} empty if there is none
 */
export function savedText(properties, name) {
    return properties.get(name).value ?? properties.without(name)?.value ?? '';
}

/**
 * Whether a flag with this value can be on for somebody.
 *
 * @param {string | null | undefined} text
 */
export function isOn(text) {
    return (share(text ?? '') ?? 0) > 0 || rulesOf(text ?? '')?.state === 'ENABLED';
}

/**
 * The value that a flag had before it was switched off. With `true` instead, a feature for a few users would reach all.
 *
 * @param {{ type: string, value?: string | null, old?: string | null }[]} history of the flag, the newest change first
 * @param {string | null} [unstored] the value that applied before the flag was stored
 * @returns {string} `true` if the flag is not known to have been on
 */
export function lastOn(history, unstored) {
    // What came before a removal belongs to an earlier flag of the same name.
    const removal = history.findIndex(({ type }) => type === 'REMOVE');
    const since = removal < 0 ? history : history.slice(0, removal);
    return [...since.flatMap(({ value, old }) => [value, old]), unstored].find(isOn) ?? 'true';
}

/**
 * @param {string} text
 * @returns {number | undefined} the percentage of users; undefined if `text` is neither a switch nor a percentage
 */
export function share(text) {
    const word = text.trim();
    const number = Number(PERCENTAGE.exec(word)?.[1].replace(',', '.'));
    return ON.test(word) ? 100 : OFF.test(word) ? 0 : number <= 100 ? number : undefined;
}

/**
 * @param {string} text
 * @returns {Rules | undefined}
 */
export function rulesOf(text) {
    try {
        const flag = JSON.parse(text, keepNumber);
        return flag?.state && flag.variants && typeof flag.variants === 'object' ? flag : undefined;
    } catch {
        return undefined;
    }
}

/**
 * JavaScript would round a large number, or change how it is written.
 *
 * @param {string} key
 * @param {unknown} value
 * @param {{ source?: string }} [context] missing in older browsers
 */
function keepNumber(key, value, context) {
    return typeof value === 'number' && context?.source ? /** @type {any} */ (JSON).rawJSON(context.source) : value;
}
