import { html, nothing, render } from './lit/lit-html.js';
import { live } from './lit/directives/live.js';
import { addressOf } from './address.js';
import { now } from './clock.js';
import { compared } from './difference.js';
import { byName } from './names.js';
import { language, t } from './texts.js';
import { visible } from './visible.js';

/**
 * @typedef {object} Change
 * @property {string} name
 * @property {'NEW' | 'UPDATE' | 'REMOVE'} type
 * @property {string | null} value
 * @property {string | null} old
 * @property {boolean} [masked]
 * @property {import('./uses.js').Other} [deployed] what the application uses if nothing is stored
 * @property {import('./properties-model.js').Planned} [planned] the plan that a proposal would cancel, or bring back if it is NEW
 * @property {string} [ends] when it ends by itself
 *
 * @typedef {import('./properties-model.js').Planned & { event: PlanEventType, reason?: string }} PlanEvent
 * @typedef {'PLANNED' | 'MADE' | 'CANCELLED' | 'DROPPED' | 'RESUMED'} PlanEventType what a revision has done to a plan
 */

/** @type {Record<string, string>} */
const SIGNS = { NEW: '+', UPDATE: '~', REMOVE: '−' };
const UNITS = /** @type {const} */ ([
    ['day', 86_400],
    ['hour', 3_600],
    ['minute', 60],
]);
const LISTED_MAX = 20;
const DAY_MILLIS = 86_400_000;
const relative = new Intl.RelativeTimeFormat(language, { numeric: 'auto' });
const short = new Intl.RelativeTimeFormat(language, { style: 'short' });
const absolute = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'medium' });
const planned = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });
const dates = new Intl.DateTimeFormat(language, { weekday: 'short', day: 'numeric', month: 'short' });
const days = new Intl.DateTimeFormat(language, { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' });

/**
 * @param {string} instant
 * @returns {string} such as "5 min. ago"
 */
export function shortlyAgo(instant) {
    return ago(instant, short);
}

/**
 * @param {string} instant
 * @returns {string} such as "5 minutes ago"
 */
function ago(instant, format = relative) {
    const seconds = (now() - Date.parse(instant)) / 1_000;
    for (const [unit, length] of UNITS) {
        if (seconds >= length) {
            return format.format(-Math.floor(seconds / length), unit);
        }
    }
    return t('justNow');
}

/**
 * What will happen when.
 *
 * @param {Pick<import('./properties-model.js').Planned, 'kind' | 'value' | 'masked' | 'at' | 'until'>} planned
 * @param {import('./uses.js').Other} [deployed] what the application uses after a removal
 */
export function plan({ kind, value: text, masked, at, until }, deployed) {
    const begin = dateTime(at);
    const isRemoval = text === null && !masked;
    const next = !isRemoval ? { value: text, masked } : kind === 'END' ? deployed : undefined;
    return html`${next
        ? html`${t(`plan.${kind}`, { at: begin })} ${value(next.value ?? null, next.masked)}`
        : t('planRemoves', { at: begin })}
    ${until ? t('planUntil', { until: dateTime(until) }) : nothing}`;
}

/** @param {string} instant */
export function dateTime(instant) {
    return planned.format(new Date(instant));
}

/** @param {string} instant */
export function time(instant) {
    const date = new Date(instant);
    const text = now() - date.getTime() < DAY_MILLIS ? ago(instant) : `${ago(instant)} (${dates.format(date)})`;
    return html`<time datetime=${instant} title=${absolute.format(date)}>${text}</time>`;
}

/**
 * @param {string} instant
 * @returns {string} such as "Today", or the date
 */
export function day(instant) {
    const midnight = new Date(now()).setHours(0, 0, 0, 0);
    const daysAgo = Math.round((midnight - new Date(instant).setHours(0, 0, 0, 0)) / DAY_MILLIS);
    const name = daysAgo < 2 ? relative.format(-daysAgo, 'day') : days.format(new Date(instant));
    return name.charAt(0).toLocaleUpperCase(language) + name.slice(1);
}

/** @param {string} by */
export function person(by) {
    return by || t('someone');
}

/** @param {{ by: string, byLeader?: boolean }} made a revision */
export function author({ by, byLeader }) {
    return byLeader ? t(by ? 'leaderFor' : 'theLeader', { by }) : person(by);
}

/** @param {boolean | undefined} wasTried */
export function triedMark(wasTried) {
    return wasTried ? html`<span class="changed tried">${t('wasTried')}</span>` : nothing;
}

/**
 * @param {string[]} names
 * @param {number} [count] if there are more than these
 * @returns {string} the first ones, and how many are left out
 */
export function some(names, count = names.length) {
    const first = names.slice(0, LISTED_MAX);
    return first.join(', ') + (count > first.length ? ` ${t('more', { n: count - first.length })}` : '');
}

/**
 * @param {string[]} names of properties
 * @param {string} [application] from whose view they are shown
 */
export function links(names, application) {
    const link = (/** @type {string} */ name) =>
        html`<a translate="no" href=${addressOf(name, application)}>${visible(name)}</a>`;
    const first = names.slice(0, LISTED_MAX).map((name, index) => [index ? ', ' : '', link(name)]);
    return [first, names.length > LISTED_MAX ? ` ${t('more', { n: names.length - LISTED_MAX })}` : ''];
}

/**
 * @param {string | null} text
 * @param {boolean} [masked]
 */
export function value(text, masked) {
    if (masked) {
        return html`<span class="muted">${t('hidden')}</span>`;
    }
    return text === ''
        ? html`<span class="muted">${t('empty')}</span>`
        : html`<code class="value" translate="no">${visible(text ?? '')}</code>`;
}

/**
 * What was or will be changed, with the old and the new values.
 *
 * @param {Change[]} changes
 * @param {number} [max] how many are shown
 */
export function changeList(changes, max = 200) {
    return list(changes, max, line);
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
        ${left.length
            ? html`<li>
                  <details @toggle=${open}>
                      <summary class="muted">${t('more', { n: left.length })}</summary>
                      <ul class="changes"></ul>
                  </details>
              </li>`
            : nothing}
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

/** @param {Change} change */
function line(change) {
    return html`<li class=${change.type.toLowerCase()}>
        <span class="sign" role="img" aria-label=${t(`change.${change.type}`)}>${SIGNS[change.type]}</span>
        <a translate="no" href=${addressOf(change.name)}>${change.name}</a>
        <span class="difference">${change.planned ? proposedPlan(change.type, change.planned) : difference(change)}</span>
        ${change.ends ? html`<span class="muted">${t('planUntil', { until: dateTime(change.ends) })}</span>` : nothing}
    </li>`;
}

/**
 * @param {Change['type']} type
 * @param {import('./properties-model.js').Planned} planned
 */
function proposedPlan(type, planned) {
    return html`${t('planned')}: ${type === 'REMOVE' ? html`<del>${plan(planned)}</del>` : plan(planned)}`;
}

/**
 * What a revision has planned, made as planned, cancelled or dropped.
 *
 * @param {PlanEvent[]} events
 * @param {number} max how many are shown
 */
export function planList(events, max) {
    return list(events, max, planLine);
}

/** @param {PlanEvent} item */
function planLine(item) {
    const { name, event, reason: why } = item;
    // The value that a plan has set is among the changes of item revision.
    const text =
        event === 'MADE' ? nothing : event === 'PLANNED' || event === 'RESUMED' ? plan(item) : html`<del>${plan(item)}</del>`;
    return html`<li>
        <span class="sign" aria-hidden="true">◷</span>
        <a translate="no" href=${addressOf(name)}>${name}</a>
        <span>${t(`event.${event}`)} ${text}</span>
        ${why ? html`<p class="note dropped">${visible(why)}</p>` : nothing}
    </li>`;
}

/** @param {Change} change */
function difference({ type, value: text, old, masked, deployed }) {
    const fallback = deployed && { text: deployed.value ?? null, masked: deployed.masked };
    const before = type === 'NEW' ? fallback : { text: old, masked };
    const after = type === 'REMOVE' ? fallback : { text, masked };
    if (before?.text && after?.text && !before.masked && !after.masked) {
        return compared(before.text, after.text);
    }
    return html`${before ? html`<del>${value(before.text, before.masked)}</del>` : nothing}
    ${before && after ? html`<span aria-hidden="true">→</span>` : nothing}
    ${after ? html`<ins>${value(after.text, after.masked)}</ins>` : nothing}`;
}

/** @param {string | null} comment why something was changed */
export function reason(comment) {
    return comment ? html`: <q>${visible(comment)}</q>` : nothing;
}

/**
 * The field in which the user says why something is changed.
 *
 * @param {string} user whose name the history will show
 * @param {string | undefined} text
 * @param {(text: string) => void} [typed]
 * @param {boolean} [isRequired]
 */
export function whyField(user, text, typed, isRequired = false) {
    return html`<label class="field">
        ${t(isRequired ? 'whyRequired' : 'why')}
        <input
            name="comment"
            ?required=${isRequired}
            maxlength="1024"
            placeholder=${t(user ? 'whyHintNamed' : 'whyHint', { name: user })}
            .value=${live(text ?? '')}
            @input=${(/** @type {any} */ event) => typed?.(event.target.value)}
        />
    </label>`;
}

/**
 * @param {string} id also the name of its text
 * @param {string[]} values
 * @param {string | undefined} chosen
 * @param {(value: string) => void} choose
 * @param {(value: string) => string} [label]
 */
export function select(id, values, chosen, choose, label = String) {
    return html`<label for=${id}>${t(id)}</label>
        <select id=${id} translate="no" @change=${(/** @type {any} */ event) => choose(event.target.value)}>
            ${values.map((value) => html`<option value=${value} .selected=${live(value === chosen)}>${label(value)}</option>`)}
        </select>`;
}

/** @param {string | undefined | null} text */
export function problem(text) {
    return text ? html`<p class="problem" role="alert">${text}</p>` : nothing;
}

/**
 * Calls a function when its caller has paused for a moment.
 *
 * @param {(text: string) => void} task gets the last text
 * @param {number} millis
 */
export function afterPause(task, millis) {
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;
    return (/** @type {string} */ text) => {
        clearTimeout(timer);
        timer = setTimeout(() => task(text), millis);
    };
}
