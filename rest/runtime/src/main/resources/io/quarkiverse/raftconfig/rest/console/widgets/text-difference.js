import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { visible } from './hidden-characters.js';

/** Longer texts that have nothing in common are not compared in detail. */
const STEPS_MAX = 4_000_000;
/** So many unchanged lines are shown around a change. */
const LINES_AROUND = 2;
/** If less of two lines is equal, single words would only confuse. */
const EQUAL_MIN = 0.3;

/** @typedef {{ kind: 'same' | 'old' | 'new', text: string }} Piece */

/**
 * The longest common subsequence, and what is around it.
 *
 * @param {string[]} old
 * @param {string[]} now
 * @returns {Piece[]}
 */
function compare(old, now) {
    let start = 0;
    while (start < Math.min(old.length, now.length) && old[start] === now[start]) {
        start++;
    }
    let end = 0;
    while (end < Math.min(old.length, now.length) - start && old.at(-1 - end) === now.at(-1 - end)) {
        end++;
    }
    const a = old.slice(start, old.length - end);
    const b = now.slice(start, now.length - end);
    const same = (/** @type {string} */ text) => /** @type {Piece} */ ({ kind: 'same', text });
    return [...old.slice(0, start).map(same), ...compareAll(a, b), ...old.slice(old.length - end).map(same)];
}

/**
 * @param {string[]} a
 * @param {string[]} b
 * @returns {Piece[]}
 */
function compareAll(a, b) {
    const width = b.length + 1;
    const isLong = a.length * b.length > STEPS_MAX;
    // The lengths for what is left from each pair of positions.
    const lengths = new Uint32Array(isLong ? 0 : (a.length + 1) * width);
    for (let i = a.length - 1; i >= 0 && !isLong; i--) {
        for (let j = b.length - 1; j >= 0; j--) {
            const next = (i + 1) * width + j;
            lengths[i * width + j] = a[i] === b[j] ? lengths[next + 1] + 1 : Math.max(lengths[next], lengths[next - width + 1]);
        }
    }
    /** @type {Piece[]} */
    const pieces = [];
    let i = 0;
    let j = 0;
    while (i < a.length || j < b.length) {
        if (i < a.length && j < b.length && a[i] === b[j]) {
            pieces.push({ kind: 'same', text: a[i++] });
            j++;
        } else if (j === b.length || (i < a.length && (isLong || lengths[(i + 1) * width + j] >= lengths[i * width + j + 1]))) {
            pieces.push({ kind: 'old', text: a[i++] });
        } else {
            pieces.push({ kind: 'new', text: b[j++] });
        }
    }
    return pieces;
}

/**
 * The words that differ.
 *
 * @param {string} old
 * @param {string} now
 */
function compareWords(old, now) {
    const words = (/** @type {string} */ text) => text.match(/[\p{L}\p{N}]+|\s|[^]/gu) ?? [];
    const pieces = compare(words(old), words(now));
    const equal = pieces.filter((it) => it.kind === 'same').reduce((sum, it) => sum + it.text.length, 0);
    return equal < EQUAL_MIN * Math.min(old.length, now.length) ? null : pieces;
}

/**
 * One of two texts, in which what differs is marked.
 *
 * @param {Piece[] | null} pieces
 * @param {'old' | 'new'} kind
 * @param {string} text shown if there are none
 */
function marked(pieces, kind, text) {
    if (!pieces) {
        return visible(text);
    }
    const shown = pieces.filter((it) => it.kind === 'same' || it.kind === kind);
    const joined = shown.reduce((/** @type {Piece[]} */ all, it) => {
        const last = all.at(-1);
        last?.kind === it.kind ? (last.text += it.text) : all.push({ ...it });
        return all;
    }, []);
    return joined.map((it) =>
        it.kind === 'same' ? visible(it.text, 'part') : html`<mark>${visible(it.text, it.text.trim() ? 'part' : 'all')}</mark>`,
    );
}

/**
 * Two texts with marks where they differ.
 *
 * @param {string} old
 * @param {string} now
 * @returns {[unknown, unknown]}
 */
export function sides(old, now) {
    const pieces = compareWords(old, now);
    const side = (/** @type {'old' | 'new'} */ kind, /** @type {string} */ text) =>
        html`<code class="value" translate="no">${marked(pieces, kind, text)}</code>`;
    return [side('old', old), side('new', now)];
}

/**
 * The old text and the new one; of several lines only those that differ, and some around them.
 *
 * @param {string} old
 * @param {string} now
 */
export function compared(old, now) {
    if (!/\n./s.test(old) && !/\n./s.test(now)) {
        const [before, after] = sides(old, now);
        return html`<del>${before}</del> <span aria-hidden="true">→</span> <ins>${after}</ins>`;
    }
    const lines = (/** @type {string} */ text) => text.split(/(?<=\n)/);
    const pieces = compare(lines(old), lines(now));
    /** @type {{ kind: string, lines: string[] }[]} */
    const runs = [];
    for (const { kind, text } of pieces) {
        // All old lines of a place come before the new ones.
        const place = runs.slice(runs.findLastIndex((it) => it.kind === 'same') + 1);
        const run = kind === 'same' ? runs.slice(-1).find((it) => it.kind === kind) : place.find((it) => it.kind === kind);
        if (run) {
            run.lines.push(text);
        } else if (kind === 'old' && place.length) {
            runs.splice(-1, 0, { kind, lines: [text] });
        } else {
            runs.push({ kind, lines: [text] });
        }
    }
    return html`<span class="lines" translate="no">${runs.map((run, i) => block(run, runs[i - 1], runs[i + 1]))}</span>`;
}

/**
 * @param {{ kind: string, lines: string[] }} run of lines
 * @param {{ kind: string, lines: string[] } | undefined} before
 * @param {{ kind: string, lines: string[] } | undefined} after
 */
function block({ kind, lines }, before, after) {
    if (kind === 'same') {
        const first = before ? lines.slice(0, LINES_AROUND) : [];
        const last = after ? lines.slice(Math.max(first.length, lines.length - LINES_AROUND)) : [];
        const left = lines.length - first.length - last.length;
        return html`${first.map(same)} ${left ? html`<span class="muted">${t('sameLines', { n: left })}</span>` : nothing}
        ${last.map(same)}`;
    }
    const other = kind === 'old' ? after : before;
    const text = lines.join('');
    const old = kind === 'old' ? text : (other?.lines.join('') ?? '');
    const now = kind === 'new' ? text : (other?.lines.join('') ?? '');
    const isPair = other && other.kind !== 'same';
    const content = marked(isPair ? compareWords(old, now) : null, kind === 'old' ? 'old' : 'new', text.replace(/\n$/, ''));
    return kind === 'old' ? html`<del>${content}</del>` : html`<ins>${content}</ins>`;
}

/** @param {string} line */
function same(line) {
    return html`<span>${visible(line.replace(/\n$/, ''), 'part')}</span>`;
}
