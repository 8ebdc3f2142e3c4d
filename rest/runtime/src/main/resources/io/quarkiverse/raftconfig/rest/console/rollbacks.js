import { html, nothing } from './lit/lit-html.js';
import { Problem } from './api.js';
import { undoing } from './drafts.js';
import { missingChecks } from './effects.js';
import { Part } from './part.js';
import { problem, some } from './parts.js';
import { t } from './texts.js';
import { visible } from './visible.js';
import { make } from './writes.js';

/**
 * @typedef {import('./parts.js').Change} Change
 * @typedef {Pick<import('./review.js').Plan, 'title' | 'action' | 'comment'>} Wording
 */

/** The dialogs that undo a revision, or go back to one. Each begins with a dry run, and says what will happen. */
export class Rollbacks extends Part {
    /**
     * Undoes one revision. What was changed again since then stays as it is.
     *
     * @param {import('./history.js').Revision} made
     */
    async undo({ revision, changes }) {
        const { api, properties, session } = this.app;
        const undoable = changes.filter(
            ({ name, type, masked }) => !masked && properties.get(name).revision === (type === 'REMOVE' ? 0 : revision),
        );
        const left = changes.length - undoable.length;
        const wording = { title: t('undoTitle', { revision }), action: t('undo'), comment: t('undoOf', { revision }) };
        const prefix = session.caller.write.find((start) => undoable.every(({ name }) => name.startsWith(start)));
        const asRollback =
            !left && prefix !== undefined && revision === properties.revision
                ? () => this.#rollBack({ toRevision: revision - 1, prefix }, wording, `"${revision}"`)
                : undefined;
        let preview;
        let rejection = '';
        try {
            const options = { query: { dryRun: true }, body: undoing(undoable, revision) };
            [preview] = undoable.length
                ? await Promise.all([api.ask('POST', 'transactions', options), this.app.plans.read()])
                : [];
        } catch (failure) {
            // A large revision, such as an import, exceeds the limits of a write. They don't apply to a rollback.
            if (failure instanceof Problem && failure.status === 413 && asRollback) {
                return asRollback();
            } else if (!(failure instanceof Problem)) {
                return this.app.failed(failure);
            }
            rejection = this.app.explain(failure);
        }
        /** @type {import('./effects.js').Checked[]} */
        const checked = preview?.changes ?? [];
        const needsApproval = checked.some((change) => change.needsApproval);
        if (needsApproval && preview.startProblems && asRollback) {
            // Any other proposal that prevents the start is rejected.
            return asRollback();
        }
        this.app.review.open({
            ...wording,
            note: [left ? html`<p class="note">${t('undoLeft', { n: left })}</p>` : nothing, warnings(preview ?? {})],
            conflicts: rejection ? [problem(rejection)] : [],
            changes: undoable.map((change) => ({ ...inverse(change), deployed: properties.without(change.name) })),
            checked,
            apply: async (comment, options) => {
                const done = await make(this.app, undoing(undoable, revision, comment), options, needsApproval);
                return done.succeeded ? this.app.done(done) : t('changedSince');
            },
        });
    }

    /**
     * @param {number} toRevision
     * @param {string} prefix of the properties that go back
     */
    goBack(toRevision, prefix) {
        return this.#rollBack({ toRevision, prefix }, { title: t('backTitle', { revision: toRevision }), action: t('back') });
    }

    /**
     * @param {{ toRevision: number, prefix: string }} target
     * @param {Wording} wording
     * @param {string} [eTag] the state that the store must have; by default the present one
     */
    async #rollBack(target, wording, eTag) {
        const { api, properties } = this.app;
        try {
            const headers = { 'If-Match': eTag ?? (await this.app.storeETag()) };
            const dryRun = api.ask('POST', 'rollbacks', { query: { dryRun: true }, body: target, headers });
            const [preview] = await Promise.all([dryRun, this.app.plans.read()]);
            const changes = [
                ...preview.changes.map((/** @type {Change} */ change) => ({
                    ...change,
                    deployed: properties.without(change.name),
                })),
                ...(preview.plans ?? []).map(changeOfPlan),
            ];
            this.app.review.open({
                ...wording,
                note: warnings(preview),
                changes,
                checked: changes,
                apply: async (comment, { skipsApproval }) => {
                    const query = { approval: skipsApproval ? 'none' : undefined };
                    await this.app.done(await api.write('POST', 'rollbacks', { query, body: { ...target, comment }, headers }));
                },
            });
        } catch (failure) {
            this.app.failed(failure);
        }
    }
}

/**
 * @param {object} preview
 * @param {{ name: string, message: string }[]} [preview.startProblems]
 * @param {import('./parts.js').PlanEvent[]} [preview.plans]
 * @param {string[]} [preview.unchecked]
 * @param {string[]} [preview.partlyChecked]
 */
export function warnings({ startProblems, plans = [], ...checks }) {
    const restored = plans.filter(({ event }) => event === 'PLANNED').map(({ name }) => name);
    return html`${startProblems
        ? html`<div class="conflict" role="alert">
              <p><b>${t('startProblems')}</b></p>
              ${startProblems.map(({ name, message }) => html`<p><code translate="no">${name}</code> ${visible(message)}</p>`)}
          </div>`
        : nothing}
    ${restored.length
        ? html`<p class="conflict">${t('restoresPlans', { n: restored.length, names: some(restored) })}</p>`
        : nothing}
    ${missingChecks(checks).map((text) => html`<p class="note">${text}</p>`)}`;
}

/**
 * @param {import('./parts.js').PlanEvent} planned
 * @returns {Change}
 */
function changeOfPlan(planned) {
    return { ...planned, type: planned.event === 'PLANNED' ? 'NEW' : 'REMOVE', old: null, planned };
}

/**
 * @param {Change} change
 * @returns {Change}
 */
function inverse({ name, type, value, old }) {
    const undone = type === 'NEW' ? 'REMOVE' : type === 'REMOVE' ? 'NEW' : 'UPDATE';
    return { name, type: undone, value: old, old: value };
}
