import { phrase } from './phrases.js';
import { t } from './texts.js';

/** How the schema describes numbers, also as the elements of a list. The limits of a type such as `int` are left out. */
const NUMBER = /^(.*a (whole )?number)(?: from -?\d+ to -?\d+)?$/;
const LIMIT = /^@(?:Decimal)?(Min|Max)\((?:inclusive=(true|false), )?value=(-?[\d.]+)\)$/;
const SIGN = /^@(Positive|Negative)(OrZero)?(?:\(\))?$/;

/**
 * @typedef {object} Limit
 * @property {boolean} isLeast
 * @property {string} value
 * @property {boolean} isAllowed whether the value itself is allowed
 */

/**
 * What the application accepts for a property. Limits of a number are part of its range.
 *
 * @param {import('../model/properties.js').Declaration[]} declarations
 * @returns {string}
 */
export function allowed(declarations) {
    return [...new Set(declarations.flatMap(({ allowed, constraints }) => describe(allowed, constraints)))]
        .map(phrase)
        .join('; ');
}

/**
 * @param {import('../model/properties.js').Declaration[]} declarations
 * @param {string | null | undefined} value
 * @returns {string} what follows the value; empty for most
 */
export function unit(declarations, value) {
    return /^\d+$/.test(value ?? '') && declarations.some(({ allowed }) => allowed.includes('of milliseconds')) ? ' ms' : '';
}

/**
 * @param {string} type
 * @param {string[]} constraints
 * @returns {string[]}
 */
function describe(type, constraints) {
    const [, number, whole] = NUMBER.exec(type) ?? [];
    if (!number) {
        return [type, ...constraints.map(rule)];
    }
    const limits = constraints.flatMap((it) => limit(it, Boolean(whole)) ?? []);
    const others = constraints.filter((it) => !limit(it, Boolean(whole)));
    return [[number, range(limits)].filter(Boolean).join(' '), ...others.map(rule)];
}

/**
 * A constraint in words, as far as the page knows it.
 *
 * @param {string} constraint such as `@Size(max=40)`
 * @returns {string}
 */
export function rule(constraint) {
    const [, kind, attributes = ''] = /^@(\w+)(?:\((.*)\))?$/s.exec(constraint) ?? [];
    const number = (/** @type {string} */ name) => new RegExp(`\\b${name}=(\\d+)`).exec(attributes)?.[1] ?? '';
    const values = { min: number('min'), max: number('max'), integer: number('integer'), fraction: number('fraction') };
    switch (kind) {
        case 'Size':
        case 'Length':
            return t(!values.min ? 'says.shorter' : !values.max ? 'says.longer' : 'says.length', values);
        case 'Digits':
            return t('says.digits', values);
        case 'Pattern':
            return t('says.matches', { pattern: attributes.replace('regexp=', '') });
        case 'Email':
            return t('says.mustBe', { what: t('says.email') });
        case 'NotBlank':
        case 'NotEmpty':
            return t('says.notBlank');
        default:
            return constraint;
    }
}

/**
 * @param {string} constraint
 * @param {boolean} isWhole
 * @returns {Limit | undefined}
 */
function limit(constraint, isWhole) {
    const [, sign, orZero] = SIGN.exec(constraint) ?? [];
    if (sign) {
        const isLeast = sign === 'Positive';
        return isWhole && !orZero
            ? { isLeast, value: isLeast ? '1' : '-1', isAllowed: true }
            : { isLeast, value: '0', isAllowed: Boolean(orZero) };
    }
    const [, kind, inclusive, value] = LIMIT.exec(constraint) ?? [];
    return kind ? { isLeast: kind === 'Min', value, isAllowed: inclusive !== 'false' } : undefined;
}

/** @param {Limit[]} limits of which the strictest count */
function range(limits) {
    const strictest = (/** @type {boolean} */ isLeast) =>
        limits
            .filter((it) => it.isLeast === isLeast)
            .sort(
                (a, b) => (Number(a.value) - Number(b.value)) * (isLeast ? -1 : 1) || Number(a.isAllowed) - Number(b.isAllowed),
            )
            .at(0);
    const min = strictest(true);
    const max = strictest(false);
    if (min?.isAllowed && max?.isAllowed) {
        return `from ${min.value} to ${max.value}`;
    }
    const texts = [
        min && `${min.isAllowed ? 'of at least' : 'greater than'} ${min.value}`,
        max && `${max.isAllowed ? 'of at most' : 'less than'} ${max.value}`,
    ];
    return texts.filter(Boolean).join(' and ');
}
