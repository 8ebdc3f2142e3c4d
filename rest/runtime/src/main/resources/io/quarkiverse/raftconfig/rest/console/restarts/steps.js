import { isTemporary, Problem } from '../api/client.js';

/**
 * @typedef {object} Step a response of `POST /restarts`
 * @property {number} revision that all instances shall use
 * @property {string} state `running`, or how the restart has ended. Only `done` is a success
 * @property {string} detail in English
 * @property {string[]} names that wait for a restart, without profiles
 * @property {Instance[]} instances
 * @property {string[]} away the instances that have left, and are not back
 * @property {{ node: string, afterMillis: number }[]} returned
 * @property {import('../model/applications.js').FailedStarts} [failedStart]
 * @property {string} [brokenInstance] that runs with the values, but has a fault
 * @property {string} [next] only while it runs
 *
 * @typedef {object} Instance
 * @property {string} node
 * @property {boolean} member
 * @property {boolean} ready
 * @property {boolean} needsRestart
 * @property {string} status
 * @property {boolean} [readinessOnly] if it has an earlier version, which does not say whether it is live
 */

/** How long a restart may make no progress, and how long the page waits for a member that does not answer. */
const DEADLINE_MINUTES = 5;
const RETRY_MILLIS = 1_000;

/**
 * Changes nothing.
 *
 * @param {import('../api/client.js').Api} api
 * @param {string} application
 * @returns {Promise<Step>}
 */
export function preview(api, application) {
    return api.ask('POST', 'restarts', { query: { application }, body: {} });
}

/**
 * Drives a restart until it ends. The store remembers nothing of it, so it stops when the page no longer asks.
 *
 * @param {import('../api/client.js').Api} api
 * @param {string} application
 * @param {{ revision: number, acceptDowntime: boolean }} choices
 * @param {AbortSignal} signal stops it
 * @returns {AsyncGenerator<Step | null>} null for a request that is repeated. Fails if the end was not seen
 */
export async function* steps(api, application, choices, signal) {
    // The `next` of the preview is of no use: its deadline has run while the user was thinking.
    /** @type {string | undefined} */
    let next;
    let answeredAt = Date.now();
    while (!signal.aborted) {
        const body = { ...choices, deadline: `${DEADLINE_MINUTES}m`, next };
        /** @type {Step | null} */
        const step = await api.ask('POST', 'restarts', { query: { application }, body }).catch((failure) => {
            const isLate = Date.now() - answeredAt > DEADLINE_MINUTES * 60_000;
            return isNormal(failure) && !isLate ? null : Promise.reject(failure);
        });
        yield step;
        if (!step) {
            await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
        } else if (step.state === 'running') {
            next = step.next;
            answeredAt = Date.now();
        } else {
            return;
        }
    }
}

/**
 * The member that serves the page restarts too, and a proxy then answers in its place.
 *
 * @param {unknown} failure
 */
function isNormal(failure) {
    return isTemporary(failure) || (failure instanceof Problem && failure.status === 502);
}
