import { watch } from '../api/watch.js';
import { isOpen } from '../model/names.js';
import { Part } from '../part.js';

const PAGE = 1_000;

/**
 * Keeps the properties of this page current.
 *
 * Without HTTP/2, a browser has six connections to a server, for all tabs together, and a watch needs one of them. So only the
 * tab that holds a lock watches, and it passes each event on:
 *
 *     node -- watch --> tab with the lock -- BroadcastChannel --> other tabs
 *
 * Browsers have locks only for https and localhost, and a watch has only one prefix. Otherwise each page reads the properties
 * again when the status shows that they have changed.
 */
export class LiveProperties extends Part {
    connected = false;
    /** @type {import('../api/watch.js').Place | null} the last revision that this page has received */
    #place = null;
    /** @type {string[]} prefixes that this page reads itself; none if it has a watch */
    #polled = [];
    /** Asks the tab with the lock for a snapshot. */
    #ask = () => {};

    /** Begins with a snapshot, because another user may see other properties. */
    forget() {
        this.#place = null;
    }

    /**
     * @param {import('./session.js').Caller} caller
     * @param {AbortSignal} signal
     * @returns {Promise<void>} fails if the caller has to log in, or has no right
     */
    async follow({ name: user, readable, sharedProfiles }, signal) {
        // For a team, the server leaves out the other applications.
        const prefixes = sharedProfiles ? [''] : readable;
        this.connected = false;
        this.#polled = navigator.locks && prefixes.length === 1 && !isOpen(prefixes[0]) ? [] : prefixes;
        if (this.#polled.length) {
            return;
        }
        const [prefix] = prefixes;
        const name = ['raft-config', new URL('..', import.meta.url).pathname, prefix, user].join(' ');
        const channel = new BroadcastChannel(name);
        signal.addEventListener('abort', () => channel.close());
        const self = Math.random();
        let isWatching = false;
        channel.onmessage = ({ data }) => {
            if (data.type !== 'ask') {
                this.#take(data, self);
            } else if (isWatching && this.#place) {
                const { stored } = this.app.properties;
                channel.postMessage({ type: 'snapshot', to: data.self, place: this.#place, properties: stored });
                channel.postMessage({ type: 'state', connected: this.connected });
            }
        };
        this.#ask = () => channel.postMessage({ type: 'ask', self });
        this.#ask();
        await navigator.locks.request(name, { signal }, async () => {
            isWatching = true;
            for await (const event of watch(this.app.api, prefix, this.#place, signal)) {
                this.#take(event, self);
                channel.postMessage(event);
            }
        });
    }

    /**
     * @param {any} event of a watch, perhaps in another tab
     * @param {number} self
     */
    #take(event, self) {
        if (event.type === 'state') {
            if (event.connected && !this.connected) {
                this.app.deployed.outdate();
            }
            this.connected = event.connected;
            this.app.update();
        } else if (event.type === 'snapshot') {
            if ((event.to ?? self) === self) {
                this.#place = event.place;
                this.app.replace({ ...event.place, properties: event.properties });
            }
        } else if (this.#place && !continues(this.#place, event.after)) {
            this.#place = null;
            this.#ask();
        } else if (this.#place && event.place.revision > this.#place.revision) {
            this.#place = event.place;
            if (event.made) {
                this.app.apply(event.made);
            }
        }
    }

    /**
     * Reads the properties again if they have changed, and this page has no watch.
     *
     * @param {any} status null if no node answers
     * @param {AbortSignal} signal
     */
    async poll(status, signal) {
        if (this.#polled.length === 0) {
            return;
        }
        const isNew = status && !(this.#place && continues(this.#place, status));
        const properties = isNew ? await this.#readAll(status.revision) : [];
        if (signal.aborted) {
            return;
        }
        this.connected = status !== null;
        if (isNew) {
            const { revision, clusterId } = status;
            this.#place = { revision, clusterId };
            this.app.replace({ revision, clusterId, properties });
        }
    }

    /** @param {number} minRevision */
    async #readAll(minRevision) {
        /** @type {import('../model/properties.js').Property[]} */
        const all = [];
        // A right for `fees` is for `fees`, `fees.` and `fees[`. Only the last two are prefixes of lists.
        for (const name of this.#polled.filter(isOpen)) {
            all.push((await this.app.api.find(`properties/${encodeURIComponent(name)}`)) ?? []);
        }
        for (const prefix of this.#polled.flatMap((it) => (isOpen(it) ? [`${it}.`, `${it}[`] : it))) {
            let page;
            do {
                const query = { prefix, limit: PAGE, consistency: 'local', minRevision, after: page?.next };
                page = await this.app.api.get('properties', { query });
                all.push(...page.properties);
            } while (page.next);
        }
        return all.flat();
    }
}

/**
 * Whether a page that is at a place has everything up to another one.
 *
 * @param {import('../api/watch.js').Place} place
 * @param {import('../api/watch.js').Place} other
 */
function continues(place, other) {
    return place.clusterId === other.clusterId && place.revision >= other.revision;
}
