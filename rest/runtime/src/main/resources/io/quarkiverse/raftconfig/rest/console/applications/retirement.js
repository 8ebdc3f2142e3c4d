import { html, nothing } from '../lit/lit-html.js';
import { Problem } from '../api/client.js';
import { t } from '../language/texts.js';
import { visible } from '../widgets/hidden-characters.js';

/**
 * The section that removes the application in the frame from the store.
 *
 * @param {import('../app.js').App} app
 * @param {() => void} retired called afterwards
 */
export function retirement(app, retired) {
    const { applications, frame, session } = app;
    const isRunning = applications.find(frame.name) !== undefined;
    return html`<h2>${t('retire')}</h2>
        <p class="muted">${t('retireHint')} ${isRunning ? t('stopFirst') : ''}</p>
        <p class="actions">
            <button class="danger" ?disabled=${isRunning || !session.canWrite} @click=${() => review(app, frame.name, retired)}>
                ${visible(t('retireNow', { application: frame.name }))}
            </button>
        </p>`;
}

/**
 * Shows the dry run.
 *
 * @param {import('../app.js').App} app
 * @param {string} application
 * @param {() => void} retired
 */
async function review(app, application, retired) {
    const path = `applications/${encodeURIComponent(application)}`;
    try {
        const seen = await app.storeETag();
        const preview = await app.api.ask('DELETE', path, { query: { dryRun: true } });
        const { changes, plans, proposals, tokens, webhooks = [], needsApproval } = preview;
        const counts = Object.entries({ changes, plans, proposals, tokens, webhooks }).filter(([, list]) => list.length);
        if (app.frame.name !== application) {
            return;
        }
        app.review.open({
            title: t('retireTitle', { application }),
            action: t('retire'),
            isDangerous: true,
            note: html`<p>
                    ${t('retireRemoves', {
                        what: counts.map(([kind, list]) => t(`retire.${kind}`, { n: list.length })).join(', '),
                    })}
                </p>
                <p class="note">${t('historyRemains')}</p>
                ${tokens.length ? html`<p class="conflict">${t('tokensStayWithdrawn')}</p>` : nothing}`,
            changes: changes.length ? changes.map((/** @type {any} */ change) => ({ ...change, value: null })) : undefined,
            hasReason: true,
            checked: [...changes, ...plans].map(({ name }) => ({ name, value: null, needsApproval })),
            apply: async (comment, { skipsApproval }) => {
                const query = { comment, approval: skipsApproval ? 'none' : undefined };
                const headers = { 'If-Match': await app.renewed(seen) };
                const done = await app.api.ask('DELETE', path, { query, headers });
                if (!done.proposal) {
                    retired();
                }
                await app.done(done, t('retired', { application }));
            },
        });
    } catch (failure) {
        if (failure instanceof Problem && failure.status === 404) {
            app.say(t('nothingToRetire', { application }));
        } else {
            app.failed(failure);
        }
    }
}
