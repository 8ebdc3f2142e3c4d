import { html, nothing } from '../lit/lit-html.js';
import { keyed } from '../lit/directives/keyed.js';
import { conflict } from '../changes/conflict.js';
import { changeOf } from '../changes/drafts.js';
import { approvalNote, effects } from '../changes/effects.js';
import { shownComment } from '../history/causes.js';
import { allowed } from '../language/constraints.js';
import { t } from '../language/texts.js';
import { profiled } from '../model/names.js';
import { STORE } from '../model/properties.js';
import { addressOf } from '../navigation/address.js';
import { Part } from '../part.js';
import { changeList } from '../widgets/change-list.js';
import { afterPause, whyField } from '../widgets/forms.js';
import { hasHidden, visible } from '../widgets/hidden-characters.js';
import { author, causeMarks, problem, reason, triedMark, value } from '../widgets/labels.js';
import { time } from '../widgets/times.js';
import { buildUses, readBuildUses } from './build-uses.js';
import { flagControls } from './flag-controls.js';
import { applied, ownName, place, readUses, sourceName, usedOn } from './member-uses.js';
import { secretField } from './secret-field.js';
import { sharedNote } from './shared-value-note.js';
import { valueField } from './value-field.js';

const CHECK_MILLIS = 250;
const HISTORY_MAX = 20;
/** How often the nodes are asked for the value that they use: another config source may have changed it. */
const USES_MILLIS = 9_000;

/**
 * @typedef {object} Question to the nodes, for the value that they use
 * @property {string} state on which the answer depends
 * @property {number} askedAt
 * @property {boolean} [isComplete] whether all nodes have answered for this state; missing while the page waits for them
 */

/** One property: its editor, who declares and uses it, and its history. */
export class PropertyView extends Part {
    /** @type {string | undefined} */
    name;
    /** @type {import('./member-uses.js').Use[]} */
    #uses = [];
    /** @type {import('./build-uses.js').BuildUse[]} instead, if the user has chosen another application */
    #buildUses = [];
    /** Whether nothing has changed since the nodes were asked. */
    #isCurrent = false;
    /** @type {any[]} */
    #history = [];
    /** The change for which the history was read. In a restored cluster, another one can have the same revision. */
    #read = '';
    /** @type {Question | undefined} the last one. Answers to earlier ones are ignored */
    #question;
    /** Whether the history could not be read. */
    #lacksHistory = false;
    #check = afterPause((name) => this.app.drafts.check([name]), CHECK_MILLIS);

    /** @param {string | undefined} name */
    show(name) {
        if (name !== this.name) {
            this.name = name || undefined;
            this.#uses = [];
            this.#history = [];
            this.#read = '';
            this.#question = undefined;
        }
    }

    /** @param {import('../model/properties.js').Property} property */
    async #load({ name }) {
        const read = this.#read;
        const query = { limit: HISTORY_MAX, consistency: 'local' };
        this.#lacksHistory = false;
        const page = await this.app.api.find(`properties/${encodeURIComponent(name)}/history`, { query }).catch(() => {
            this.#lacksHistory = true;
        });
        if (page && this.name === name && this.#read === read) {
            this.#history = page.revisions.map((/** @type {any} */ made) => ({
                ...made,
                tried: page.tried?.includes(made.revision),
            }));
            this.app.update();
        }
    }

    /** Called every few seconds. Repeats at once what has failed, and the rest now and then. */
    refresh() {
        const { properties, session } = this.app;
        if (!this.name || !properties.loaded) {
            return;
        }
        this.#askIfChanged();
        const { state, askedAt, isComplete } = /** @type {Question} */ (this.#question);
        const isDue = isComplete === false || (isComplete && Date.now() - askedAt > USES_MILLIS);
        if (isDue) {
            this.#ask(state);
        }
        // A node learns of the end of a trial after its revision.
        if ((isDue || this.#lacksHistory) && session.may('read', this.name)) {
            this.#load(properties.get(this.name));
        }
    }

    #askIfChanged() {
        const { applications, choice, failures, properties, session } = this.app;
        const name = this.name ?? '';
        const state = JSON.stringify([
            properties.shown(name).all.map((it) => it.revision),
            session.status?.membership,
            session.status?.reachableVoters,
            choice.name,
            choice.isShared,
            choice.other?.builds.map(({ id }) => id),
            choice.isStopped,
            [...applications.startupValues],
            failures.of(name).length,
        ]);
        if (state !== this.#question?.state) {
            // Until they answer, what is stored is more recent than what they said before.
            this.#isCurrent = false;
            this.#ask(state);
        }
    }

    /**
     * Asks the nodes for the value that they use.
     *
     * @param {string} state
     */
    async #ask(state) {
        const { api, choice, properties } = this.app;
        const { other, showsAll } = choice;
        const { revision } = properties;
        const shown = properties.shown(this.name ?? '');
        /** @type {Question} */
        const question = { state, askedAt: Date.now() };
        this.#question = question;
        const ofBuilds = other && !choice.isStopped ? await readBuildUses(api, other, shown.name) : [];
        const uses = other || showsAll ? [] : await readUses(this.app, shown).catch(() => null);
        // A node can answer before it has applied the change that this page shows.
        question.isComplete = uses !== null && [...uses, ...ofBuilds].every((use) => (use.revision ?? -1) >= revision);
        if (uses && this.#question === question) {
            this.#uses = uses;
            this.#buildUses = ofBuilds;
            this.#isCurrent = true;
            this.app.update();
        }
    }

    render() {
        const { name } = this;
        if (!name) {
            return html`<p class="notice muted">${t('selectHint')}</p>`;
        }
        if (!this.app.properties.loaded) {
            return html`<p class="notice muted">${t('loading')}</p>`;
        }
        const element = this.app.properties.elementOf(name);
        return html`<a class="back" href=${addressOf('')}>← ${t('page.properties')}</a>
            <h2 class="title" translate="no">${profiled(name)[1]}</h2>
            ${element ? html`<p><a href=${addressOf(element)}>${t('partOf', { element })}</a></p>` : nothing}
            ${
                this.app.session.may('read', name)
                    ? this.#visible(this.app.properties.get(name))
                    : html`<p class="note">${t('notVisibleHint')}</p>
                          ${this.#declared()}`
            }`;
    }

    /** All places that declare the property. */
    get #declarations() {
        return this.app.properties.declarations(this.name ?? '');
    }

    /** @param {import('../model/properties.js').Property} property */
    #visible(property) {
        const { name } = property;
        const change = `${property.revision} ${property.modifiedAt}`;
        if (this.#read !== change) {
            this.#read = change;
            this.#load(property);
        }
        this.#askIfChanged();
        const { choice, failures, frame, properties, proposals } = this.app;
        const shown = properties.shown(name);
        const deployed = properties.without(name);
        const isUsed = properties.isUsed(name);
        const isEnding = properties.planned.get(name)?.kind === 'END';
        const meant = property.revision > 0 ? properties.unused.get(name)?.didYouMean : undefined;
        return html`${this.#applied(name, shown)}
        ${meant ? html`<p class="conflict">${visible(t('didYouMean', { name: profiled(meant)[1] }))}</p>` : nothing}
        ${failures.render(failures.of(name))} ${this.#variants(shown)}
        ${
            property.revision === 0
                ? html`<p class="muted">${t(shown.stored.revision === 0 && !choice.isShared ? 'notSetHint' : 'notSetFor')}</p>`
                : html`${
                          isUsed || choice.isShared
                              ? nothing
                              : html`<p class="unused">
                                    ${t('storedNotUsed', { what: ownName(this.app.session) })}
                                    ${value(property.value, property.masked)}
                                </p>`
                      }
                      <p class="muted">
                          ${
                              property.modifiedBy
                                  ? t(this.#history[0]?.byLeader ? 'changedAsPlanned' : 'changedBy', {
                                        by: property.modifiedBy,
                                    })
                                  : t('changed')
                          }
                          ${time(property.modifiedAt)}${reason(property.comment)}
                      </p>
                      ${
                          isUsed && deployed && !isEnding
                              ? html`<p class="muted">
                                    ${t('replaces')} ${value(deployed.value ?? null, deployed.masked, 'aHiddenValue')}
                                    ${deployed.source === STORE ? '' : t('from', { source: sourceName(deployed.source ?? '') })}
                                </p>`
                              : nothing
                      }`
        }
        ${this.app.plans.render(name)} ${proposals.section(proposals.of(name))}
        ${frame.mayWrite(name) ? this.#editor(property) : frame.covers(name) ? readOnly(property) : sharedNote(this.app, name)}
        ${this.#declared()}
        ${
            property.revision === 0 || !this.#isOfMembers(name)
                ? nothing
                : usedOn(name, this.#uses, properties, this.app.drafts.all.has(name))
        }
        ${this.#past(name)}`;
    }

    /**
     * Whether the answers of the members matter. In a shared store, most values are for others.
     *
     * @param {string} name
     */
    #isOfMembers(name) {
        const { choice } = this.app;
        return !choice.isShared || (!choice.other && choice.concerns(name) && this.#declarations.length > 0);
    }

    /**
     * @param {string} name
     * @param {import('../model/properties.js').Shown} shown
     */
    #applied(name, shown) {
        const { applications, choice } = this.app;
        const profile = profiled(name)[0].slice(1, -1);
        if (this.#isOfMembers(name)) {
            return applied(this.#isCurrent ? this.#uses : [], shown, this.app);
        } else if (choice.isStopped) {
            return html`<p class="note">${visible(t('noInstance', { application: choice.name }))}</p>`;
        } else if (choice.other && choice.concerns(name)) {
            return buildUses(choice.other, this.#isCurrent ? this.#buildUses : [], shown.name, this.app);
        }
        const isAbsent = applications.absent.includes(profile);
        return html`<p class="note">${isAbsent ? t('absentProfiles', { profiles: `%${profile}` }) : t('chooseHint')}</p>`;
    }

    /**
     * What is stored for all profiles, and for each one. Most properties have no profile.
     *
     * @param {import('../model/properties.js').Shown} shown
     */
    #variants({ name, stored, other, all }) {
        const { choice, session } = this.app;
        const { ownPrefix, isShared, showsAll } = choice;
        const names = new Set([ownPrefix + name, name, ...all.map((it) => it.name), this.name ?? name]);
        // A value can win without being in use.
        const isInUse = !isShared && !this.app.applications.startupValues.size && !this.#uses.some((use) => use.rejected);
        const mark = isInUse
            ? html`<span class="good" role="img" aria-label=${t('use.used')}>✓</span>`
            : html`<span class="muted">${t('wins')}</span>`;
        return names.size === 1
            ? nothing
            : html`<nav class="variants" aria-label=${t('storedValues')}>
                  ${[...names].map((it) => {
                      const property = this.app.properties.get(it);
                      const [profile] = profiled(it);
                      const label = !profile
                          ? t(isShared ? 'variant.shared' : 'allProfiles')
                          : profile === ownPrefix
                            ? t('variant.own')
                            : profile.slice(0, -1);
                      const wins = !showsAll && !other && stored.revision > 0 && stored.name === it;
                      return html`<a href=${addressOf(it)} aria-current=${it === this.name ? 'true' : 'false'}>
                          <b>${label}:</b>
                          ${
                              property.revision === 0
                                  ? t(session.may('read', it) ? 'notSet' : 'notVisible')
                                  : value(property.value, property.masked)
                          }
                          ${wins ? mark : nothing}
                          ${
                              this.app.properties.planned.has(it)
                                  ? html`<span role="img" aria-label=${t('planned')}>◷</span>`
                                  : nothing
                          }
                          ${
                              this.app.properties.proposed.has(it)
                                  ? html`<span class="changed">${t('proposed')}</span>`
                                  : nothing
                          }
                      </a>`;
                  })}
              </nav>`;
    }

    /**
     * An invalid value is explained at its field. What else a check answers is below the buttons, which would move otherwise.
     *
     * @param {import('../model/properties.js').Property} property
     */
    #editor(property) {
        const { name } = property;
        const { drafts } = this.app;
        const draft = drafts.all.get(name);
        const edit = (/** @type {string} */ text) => this.#edit(name, text);
        const canSave = draft && !draft.isInvalid && !drafts.isOutdated(draft) && this.app.session.canWrite;
        const isAsking = draft && this.#needsReview(draft);
        const submit = async (/** @type {SubmitEvent} */ event) => {
            event.preventDefault();
            const now = drafts.all.get(name);
            const isAsked = now && this.#needsReview(now);
            const isSaved = now && !isAsked && (await drafts.save([name], now.comment));
            const left = drafts.all.get(name);
            if (!isSaved && left && (isAsked || left.needsTrial)) {
                this.app.reviewDrafts([left]);
            }
        };
        return html`<form class="editor" @submit=${submit}>
            ${flagControls(this.app, name, edit)}
            <div class="field">
                <label for="value">${t('value')}</label> ${keyed(name, valueField(this.app, name, edit))}
                <span class="wrong">${draft?.isInvalid ? html`<span role="alert">${draft.problem}</span>` : nothing}</span>
            </div>
            ${secretField(this.app, property)}
            ${
                !draft && property.value && hasHidden(property.value)
                    ? html`<p class="note">${t('hasHidden')} ${value(property.value)}</p>`
                    : nothing
            }
            ${draft ? changeList([changeOf(draft, this.app)]) : nothing}
            ${draft?.value === null ? html`<p class="note">${t(this.#afterRemoval(name))}</p>` : nothing}
            ${
                draft
                    ? whyField(this.app.session.caller.name, draft.comment, (comment) => drafts.explain(name, comment))
                    : nothing
            }
            <footer>
                ${
                    draft
                        ? html`<button type="button" @click=${() => drafts.discard([name])}>${t('discard')}</button>`
                        : property.revision > 0
                          ? html`<button type="button" class="danger" @click=${() => this.#edit(name, null)}>
                                ${t('remove')}
                            </button>`
                          : nothing
                }
                ${
                    draft && !isAsking
                        ? html`<button type="button" ?disabled=${!canSave} @click=${() => this.app.reviewDrafts([draft])}>
                              ${t('saveOptions')}
                          </button>`
                        : nothing
                }
                <button class="primary" ?disabled=${!canSave}>
                    ${t(isAsking ? 'saveAfterTrial' : draft?.needsApproval ? 'propose' : 'save')}
                </button>
            </footer>
            ${draft && drafts.isOutdated(draft) ? conflict(this.app, draft) : problem(draft?.isInvalid ? null : draft?.problem)}
            ${draft ? [effects(this.app, [draft]), approvalNote(this.app, [draft])] : nothing}
            ${draft?.note && !draft.problem ? html`<p class="note" role="status">${draft.note}</p>` : nothing}
        </form>`;
    }

    /**
     * The user first sees that a plan would be cancelled, or that a secret would be published.
     *
     * @param {import('../changes/drafts.js').Draft} draft
     */
    #needsReview({ name, needsTrial }) {
        return needsTrial || this.app.properties.planned.has(name) || this.app.drafts.revealed.has(name);
    }

    /** @param {string} name */
    #afterRemoval(name) {
        const { choice, properties } = this.app;
        if (!choice.seesAll(profiled(name)[1])) {
            return 'willBeSharedOrDeployed';
        }
        return properties.without(name)?.source === STORE ? 'willBeReplaced' : 'willBeRemoved';
    }

    /**
     * @param {string} name
     * @param {string | null} text
     */
    #edit(name, text) {
        this.app.drafts.set(name, text);
        this.#check(name);
    }

    #declared() {
        const declarations = this.#declarations;
        const { choice, properties } = this.app;
        const name = this.name ?? '';
        if (choice.problem || !choice.concerns(name) || (choice.other && !choice.build)) {
            return nothing;
        }
        const isNew = properties.get(name).revision === 0;
        return html`<h3>${t('declared')}</h3>
            ${
                declarations.length
                    ? html`<dl>
                          <dt>${t('allowed')}</dt>
                          <dd>${allowed(declarations)}</dd>
                          ${
                              properties.isUsed(name)
                                  ? html`<dt>${t('takesEffect')}</dt>
                                        <dd>${t(`effect.${soonestEffect(declarations)}`)}</dd>`
                                  : nothing
                          }
                          <dt>${t('declaredBy')}</dt>
                          <dd>
                              ${declarations.map(
                                  (it) => html`<code translate="no" title=${it.declaredBy}>${place(it.declaredBy)}</code> `,
                              )}
                          </dd>
                      </dl>`
                    : html`<p class=${isNew ? 'note' : 'muted'}>${t(isNew ? 'undeclaredNew' : 'undeclared')}</p>`
            }`;
    }

    /** @param {string} name */
    #past(name) {
        const current = this.app.properties.get(name);
        const mayWrite = this.app.frame.mayWrite(name);
        const action = (/** @type {any} */ made) => {
            // The newest change is undone, and an older value chosen.
            if (made === this.#history[0]) {
                const undo = () => this.app.rollbacks.undo(made.revision);
                return html`<button class="small" ?disabled=${!this.app.session.canWrite} @click=${undo}>
                    ${t('undoThis')}
                </button>`;
            }
            const useAgain = () => {
                this.#edit(name, made.value);
                this.app.focus('value');
            };
            return made.value === null || made.value === current.value
                ? nothing
                : html`<button class="small" @click=${useAgain}>${t('useAgain')}</button>`;
        };
        return this.#history.length === 0
            ? nothing
            : html`<h3>${t('page.history')}</h3>
                  <ol class="past">
                      ${this.#history.map(
                          (made) =>
                              html`<li>
                                  ${headline(made)}
                                  ${changeList([{ ...made, name, ends: this.app.properties.endOf(name, made.revision) }])}
                                  ${mayWrite ? action(made) : nothing}
                              </li>`,
                      )}
                  </ol>`;
    }
}

/** @param {any} made a revision in the history of a property */
function headline(made) {
    return html`<p>
        <b>${author(made)}</b> ${time(made.at)}${reason(shownComment(made))} ${triedMark(made.tried)} ${causeMarks(made.cause)}
    </p>`;
}

/** @param {import('../model/properties.js').Property} property */
function readOnly(property) {
    return html`<p>${value(property.value, property.masked)}</p>
        <p class="muted">${t('readOnly')}</p>`;
}

/** @param {{ effect: string }[]} declarations */
function soonestEffect(declarations) {
    const effects = /** @type {const} */ (['live', 'restart']);
    return effects.find((effect) => declarations.some((it) => it.effect === effect)) ?? 'unused';
}
