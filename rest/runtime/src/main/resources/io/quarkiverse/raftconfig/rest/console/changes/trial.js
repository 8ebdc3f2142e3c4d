import { html, nothing } from '../lit/lit-html.js';
import { Problem, Unreachable } from '../api/client.js';
import { events } from '../api/server-sent-events.js';
import { t } from '../language/texts.js';
import { visible } from '../widgets/hidden-characters.js';

/** How long the instances use new values before these are saved. */
const SECONDS = 20;
export const DURATION = `${SECONDS}s`;
const STEPS = ['call', 'one', 'some', 'all'];

/**
 * @typedef {object} Progress how far a trial is, and what the instances say
 * @property {string} step
 * @property {number} unable
 * @property {{ node: string, application: string, state: string, text: string }[]} instances
 * @property {number} [endsAt] about when the trial ends, in milliseconds since 1970; missing before it begins, and after its end
 *
 * @typedef {object} Trial
 * @property {AbortSignal} signal takes it back
 * @property {(now: Progress) => void} progress
 * @property {boolean} acceptsUnjudged whether it may succeed though no request has used the values
 */

/**
 * Makes a request that begins with a trial.
 *
 * @param {import('../api/client.js').Api} api
 * @param {string} method
 * @param {string} path
 * @param {import('../api/client.js').Options} options
 * @param {Trial} trial
 * @returns {Promise<any>} the body of the response
 */
export function followTrial(api, method, path, options, trial) {
    return api.checked(options, (sent) => follow(api, method, path, sent, trial));
}

/**
 * @param {import('../api/client.js').Api} api
 * @param {string} method
 * @param {string} path
 * @param {import('../api/client.js').Options} options
 * @param {Trial} trial
 */
async function follow(api, method, path, options, { signal, progress, acceptsUnjudged }) {
    let endsAt = 0;
    const headers = { ...options.headers, Accept: 'text/event-stream' };
    const query = { ...options.query, unjudged: acceptsUnjudged ? 'accept' : undefined };
    const response = await api.send(method, path, { ...options, headers, query, signal });
    try {
        for await (const { type, data } of events(response)) {
            const event = JSON.parse(data);
            if (type === 'step') {
                endsAt ||= event.step === 'call' ? 0 : Date.now() + SECONDS * 1_000;
                progress({ ...event, endsAt });
            } else if (event.status < 400) {
                return event.body;
            } else {
                throw new Problem(event.body);
            }
        }
    } catch (failure) {
        throw failure instanceof Problem ? failure : new Unreachable(failure, true);
    }
    throw new Unreachable('the response has no result', true);
}

/** @param {Progress} now */
export function trialCard({ step, unable, instances, endsAt }) {
    const left = endsAt ? Math.ceil((endsAt - Date.now()) / 1_000) : 0;
    const steps = STEPS.filter((it) => it !== 'some' || it === step);
    return html`<section class="trial" aria-label=${t('trial')}>
        <ol>
            ${steps.map((it) => html`<li aria-current=${it === step ? 'step' : 'false'}>${t(`trial.${it}`)}</li>`)}
        </ol>
        ${endsAt ? html`<p class="muted">${left > 0 ? t('trialLeft', { n: left }) : t('trialEnding')}</p>` : nothing}
        <ul class="uses" role="status">
            ${instances.map(
                ({ node, application, state, text }) =>
                    html`<li class=${state}><b>${application} ${node}</b> ${t(`trial.${state}`)} ${visible(text)}</li>`,
            )}
        </ul>
        ${unable ? html`<p class="muted">${t('trialUnable', { n: unable })}</p>` : nothing}
    </section>`;
}
