import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { deciding, winner } from '../model/applications.js';
import { profiled } from '../model/names.js';
import { Part } from '../part.js';
import { changeList } from '../widgets/change-list.js';
import { visible } from '../widgets/hidden-characters.js';
import { author, links, reason } from '../widgets/labels.js';
import { time } from '../widgets/times.js';

/**
 * @typedef {import('../model/applications.js').Build} Build
 * @typedef {import('../model/applications.js').Failure & { application: string, build: Build }} Failed
 */

/** A page looks for the causes of up to this many failures. The others have links to their properties. */
const CAUSES_MAX = 5;
/** How many writes of a property are searched for one that has changed its value. */
const WRITES_MAX = 10;
const PACKAGE = /^([a-z]\w*\.)+(?=[A-Z][\w$]*$)/;

/** Shows the beans that have rejected a value, and the change that led to it. */
export class BeanFailures extends Part {
    /** @type {Map<string, { revision: number, change?: any }>} by a list of names, their newest change up to a revision */
    #newest = new Map();

    /** @returns {Failed[]} */
    get all() {
        return this.app.frame.builds.flatMap(({ application, build }) =>
            build.failed.map((failure) => ({ ...failure, application, build })),
        );
    }

    /**
     * Those that a change of a property could repair.
     *
     * @param {string} name
     */
    of(name) {
        const [, plain] = profiled(name);
        return this.all
            .filter(({ names, build }) => names?.includes(plain) && deciding(build, plain, this.app.properties).includes(name))
            .map((failed) => ({ ...failed, names: [plain] }));
    }

    /**
     * The history is needed, because the cause may be a removal.
     *
     * @param {string[]} names
     */
    #newestChange(names) {
        const { api, properties } = this.app;
        const key = names.join('\n');
        const known = this.#newest.get(key);
        if (known?.revision !== properties.revision) {
            const entry = { ...known, revision: properties.revision };
            this.#newest.set(key, entry);
            const query = { limit: WRITES_MAX, consistency: 'local', minRevision: entry.revision };
            const read = async (/** @type {string} */ name) => {
                const page = await api.find(`properties/${encodeURIComponent(name)}/history`, { query });
                return page?.revisions.map((/** @type {any} */ made) => ({ ...made, name })) ?? [];
            };
            Promise.all(names.map(read))
                .then((writes) => {
                    const changes = writes.flat().filter(({ masked, old, value }) => masked || old !== value);
                    [entry.change] = changes.sort((a, b) => b.revision - a.revision);
                    this.app.update();
                })
                // The next update of the page tries again.
                .catch(() => (entry.revision = -1));
        }
        return known?.change;
    }

    /**
     * @param {Failed} failed
     * @param {string} plain one of its names
     */
    #cause({ application, build }, plain) {
        const { applications, frame, properties, rollbacks, session } = this.app;
        const names = deciding(build, plain, properties);
        const change = names.every((name) => session.may('read', name)) ? this.#newestChange(names) : undefined;
        // A very recent change may be the repair, which the instances have not reported yet.
        if (!change || !applications.isReported(change)) {
            return html`<p>${links([winner(build, plain, properties)], application)}</p>`;
        }
        const undo = () => rollbacks.undo(change.revision);
        return html`<p class="cause">${t('lastChange')} <b>${author(change)}</b> ${time(change.at)}${reason(change.comment)}</p>
            ${changeList([change])}
            ${
                frame.mayWrite(change.name)
                    ? html`<button class="small" ?disabled=${!session.canWrite} @click=${undo}>${t('undoThis')}</button>`
                    : nothing
            }`;
    }

    /** @param {Failed[]} failures */
    render(failures) {
        return failures.map((failed, index) => {
            const { application, build, instances, names = [] } = failed;
            const hasBuilds = this.app.applications.find(application)?.builds.length !== 1;
            const place = failed.place.replace(PACKAGE, '');
            return html`<section class="failure">
                <p title=${failed.place}>
                    <b translate="no"
                        >${visible(hasBuilds ? `${application} (${t('buildIs', { id: build.id })})` : application)}</b
                    >: ${visible(t('hasFailed', { place, count: instances, n: build.instances }))}
                </p>
                <p class="muted"><code translate="no">${visible(failed.reason)}</code></p>
                ${
                    index < CAUSES_MAX
                        ? names.map((name) => this.#cause(failed, name))
                        : links(
                              names.map((name) => winner(build, name, this.app.properties)),
                              application,
                          )
                }
            </section>`;
        });
    }
}
