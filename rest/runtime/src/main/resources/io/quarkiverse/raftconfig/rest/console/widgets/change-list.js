import { html, nothing, render } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { byName, withoutPrefix } from '../model/names.js';
import { addressOf } from '../navigation/address.js';
import { visible } from './hidden-characters.js';
import { value } from './labels.js';
import { compared } from './text-difference.js';
import { dateTime } from './times.js';

/**
 * @typedef {object} Change
 * @property {string} name
 * @property {'NEW' | 'UPDATE' | 'REMOVE'} type
 * @property {string | null} value
 * @property {string | null} old
 * @property {boolean} [masked]
 * @property {boolean} [oldMasked] only the old value is secret
 * @property {boolean} [revealed] the name was secret until this change
 * @property {boolean} [willReveal] the same for a change that is not saved yet
 * @property {import('../properties/member-uses.js').Other} [deployed] what the application uses if nothing is stored
 * @property {Replaced[]} [replaces] what applications use now in place of a new property; overrides come first
 * @property {import('../model/properties.js').Planned} [planned] the plan that a proposal would cancel, or bring back if it is NEW
 * @property {string} [ends] when it ends by itself
 *
 * @typedef {{ application: string, value: string | null, masked?: boolean, source: string, override: boolean }} Replaced
 * @typedef {import('../model/properties.js').Planned & { event: PlanEventType, reason?: string }} PlanEvent
 * @typedef {'PLANNED' | 'MADE' | 'CANCELLED' | 'DROPPED' | 'RESUMED'} PlanEventType what a revision has done to a plan
 */

/** @type {Record<string, string>} */
const SIGNS = { NEW: '+', UPDATE: '~', REMOVE: '−', SAME: '=' };

/**
 * What will happen when.
 *
 * @param {Pick<import('../model/properties.js').Planned, 'kind' | 'value' | 'masked' | 'at' | 'until'>} planned
 * @param {import('../properties/member-uses.js').Other} [deployed] what the application uses after a removal
 */
export function plan({ kind, value: text, masked, at, until }, deployed) {
    const begin = dateTime(at);
    const isRemoval = text === null && !masked;
    const next = !isRemoval ? { value: text, masked } : kind === 'END' ? deployed : undefined;
    return html`${
        next
            ? html`${t(`plan.${kind}`, { at: begin })} ${value(next.value ?? null, next.masked)}`
            : t('planRemoves', { at: begin })
    }
    ${until ? t('planUntil', { until: dateTime(until) }) : nothing}`;
}

/**
 * What was or will be changed, with the old and the new values.
 *
 * @param {Change[]} changes
 * @param {number} [max] how many are shown
 * @param {string} [ownPrefix] is left out of the names
 */
export function changeList(changes, max = 200, ownPrefix = '') {
    return list(changes, max, (change) => line(change, ownPrefix));
}

/**
 * @template {{ name: string }} T
 * @param {T[]} changes
 * @param {number} max
 * @param {(change: T) => unknown} asLine
 */
function list(changes, max, asLine) {
    const left = sorted(changes).slice(max);
    // They may be thousands, so they are only there when the user wants to see them.
    const open = (/** @type {any} */ { target }) => target.open && render(left.map(asLine), target.querySelector('ul'));
    return html`<ul class="changes">
        ${sorted(changes).slice(0, max).map(asLine)}
        ${
            left.length
                ? html`<li>
                      <details @toggle=${open}>
                          <summary class="muted">${t('more', { n: left.length })}</summary>
                          <ul class="changes"></ul>
                      </details>
                  </li>`
                : nothing
        }
    </ul>`;
}

/** @type {WeakMap<object, any[]>} by name */
const SORTED = new WeakMap();

/**
 * Sorts a list only once: a history may have thousands of changes, and is shown again with each update of the page.
 *
 * @template {{ name: string }} T
 * @param {T[]} changes
 * @returns {T[]}
 */
function sorted(changes) {
    const lines = SORTED.get(changes) ?? byName(changes);
    SORTED.set(changes, lines);
    return lines;
}

/**
 * @param {Change} change
 * @param {string} ownPrefix
 */
function line(change, ownPrefix) {
    const isSame = change.type === 'UPDATE' && !change.planned && change.value !== null && change.value === change.old;
    // Whether a secret has the same value as before is not known.
    const type = isSame && !change.masked && !change.oldMasked ? 'SAME' : change.replaces ? 'UPDATE' : change.type;
    const shown = change.planned
        ? proposedPlan(change.type, change.planned)
        : type === 'SAME'
          ? html`${value(change.value)} <span class="muted">${t('writtenAgain')}</span>`
          : difference(change);
    return html`<li class=${type.toLowerCase()}>
        <span class="sign" role="img" aria-label=${t(`change.${type}`)}>${SIGNS[type]}</span>
        <a translate="no" href=${addressOf(change.name)}>${withoutPrefix(ownPrefix, change.name)}</a>
        <span class="difference">${shown}</span>
        ${change.ends ? html`<span class="muted">${t('planUntil', { until: dateTime(change.ends) })}</span>` : nothing}
        ${change.revealed ? html`<p class="conflict">${t('noLongerSecret')}</p>` : nothing}
        ${change.willReveal ? html`<p class="conflict">${t('revealHint')}</p>` : nothing} ${change.replaces?.map(replacedNote)}
    </li>`;
}

/**
 * @param {Replaced} replaced
 * @param {number} index the value of the first one is in the difference
 */
function replacedNote({ application, value: text, masked, source, override }, index) {
    const kind = override ? 'override' : source === 'defaults' ? 'default' : 'packaged';
    return html`<p class=${override ? 'conflict' : 'note'}>
        ${visible(t(`replaces.${kind}`, { application, source }))} ${index > 0 ? value(text, masked) : nothing}
    </p>`;
}

/**
 * @param {Change['type']} type
 * @param {import('../model/properties.js').Planned} planned
 */
function proposedPlan(type, planned) {
    return html`${t('planned')}: ${type === 'REMOVE' ? html`<del>${plan(planned)}</del>` : plan(planned)}`;
}

/**
 * What a revision has planned, made as planned, cancelled or dropped.
 *
 * @param {PlanEvent[]} events
 * @param {number} max how many are shown
 * @param {string} [ownPrefix] is left out of the names
 */
export function planList(events, max, ownPrefix = '') {
    return list(events, max, (event) => planLine(event, ownPrefix));
}

/**
 * @param {PlanEvent} item
 * @param {string} ownPrefix
 */
function planLine(item, ownPrefix) {
    const { name, event, reason: why } = item;
    // The value that a plan has set is among the changes of that revision.
    const text =
        event === 'MADE' ? nothing : event === 'PLANNED' || event === 'RESUMED' ? plan(item) : html`<del>${plan(item)}</del>`;
    return html`<li>
        <span class="sign" aria-hidden="true">◷</span>
        <a translate="no" href=${addressOf(name)}>${withoutPrefix(ownPrefix, name)}</a>
        <span>${t(`event.${event}`)} ${text}</span>
        ${why ? html`<p class="note dropped">${visible(why)}</p>` : nothing}
    </li>`;
}

/** @param {Change} change */
function difference({ type, value: text, old, masked, oldMasked, deployed, replaces }) {
    const other = replaces?.[0] ?? deployed;
    const fallback = other && { text: other.value ?? null, masked: other.masked };
    const before = type === 'NEW' ? fallback : { text: old, masked: masked || oldMasked };
    const after = type === 'REMOVE' ? fallback : { text, masked };
    if (before?.text && after?.text && !before.masked && !after.masked) {
        return compared(before.text, after.text);
    }
    return html`${before ? html`<del>${value(before.text, before.masked)}</del>` : nothing}
    ${before && after ? html`<span aria-hidden="true">→</span>` : nothing}
    ${after ? html`<ins>${value(after.text, after.masked)}</ins>` : nothing}`;
}
