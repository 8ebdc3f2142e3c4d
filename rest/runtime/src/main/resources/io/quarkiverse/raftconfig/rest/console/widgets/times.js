import { html } from '../lit/lit-html.js';
import { now } from '../api/server-clock.js';
import { language, t } from '../language/texts.js';

const UNITS = /** @type {const} */ ([
    ['day', 86_400],
    ['hour', 3_600],
    ['minute', 60],
]);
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
