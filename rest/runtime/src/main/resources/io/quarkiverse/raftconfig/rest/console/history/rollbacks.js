import { html, nothing } from '../lit/lit-html.js';
import { Problem } from '../api/client.js';
import { missingChecks } from '../changes/effects.js';
import { reasonText } from '../language/reasons.js';
import { t } from '../language/texts.js';
import { withoutPrefix } from '../model/names.js';
import { Part } from '../part.js';
import { visible } from '../widgets/hidden-characters.js';
import { problem, some } from '../widgets/labels.js';
import { rollbackComment, undoComment } from './causes.js';

/**
 * @typedef {import('../widgets/change-list.js').Change} Change
 * @typedef {Pick<import('../changes/review-dialog.js').Plan, 'title' | 'action' | 'comment'>} Wording
 */

/** The dialogs that undo a revision, or go back to one. Each begins with a dry run, and says what will happen. */
export class Rollbacks extends Part {
    /**
     * Undoes all of one revision, also what the page does not show of it.
     *
     * @param {number} revision
     */
    async undo(revision) {
        const { api, frame, plans, review } = this.app;
        const wording = { title: t('undoTitle', { revision }), action: t('undo'), comment: undoComment(revision) };
        /** @type {import('../changes/review-dialog.js').Plan['apply']} */
        const apply = async (comment, { skipsApproval }) => {
            const query = { approval: skipsApproval ? 'none' : undefined };
            await this.app.done(await api.write('POST', 'undos', { query, body: { revision, comment } }));
            plans.read().catch(() => {}); // They are read again soon.
        };
        try {
            const dryRun = api.ask('POST', 'undos', { query: { dryRun: true }, body: { revision } });
            const [preview] = await Promise.all([dryRun, plans.read()]);
            const changes = this.#changesOf(preview);
            const objection = frame.objection(changes);
            review.open({
                ...wording,
                note: [
                    preview.othersUnknown ? html`<p class="note">${t('undoOthersUnknown')}</p>` : nothing,
                    warnings(preview),
                ],
                conflicts: objection ? [problem(`${objection} ${t('undoInAll')}`)] : [],
                changes,
                checked: changes,
                apply,
            });
        } catch (failure) {
            if (failure instanceof Problem) {
                review.open({ ...wording, conflicts: [problem(this.app.explain(failure))], apply });
            } else {
                this.app.failed(failure);
            }
        }
    }

    /** @param {{ changes: Change[], plans?: import('../widgets/change-list.js').PlanEvent[] }} preview */
    #changesOf({ changes, plans = [] }) {
        return [
            ...changes.map((change) => ({ ...change, deployed: this.app.properties.without(change.name) })),
            ...plans.map(changeOfPlan),
        ];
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
     */
    async #rollBack(target, wording) {
        const { api, frame } = this.app;
        try {
            const seen = await this.app.storeETag();
            const headers = { 'If-Match': seen };
            const dryRun = api.ask('POST', 'rollbacks', { query: { dryRun: true }, body: target, headers });
            const [preview] = await Promise.all([dryRun, this.app.plans.read()]);
            const changes = this.#changesOf(preview);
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
    return html`${
        startProblems
            ? html`<div class="conflict" role="alert">
                  <p><b>${t('startProblems')}</b></p>
                  ${startProblems.map((it) => html`<p><code translate="no">${it.name}</code> ${visible(reasonText(it))}</p>`)}
              </div>`
            : nothing
    }
    ${
        restored.length
            ? html`<p class="conflict">${t('restoresPlans', { n: restored.length, names: some(restored) })}</p>`
            : nothing
    }
    ${missingChecks(checks).map((text) => html`<p class="note">${text}</p>`)}`;
}

/**
 * @param {import('../widgets/change-list.js').PlanEvent} planned
 * @returns {Change}
 */
function changeOfPlan(planned) {
    return { ...planned, type: planned.event === 'PLANNED' ? 'NEW' : 'REMOVE', old: null, planned };
}
