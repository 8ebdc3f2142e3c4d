import { html, nothing } from '../lit/lit-html.js';
import { repeat } from '../lit/directives/repeat.js';
import { t } from '../language/texts.js';
import { evaluatesFlags, flagName, isFlag, savedText } from '../model/flags.js';
import { profiled } from '../model/names.js';
import { STORE } from '../model/properties.js';
import { addressOf } from '../navigation/address.js';
import { Part } from '../part.js';
import { afterPause } from '../widgets/forms.js';
import { visible } from '../widgets/hidden-characters.js';
import { problem, value } from '../widgets/labels.js';
import { time } from '../widgets/times.js';
import { flagControls } from './flag-controls.js';
import { sourceName } from './member-uses.js';

const CHECK_MILLIS = 250;

/** The feature flags with their switches. As on the page of a property, a switch makes a draft, which the user then saves. */
export class FlagsPage extends Part {
    /** Checks all drafts of this page, because the user may switch several flags before the pause ends. */
    #check = afterPause(() => this.app.drafts.check(this.#names), CHECK_MILLIS);

    /** Asked for each rendering of the header, so it does not sort all properties. */
    get isUseful() {
        const { properties } = this.app;
        const isListed = (/** @type {string} */ name) => isFlag(properties, name) && !properties.isHidden(name);
        return (
            evaluatesFlags(properties) ||
            properties.stored.some(({ name }) => isListed(name)) ||
            [...properties.deployed.keys()].some(isListed)
        );
    }

    enter() {
        this.refresh().catch(() => {}); // They are read again soon.
    }

    refresh() {
        return this.app.plans.refresh();
    }

    /** The properties that the switches change. For one application, there is one for each flag. */
    get #names() {
        const { choice, drafts, frame, properties } = this.app;
        const known = properties.all.flatMap((shown) =>
            choice.showsAll ? shown.all.map(({ name }) => name) : [choice.edited(shown)],
        );
        const isNew = (/** @type {string} */ name) =>
            frame.covers(name) && (choice.showsAll ? !known.includes(name) : !properties.has(profiled(name)[1]));
        return [...known, ...[...drafts.all.keys()].filter(isNew)].filter((name) =>
            isFlag(properties, name, drafts.all.get(name)?.value),
        );
    }

    render() {
        if (!this.app.properties.loaded) {
            return html`<p class="notice muted">${t('loading')}</p>`;
        }
        const names = this.#names;
        return html`<section class="page">
            <h2>${t('page.flags')}</h2>
            <p class="muted">${t(names.length ? 'flags.hint' : 'flags.none')}</p>
            ${
                names.length
                    ? html`<ul class="flags">
                          ${repeat(
                              names,
                              (name) => name,
                              (name) => this.#row(name),
                          )}
                      </ul>`
                    : nothing
            }
            ${this.#newFlag()}
        </section>`;
    }

    /** A new flag is a draft that is switched off, so that it reaches nobody by accident. */
    #newFlag() {
        const { choice, drafts, frame, properties } = this.app;
        const submit = (/** @type {SubmitEvent} */ event) => {
            event.preventDefault();
            const form = /** @type {HTMLFormElement} */ (event.target);
            const plain = flagName(String(new FormData(form).get('key')));
            const name = choice.ownPrefix + plain;
            if (drafts.all.has(name) || properties.get(name).revision > 0 || properties.without(name)) {
                this.app.say(t('flags.exists', { name: plain }));
            } else {
                this.#edit(name, 'false');
                form.reset();
            }
        };
        return frame.mayWrite(choice.ownPrefix + flagName(''))
            ? html`<form class="actions" @submit=${submit}>
                  <input
                      name="key"
                      required
                      pattern=".*\\S.*"
                      autocomplete="off"
                      spellcheck="false"
                      aria-label=${t('flags.key')}
                      placeholder=${t('flags.key')}
                  />
                  <button>${t('flags.new')}</button>
              </form>`
            : nothing;
    }

    /**
     * Each flag has a form of its own, so that the radio buttons for its variants are one group.
     *
     * @param {string} name
     */
    #row(name) {
        const { choice, drafts, frame, properties } = this.app;
        const draft = drafts.all.get(name);
        const saved = savedText(properties, name);
        const controls = flagControls(this.app, name, (text) => this.#edit(name, text));
        const label = choice.showsAll ? name : profiled(name)[1];
        const mark = (/** @type {string} */ text) => html`<span class="changed">${t(text)}</span>`;
        return html`<li>
            <div>
                <a translate="no" href=${addressOf(name)}>${visible(label)}</a>
                ${draft ? mark('notSaved') : nothing} ${properties.proposed.has(name) ? mark('proposed') : nothing}
                ${properties.planned.has(name) ? mark('filter.planned') : nothing}
                <p class="muted">${this.#origin(name)}</p>
                ${problem(draft?.problem)} ${draft?.note && !saved ? html`<p class="note">${visible(draft.note)}</p>` : nothing}
            </div>
            <form>
                <fieldset aria-label=${label} ?disabled=${!frame.mayWrite(name)}>
                    ${controls === nothing ? value(saved) : controls}
                </fieldset>
            </form>
        </li>`;
    }

    /**
     * @param {string} name
     * @param {string} text
     */
    #edit(name, text) {
        const { drafts, properties } = this.app;
        // A switch that is back where it was must not store a copy of a shared or deployed value.
        if (text === savedText(properties, name)) {
            drafts.drop([name]);
        } else {
            drafts.set(name, text);
            this.#check(name);
        }
    }

    /**
     * Where the value of a flag comes from.
     *
     * @param {string} name
     */
    #origin(name) {
        const { choice, properties } = this.app;
        const { revision, modifiedBy: by, modifiedAt } = properties.get(name);
        const override = choice.showsAll ? undefined : properties.deployed.get(profiled(name)[1]);
        if (override?.overrides) {
            return html`<span class="bad">${t('flags.overridden', { source: sourceName(override.source ?? '') })}</span>`;
        } else if (revision > 0) {
            return html`${by ? t('changedBy', { by }) : t('changed')} ${time(modifiedAt)}`;
        }
        const source = properties.without(name)?.source;
        return !source ? nothing : source === STORE ? t('storedForAll') : t('from', { source: sourceName(source) });
    }
}
