import { hasText, t } from '../language/texts.js';

/**
 * @typedef {object} Line
 * @property {string} node empty if it is not known
 * @property {'used' | 'old' | 'open' | 'unknown' | 'objected'} mark the class of its sign
 * @property {string} text
 */

/**
 * One line for each instance, also for those that are away. They are sorted, so that none moves when it returns.
 *
 * @param {import('./steps.js').Step} step
 * @param {Map<string, number>} returned by node, after how many milliseconds it was ready again
 * @returns {Line[]}
 */
export function instanceLines({ state, instances, away, brokenInstance }, returned) {
    /** @type {Line[]} */
    const present = instances
        .filter(({ node }) => !away.includes(node))
        .map((it) =>
            it.node === brokenInstance
                ? { node: it.node, mark: 'objected', text: t('restart.broken') }
                : line(it, returned.get(it.node)),
        );
    /** @type {Omit<Line, 'node'>} */
    const absence =
        state === 'running' ? { mark: 'open', text: t('restart.away') } : { mark: 'objected', text: t('restart.notBack') };
    return [...present, ...away.map((node) => ({ node, ...absence }))].sort((a, b) =>
        a.node.localeCompare(b.node, 'en', { numeric: true }),
    );
}

/**
 * @param {import('./steps.js').Instance} instance
 * @param {number | undefined} afterMillis
 * @returns {Line}
 */
function line({ node, ready, needsRestart, status, readinessOnly }, afterMillis) {
    if (status === 'leaving') {
        return { node, mark: 'open', text: t('restart.away') };
    } else if (status !== 'running' && (needsRestart || !['unsupervised', 'job'].includes(status))) {
        const name = `restart.status.${status}`;
        return { node, mark: needsRestart ? 'old' : 'unknown', text: hasText(name) ? t(name) : status };
    } else if (needsRestart) {
        return { node, mark: 'old', text: t('state.restart') };
    } else if (!ready) {
        return { node, mark: 'open', text: t('restart.notReady') };
    } else if (readinessOnly) {
        return { node, mark: 'unknown', text: t('restart.readinessOnly') };
    }
    const text = afterMillis === undefined ? t('restart.notNeeded') : t('restart.back', { n: Math.round(afterMillis / 1_000) });
    return { node, mark: 'used', text };
}
