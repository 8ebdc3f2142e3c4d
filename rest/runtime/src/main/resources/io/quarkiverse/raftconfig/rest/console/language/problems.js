import { rule } from './constraints.js';
import { phrase } from './phrases.js';
import { t } from './texts.js';

/** Messages of Jakarta Validation such as `size must be between 0 and 2147483647`. */
const UNCLEAR = /^(size must be between|numeric value out of bounds) /;
const TOO_MANY_REMOVALS = /^is (?<max>\d+), but the import would remove (?<count>\d+): (?<names>.*)\. Check the file/;

/**
 * What is wrong with properties, in the words of the page.
 *
 * @param {import('../api/client.js').Problem} problem
 * @param {string[]} names of the changed properties, in the order of the request
 * @returns {{ name: string, text: string, isUntried: boolean }[]}
 */
export function violations(problem, names) {
    const all = problem.violations.map(({ field, message }) => {
        const [, index, part] = /^(?:compare|success)\[(\d+)\]\.(\w+)/.exec(field) ?? [];
        const text = index ? `${t(part)} ${worded(message)}` : worded(message);
        return { name: index ? names[Number(index)] : field, text, isUntried: isUntried(message) };
    });
    return all.filter((it, i) => all.findIndex((other) => other.name === it.name && other.text === it.text) === i);
}

/**
 * Whether the properties must be tried first.
 *
 * @param {string} message
 */
function isUntried(message) {
    return message.includes('trial=none');
}

/**
 * Whether a second person has to approve the changes, so that they can only be proposed.
 *
 * @param {import('../api/client.js').Problem} problem
 */
export function isUnapproved({ violations }) {
    return violations.some(({ message }) => message.includes('names.approval'));
}

/**
 * Whether the application declares a secret that the store would show in clear text.
 *
 * @param {import('../api/client.js').Problem} problem
 */
export function mustBeSecret({ violations }) {
    return violations.some(({ message }) => /names\.secret|secret=true/.test(message));
}

/**
 * The message without what only concerns users of the API. The page shows the class that declares a property elsewhere.
 *
 * @param {string} message
 */
export function worded(message) {
    if (/^is required by \S+ to start/.test(message)) {
        return t('isMissing');
    }
    if (isUntried(message)) {
        return t('mustBeTried');
    }
    const text = message.replace(/: (declared by )?[\w.$]+#.*$/, '');
    // For people who don't know Java: the sentence before the annotation, unless the annotation is clearer.
    const [, said = text, constraint] = /^(?:(.+?), )?(@[A-Z]\w*(?:\(.*\))?)$/s.exec(text) ?? [];
    return constraint && (said === text || UNCLEAR.test(said)) ? rule(constraint) : phrase(said);
}

/**
 * Why a file can't be imported.
 *
 * @param {import('../api/client.js').Problem} problem
 * @returns {string} a line for each property
 */
export function importProblem(problem) {
    const lines = problem.violations.map(({ field, message }) => {
        const removals = field === 'maxRemovals' && TOO_MANY_REMOVALS.exec(message)?.groups;
        return removals ? t('tooManyRemovals', removals) : `${field === 'body' ? t('theFile') : field} ${worded(message)}`;
    });
    // The API explains its parameter, and the page has a checkbox for it.
    const skip = problem.message.includes('skip=refused') ? [t('skipInstead', { option: t('skip') })] : [];
    return lines.length ? [...lines, ...skip].join('\n') : problem.message;
}
