import { html, nothing } from '../lit/lit-html.js';
import { Problem } from '../api/client.js';
import { undoing } from '../changes/drafts.js';
import { missingChecks, withReplaced } from '../changes/effects.js';
import { make } from '../changes/writes.js';
import { reasonText } from '../language/reasons.js';
import { t } from '../language/texts.js';
import { withoutPrefix } from '../model/names.js';
import { Part } from '../part.js';
import { visible } from '../widgets/hidden-characters.js';
import { problem, some } from '../widgets/labels.js';
import { rollbackComment } from './causes.js';

/**
 * @typedef {import('../widgets/change-list.js').Change} Change
 * @typedef {Pick<import('../changes/review-dialog.js').Plan, 'title' | 'action' | 'comment'>} Wording
 */

/** The dialogs that undo a revision, or go back to one. Each begins with a dry run, and says what will happen. */
export class Rollbacks extends Part {
    /**
     * Undoes one revision within the frame. What was changed again since then stays as it is.
     *
     * @param {import('./history-page.js').Revision} made
     */
    async undo({ revision, changes: all }) {
        const { api, choice, frame, properties, session } = this.app;
        const changes = all.filter(({ name }) => frame.covers(name));
        const undoable = changes.filter(
            ({ name, type, masked, oldMasked }) =>
                !masked && !oldMasked && properties.get(name).revision === (type === 'REMOVE' ? 0 : revision),
        );
        const left = changes.length - undoable.length;
        const wording = { title: t('undoTitle', { revision }), action: t('undo'), comment: t('undoOf', { revision }) };
        const prefixes = choice.ownPrefix ? [choice.ownPrefix] : session.caller.write;
        const prefix = prefixes.find((start) => undoable.every(({ name }) => name.startsWith(start)));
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
        /** @type {import('../changes/effects.js').Checked[]} */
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
            changes: withReplaced(
                undoable.map((change) => ({ ...inverse(change), deployed: properties.without(change.name) })),
                checked,
            ),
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
        const values = { revision: toRevision, prefix: withoutPrefix(this.app.choice.ownPrefix, prefix) };
        const title = t(values.prefix ? 'backTitleBelow' : 'backTitle', values);
        return this.#rollBack({ toRevision, prefix }, { title, action: t('back') });
    }

    /**
     * @param {{ toRevision: number, prefix: string }} target
     * @param {Wording} wording
     * @param {string} [eTag] the state that the store must have; by default the present one
     */
    async #rollBack(target, wording, eTag) {
        const { api, frame, properties } = this.app;
        try {
            const seen = await (eTag ? this.app.renewed(eTag) : this.app.storeETag());
            const headers = { 'If-Match': seen };
            const dryRun = api.ask('POST', 'rollbacks', { query: { dryRun: true }, body: target, headers });
            const [preview] = await Promise.all([dryRun, this.app.plans.read()]);
            const changes = [
                ...preview.changes.map((/** @type {Change} */ change) => ({
                    ...change,
                    deployed: properties.without(change.name),
                })),
                ...(preview.plans ?? []).map(changeOfPlan),
            ];
            const objection = frame.objection(changes);
            this.app.review.open({
                ...wording,
                note: warnings(preview),
                conflicts: objection ? [problem(`${objection} ${t('narrowRollback')}`)] : [],
                changes,
                checked: changes,
                apply: async (why, { skipsApproval }) => {
                    const query = { approval: skipsApproval ? 'none' : undefined };
                    const body = { ...target, comment: why && rollbackComment(target.toRevision, why) };
                    const current = { 'If-Match': await this.app.renewed(seen) };
                    await this.app.done(await api.write('POST', 'rollbacks', { query, body, headers: current }));
                    this.app.plans.read().catch(() => {}); // They are read again soon.
                },
            });
        } catch (failure) {
            this.app.failed(failure);
        }
    }
}

/**
 * @param {object} preview
 * @param {({ name: string } & import('../api/reason-codes.js').Reason)[]} [preview.startProblems]
 * @param {import('../widgets/change-list.js').PlanEvent[]} [preview.plans]
 * @param {string[]} [preview.unchecked]
 * @param {string[]} [preview.partlyChecked]
 */
export function warnings({ startProblems, plans = [], ...checks }) {
    const restored = plans.filter(({ event }) => event === 'PLANNED').map(({ name }) => name);
    return html`${startProblems
        ? html`<div class="conflict" role="alert">
              <p><b>${t('startProblems')}</b></p>
              ${startProblems.map((it) => html`<p><code translate="no">${it.name}</code> ${visible(reasonText(it))}</p>`)}
          </div>`
        : nothing}
    ${restored.length
        ? html`<p class="conflict">${t('restoresPlans', { n: restored.length, names: some(restored) })}</p>`
        : nothing}
    ${missingChecks(checks).map((text) => html`<p class="note">${text}</p>`)}`;
}

/**
 * @param {import('../widgets/change-list.js').PlanEvent} planned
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
