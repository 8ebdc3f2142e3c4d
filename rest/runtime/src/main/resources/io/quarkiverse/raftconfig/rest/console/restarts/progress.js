import { html, nothing } from '../lit/lit-html.js';
import { hasText, t } from '../language/texts.js';
import { visible } from '../widgets/hidden-characters.js';
import { some } from '../widgets/labels.js';
import { instanceLines } from './instance-lines.js';

/**
 * How far a restart is, or how it has ended, and what each instance does.
 *
 * @param {import('./restart-dialog.js').Restart} restart
 */
export function progress({ phase, step, returned, isUnanswered }) {
    if (!step) {
        return phase === 'loading' ? html`<p class="muted">${t('loading')}</p>` : nothing;
    }
    const running = isUnanswered ? html`<p>${t('restart.unanswered')}</p>` : html`<p>${t('restart.running')}</p>`;
    // Only the store knows what it waits for, and the way out.
    const hasDetail = phase === 'ended' ? step.state !== 'done' : phase === 'running' && !isUnanswered;
    return html`${phase === 'ended' ? end(step) : phase === 'running' ? running : nothing}
        ${hasDetail ? html`<p class="muted" lang="en">${visible(step.detail)}</p>` : nothing}
        ${step.names.length ? html`<p>${t('restart.names')} <b translate="no">${visible(some(step.names))}</b></p>` : nothing}
        <ul class="uses">
            ${instanceLines(step, returned).map(
                ({ node, mark, text }) =>
                    html`<li class=${mark}><b translate="no">${visible(node || t('restart.unnamed'))}</b> ${text}</li>`,
            )}
        </ul>`;
}

/** @param {import('./steps.js').Step} step */
function end({ state, revision }) {
    // A later version may have other ends. None of them is a success.
    const name = hasText(`restart.end.${state}`, { revision }) ? `restart.end.${state}` : 'restart.end.other';
    return html`<p class=${state === 'done' ? 'good' : 'bad'}><b>${t(name, { revision })}</b></p>`;
}
