import { html, nothing } from '../lit/lit-html.js';
import { ref } from '../lit/directives/ref.js';
import { repeat } from '../lit/directives/repeat.js';
import { unit } from '../language/constraints.js';
import { t } from '../language/texts.js';
import { byName, profiled } from '../model/names.js';
import { addressOf } from '../navigation/address.js';
import { Part } from '../part.js';
import { visible, withSigns } from '../widgets/hidden-characters.js';
import { shortlyAgo } from '../widgets/times.js';
import { ElementView, NewElements } from './element-view.js';
import { sourceName } from './member-uses.js';
import { PropertyView } from './property-view.js';
import { hasSettings, rows } from './tree.js';

/** Up to so many properties are shown with all groups open. The settings of Quarkus do not count. */
const OPEN_MAX = 200;
/** On a phone, a value is below its name. */
const PHONE = matchMedia('(max-width: 34rem)');
/** The height of a line, as in console.css. */
const rowPx = () => (PHONE.matches ? 48 : 36);
const ROWS_AROUND = 10;
const TEXT_MAX = 300;
/** So many characters are never cut off in a line. */
const SHORT_MAX = 15;
const LEVELS_MAX = 5;
/** @type {import('../model/properties.js').Shown[]} */
const NOTHING = [];

/** @typedef {'stored' | 'planned' | 'dropped' | 'unread' | 'notSaved'} Filter */

/** The tree of all properties, and beside it the one that is selected. Only the visible lines of the tree are in the page. */
export class PropertiesPage extends Part {
    #selected = new PropertyView(this.app);
    #element = new ElementView(this.app);
    #newElements = new NewElements(this.app);
    #search = '';
    /** @type {Filter | ''} */
    #filter = '';
    #creating = false;
    /** @type {Map<string, boolean>} the groups that the user has opened or closed */
    #opened = new Map();
    /** The property that the tree has to show, because a link has led to it. */
    #wanted = '';
    /** @type {Element | undefined} */
    #tree;
    #active = 0;
    /** @type {{ of: unknown, key: string, rows: import('./tree.js').Row[], count: number } | null} */
    #lines = null;

    enter() {
        this.#creating = false;
        const name = this.app.route[0] === 'properties' ? this.app.route[1] : undefined;
        if (name && name !== this.#selected.name) {
            [, this.#wanted] = profiled(name);
            this.#opened.forEach((_, key) => this.#wanted.startsWith(key) && this.#opened.delete(key));
            this.#lines = null;
        }
        this.#selected.show(name);
    }

    #visible() {
        // What is only declared is not shown before it is known which values are stored.
        const { properties, drafts } = this.app;
        const all = properties.loaded ? properties.all : NOTHING;
        const useful = this.#useful;
        const filter = useful.find((it) => it === this.#filter) ?? '';
        const key = [this.#search, filter, ...drafts.all.keys(), ...this.app.applications.unread].join('\n');
        if (this.#lines?.of !== all || this.#lines.key !== key) {
            const words = this.#search.toLowerCase().split(/\s+/).filter(Boolean);
            const some = words.length || filter;
            const known = this.#withNew(all, words.length > 0);
            const found = some ? known.filter((it) => has(it, words) && this.#passes(it, filter)) : known;
            const open = found.filter(({ name }) => !hasSettings(name)).length <= OPEN_MAX || words.length > 0;
            const [, selected] = profiled(this.#selected.name ?? '');
            // An application has dozens of settings that nobody has touched.
            const isTouched = (/** @type {import('../model/properties.js').Shown} */ shown) =>
                useful.some((kind) => this.#passes(shown, kind));
            const isQuiet = (/** @type {string} */ group, /** @type {typeof all} */ inside) =>
                !some && hasSettings(group) && !inside.some(isTouched);
            this.#lines = {
                of: all,
                key,
                rows: rows(
                    found,
                    (key, inside) => this.#opened.get(key) ?? ((open && !isQuiet(key, inside)) || selected.startsWith(key)),
                ),
                count: found.length,
            };
        }
        return this.#lines;
    }

    /** The log levels that the user may change. */
    get #levels() {
        const { choice, properties, session } = this.app;
        return session.caller.admin || session.hasLevelsOf(choice.ownPrefix) ? properties.levelNames : [];
    }

    /**
     * Also those that the user has begun, and for a search the log levels of the application.
     *
     * @param {import('../model/properties.js').Shown[]} all
     * @param {boolean} isSearch
     */
    #withNew(all, isSearch) {
        const { properties, drafts } = this.app;
        const added = [...drafts.all.keys(), ...(isSearch ? this.#levels : [])]
            .filter((name) => !properties.isHidden(name))
            .map((name) => properties.shown(name))
            .filter((it) => !properties.has(it.name));
        return added.length ? byName([...new Map([...all, ...added].map((it) => [it.name, it])).values()]) : all;
    }

    /**
     * @param {import('../model/properties.js').Shown} shown
     * @param {Filter | ''} filter
     */
    #passes({ name, stored, all }, filter) {
        const { properties, drafts } = this.app;
        switch (filter) {
            case 'stored':
                return all.some((it) => it.revision > 0);
            case 'planned':
                return all.some((it) => properties.planned.has(it.name));
            case 'dropped':
                return all.some((it) => properties.dropped.has(it.name));
            case 'unread':
                return all.some((it) => this.app.applications.unread.includes(it.name));
            case 'notSaved':
                return [...drafts.all.keys()].some((it) => it === stored.name || profiled(it)[1] === name);
            default:
                return true;
        }
    }

    /** The filters that would find something. */
    get #useful() {
        const { properties, drafts } = this.app;
        const found = {
            stored: properties.stored,
            planned: [...properties.planned.values()],
            dropped: [...properties.dropped.values()],
            unread: this.app.applications.unread.map((name) => ({ name })),
            notSaved: [...drafts.all.values()],
        };
        const isListed = (/** @type {{ name: string }} */ { name }) => !properties.isHidden(name);
        return /** @type {Filter[]} */ (Object.keys(found)).filter((it) => found[it].some(isListed));
    }

    #filters() {
        const toggle = (/** @type {Filter} */ filter) => {
            this.#filter = filter === this.#filter ? '' : filter;
            this.#find(this.#search);
        };
        return html`<div class="filters" role="group" aria-label=${t('filters')}>
            ${this.#useful.map(
                (it) =>
                    html`<button class="small" aria-pressed=${it === this.#filter} @click=${() => toggle(it)}>
                        ${t(`filter.${it}`)}
                    </button>`,
            )}
        </div>`;
    }

    refresh() {
        this.#selected.refresh();
        this.#element.refresh();
        return this.app.plans.refresh();
    }

    /**
     * Selects a property, and opens or closes a group.
     *
     * @param {import('./tree.js').Row} row
     */
    #choose({ property, key, open }) {
        if (property) {
            this.#select(this.app.choice.edited(property));
        } else {
            this.#opened.set(key, !open);
            this.#lines = null;
            this.app.update();
        }
    }

    /** @param {string} name */
    #select(name) {
        // The address may be this one already.
        this.#create(false);
        location.hash = addressOf(name);
    }

    /** @param {KeyboardEvent} event */
    #pressed(event) {
        const lines = this.#visible().rows;
        const row = lines[Math.min(this.#active, lines.length - 1)];
        const { length } = lines;
        /** @type {Record<string, number>} */
        const moves = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, Home: -length, End: length };
        const move = moves[event.key];
        const fold = row.open ? 'ArrowLeft' : row.property ? '' : 'ArrowRight';
        if (move !== undefined) {
            this.#activate(this.#active + move);
        } else if (['Enter', ' ', fold].includes(event.key)) {
            this.#choose(row);
        } else if (event.key === 'ArrowLeft') {
            this.#activate(lines.findLastIndex((it, i) => i < this.#active && it.level < row.level));
        } else {
            return;
        }
        event.preventDefault();
    }

    /** @param {number} index */
    #activate(index) {
        this.#active = Math.max(0, Math.min(this.#visible().rows.length - 1, index));
        if (this.#tree) {
            const top = this.#active * rowPx();
            const { scrollTop, clientHeight } = this.#tree;
            this.#tree.scrollTop = Math.min(top, Math.max(scrollTop, top + rowPx() - clientHeight));
        }
        this.app.update();
    }

    /** Moves the tree to the property to which a link has led. */
    #reveal() {
        const name = this.#wanted;
        if (!name || !this.#tree || !this.app.properties.loaded || this.app.choice.problem) {
            return;
        }
        this.#wanted = '';
        const find = () => this.#visible().rows.findIndex((row) => row.property?.name === name);
        if (find() < 0 && this.app.properties.all.some((it) => it.name === name)) {
            this.#search = '';
            this.#filter = '';
        }
        if (find() >= 0) {
            this.#activate(find());
        }
    }

    render() {
        queueMicrotask(() => this.#reveal());
        const { properties } = this.app;
        const { rows: lines, count } = this.#visible();
        return html`<div class=${this.#selected.name || this.#creating ? 'split selected' : 'split'}>
            <section class="list" aria-label=${t('page.properties')}>
                <div class="tools">
                    <input
                        type="search"
                        aria-label=${t('search')}
                        placeholder=${t('searchHint')}
                        .value=${this.#search}
                        @input=${(/** @type {any} */ event) => this.#find(event.target.value)}
                        @keydown=${(/** @type {KeyboardEvent} */ event) => this.#leaveSearch(event)}
                    />
                    ${
                        this.app.frame.isWritable
                            ? html`<button @click=${() => this.#create(true)}>${t('newProperty')}</button>`
                            : nothing
                    }
                </div>
                ${this.#filters()} ${lines.length ? this.#lineWindow(lines) : this.#nothing()}
                <p class="muted count" role="status">
                    ${properties.loaded ? t(this.#search || this.#filter ? 'found' : 'count', { n: count }) : t('connecting')}
                </p>
            </section>
            <section class="detail" aria-label=${t('selected')}>
                ${this.#creating ? [this.#newName(), this.#newElements.render()] : this.#detail()}
            </section>
        </div>`;
    }

    #detail() {
        const { name = '' } = this.#selected;
        const element = this.app.properties.loaded ? this.app.properties.elementAt(name) : undefined;
        return element ? this.#element.render(element) : this.#selected.render();
    }

    /** @param {string} search */
    #find(search) {
        this.#search = search;
        this.#active = 0;
        if (this.#tree) {
            this.#tree.scrollTop = 0;
        }
        this.app.update();
    }

    /**
     * Down goes to the tree, Enter to the first property that was found.
     *
     * @param {KeyboardEvent} event
     */
    #leaveSearch(event) {
        if (event.key === 'ArrowDown' && this.#tree instanceof HTMLElement) {
            this.#tree.focus();
        } else if (event.key === 'Enter') {
            const first = this.#visible().rows.find((row) => row.property);
            if (first) {
                this.#choose(first);
            }
        }
    }

    #nothing() {
        return this.app.properties.loaded
            ? html`<p class="notice">
                  ${this.#search ? t('noneFound') : t(this.app.session.may('read', '') ? 'noProperties' : 'noneVisible')}
              </p>`
            : html`<p class="notice muted">${t('loading')}</p>`;
    }

    /** @param {import('./tree.js').Row[]} lines */
    #lineWindow(lines) {
        const top = this.#tree?.scrollTop ?? 0;
        const first = Math.max(0, Math.floor(top / rowPx()) - ROWS_AROUND);
        const shown = Math.ceil((this.#tree?.clientHeight || innerHeight) / rowPx()) + 2 * ROWS_AROUND;
        const place = (/** @type {Element | undefined} */ element) => {
            if (element instanceof HTMLElement) {
                element.style.height = `${(lines.length - first) * rowPx()}px`;
                element.style.marginTop = `${first * rowPx()}px`;
            }
        };
        return html`<div class="columns" aria-hidden="true">
                <span>${t('name')}</span><span>${t('value')}</span><span>${t('column.origin')}</span>
            </div>
            <div
                class="tree"
                role="tree"
                tabindex="0"
                aria-label=${t('page.properties')}
                aria-activedescendant=${`line-${this.#active}`}
                ${ref((element) => (this.#tree = element))}
                @scroll=${() => this.app.update()}
                @keydown=${(/** @type {KeyboardEvent} */ event) => this.#pressed(event)}
            >
                <div role="none" ${ref(place)}>
                    ${repeat(
                        lines.slice(first, first + shown),
                        (row) => row.key,
                        (row, i) => this.#line(row, first + i),
                    )}
                </div>
            </div>`;
    }

    /**
     * @param {import('./tree.js').Row} row
     * @param {number} index
     */
    #line(row, index) {
        const { property } = row;
        const selected = property !== undefined && property.name === profiled(this.#selected.name ?? '')[1];
        const kind = property ? (property.stored.revision === 0 ? 'property unset' : 'property') : 'group';
        const choose = () => {
            this.#active = index;
            this.#choose(row);
        };
        return html`<div
            role="treeitem"
            id=${`line-${index}`}
            class=${`line ${kind} ${index === this.#active ? 'active' : ''}`}
            .style=${`--level: ${Math.min(row.level, 8)}`}
            aria-level=${row.level}
            aria-selected=${selected}
            aria-expanded=${row.open ?? nothing}
            @click=${choose}
        >
            <span class="name" translate="no">${row.label}</span>
            ${property ? this.#summary(property) : html`<span class="muted">${row.count}</span>`}
        </div>`;
    }

    /** @param {import('../model/properties.js').Shown} shown */
    #summary(shown) {
        const { name, stored, other, all } = shown;
        const { choice, drafts, failures, properties } = this.app;
        const edited = choice.edited(shown);
        const names = [edited, stored.name, ...all.map((it) => it.name)];
        const draft = other && stored.revision > 0 ? undefined : (drafts.all.get(edited) ?? drafts.all.get(stored.name));
        const hasFailed = failures.all.some(
            (failed) => failed.names?.includes(name) && (choice.showsAll || failed.application === choice.name),
        );
        // A shared value that the user can't see would win against the deployed one.
        const isKnown = choice.seesAll(name) || stored.revision > 0;
        const displayed = draft ?? (isKnown ? other : undefined) ?? stored;
        const missing = draft ? t('change.REMOVE') : this.#missing(name);
        const others = all.filter((it) => it.revision > 0 && (it !== stored || (other && !draft)));
        // The values of other profiles take the place of the time.
        const time = others.length || stored.revision === 0 ? '' : shortlyAgo(stored.modifiedAt);
        const changed = [stored.modifiedBy, time].filter(Boolean).join(', ');
        const origin = draft
            ? ''
            : !other
              ? changed
              : isKnown
                ? t('from', { source: sourceName(other.source ?? '') })
                : t('deployedIs', { value: asText(other) });
        const isShared = choice.ownPrefix && (draft || stored.revision > 0);
        const [prefix] = profiled(displayed.name);
        const owner = prefix && prefix === choice.ownPrefix ? t('own') : prefix.slice(0, -1) || (isShared ? t('shared') : '');
        const profile = draft || !other ? owner : '';
        const text = displayed.masked
            ? t('hidden')
            : (displayed.value ?? missing).slice(0, TEXT_MAX) + unit(properties.declarations(name), displayed.value);
        return html`${
                names.some((it) => properties.planned.has(it))
                    ? html`<span role="img" aria-label=${t('planned')} title=${t('planned')}>◷</span>`
                    : nothing
            }
            ${this.#unusedMark(stored)} ${hasFailed ? html`<span class="changed bad">${t('rejectedMark')}</span>` : nothing}
            ${
                names.some((it) => properties.dropped.has(it))
                    ? html`<span class="changed">${t('filter.dropped')}</span>`
                    : nothing
            }
            ${names.some((it) => properties.proposed.has(it)) ? html`<span class="changed">${t('proposed')}</span>` : nothing}
            ${names.some((it) => drafts.all.has(it)) ? html`<span class="changed">${t('notSaved')}</span>` : nothing}
            <span
                class=${displayed.masked ? 'masked text' : text.length > SHORT_MAX ? 'text' : 'short text'}
                translate=${displayed.value === null ? 'yes' : 'no'}
                >${visible(text)}</span
            >
            ${
                others.length
                    ? html`<span class="muted others" translate="no"
                          >${others.map((it) => otherProfile(it, choice.isShared)).join(', ')}</span
                      >`
                    : nothing
            }
            ${
                origin || profile
                    ? html`<span class="muted when">${[profile, origin].filter(Boolean).join(' · ')}</span>`
                    : nothing
            }`;
    }

    /**
     * What a line says in place of a value.
     *
     * @param {string} name
     */
    #missing(name) {
        const { choice, properties, session } = this.app;
        const entries = properties.entries(name).length;
        if (!choice.seesAll(name)) {
            return t('noOwnValue');
        } else if (entries) {
            return t('entries', { n: entries });
        } else if (choice.other) {
            return t(choice.deployed && properties.declared.has(name) ? 'noValue' : 'deployedUnknown');
        }
        return t(session.may('read', name) ? 'notSet' : 'notVisible');
    }

    /**
     * Marks a value that the chosen application does not read, or that no running build reads.
     *
     * @param {import('../model/properties.js').Property} stored
     */
    #unusedMark({ name, revision }) {
        const { applications, choice, properties } = this.app;
        const unused = revision > 0 ? properties.unused.get(name) : undefined;
        if (unused?.didYouMean) {
            return html`<span class="changed bad">${t('typoMark')}</span>`;
        }
        return (unused && choice.other) || applications.unread.includes(name)
            ? html`<span class="changed">${t('unusedMark')}</span>`
            : nothing;
    }

    /** @param {boolean} creating whether the form for a new property is shown */
    #create(creating) {
        this.#creating = creating;
        this.app.update();
    }

    #newName() {
        const submit = (/** @type {SubmitEvent} */ event) => {
            event.preventDefault();
            const name = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('name')).trim();
            this.app.show(name.startsWith('%') ? name : this.app.choice.prefixFor(name) + name);
        };
        const { choice, properties } = this.app;
        const unset = properties.all.filter((property) => property.stored.revision === 0).map((property) => property.name);
        const levels = this.#levels;
        return html`<form @submit=${submit}>
            <h2>${t('newProperty')}</h2>
            <label class="field">
                ${t('name')}
                <input
                    name="name"
                    required
                    maxlength="255"
                    list="declared"
                    autocomplete="off"
                    spellcheck="false"
                    placeholder="shop.discount-percent"
                    ${ref(focusNew)}
                />
            </label>
            <datalist id="declared">${[...unset, ...levels].map((name) => html`<option value=${name}></option>`)}</datalist>
            <p class="muted">${choice.ownPrefix ? visible(t('ownNameHint', { application: choice.name })) : t('nameHint')}</p>
            ${
                levels.length
                    ? html`<p class="muted">${t('levelsHint')}</p>
                          <ul class="names">
                              ${levels.slice(0, LEVELS_MAX).map(
                                  (name) =>
                                      html`<li>
                                          <a translate="no" href=${addressOf(choice.ownPrefix + name)}>${name}</a>
                                      </li>`,
                              )}
                          </ul>`
                    : nothing
            }
            <footer>
                <button type="button" @click=${() => this.#create(false)}>${t('cancel')}</button>
                <button class="primary">${t('next')}</button>
            </footer>
        </form>`;
    }
}

/** @param {Element | undefined} element that was added to the page just now */
function focusNew(element) {
    queueMicrotask(() => element instanceof HTMLElement && element.focus());
}

/**
 * @param {import('../model/properties.js').Property} property that is stored, but not used
 * @param {boolean} isShared whether the store has several applications
 */
function otherProfile(property, isShared) {
    return `${profiled(property.name)[0].slice(0, -1) || t(isShared ? 'shared' : 'allProfiles')}: ${asText(property)}`;
}

/** @param {{ value?: string | null, masked?: boolean }} property */
function asText({ value, masked }) {
    return masked ? t('hidden') : withSigns((value ?? '').slice(0, TEXT_MAX));
}

/**
 * @param {import('../model/properties.js').Shown} shown
 * @param {string[]} words in lower case
 */
function has({ name, other, all }, words) {
    const parts = all.flatMap((it) => [it.name, it.value, it.modifiedBy]);
    const text = [name, other?.value, ...parts].join('\n').toLowerCase();
    return words.every((word) => text.includes(word));
}
