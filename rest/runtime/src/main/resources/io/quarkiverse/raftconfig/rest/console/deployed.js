import { groupsAround, profiled } from './names.js';
import { Part } from './part.js';
import { STORE } from './properties-model.js';

/** How many properties are in a response. */
const PAGE = 1_000;

/** Reads which values the application uses for the properties that it declares, if nobody has stored others. */
export class Deployed extends Part {
    /** The declarations for which they were read. They are replaced whenever the page is shown. */
    #read = new Map();
    /** The revision for which those of another application were read. */
    #revision = 0;

    /** Other values may have been deployed, because the connection to the node was lost. */
    outdate() {
        this.#read = new Map();
    }

    async refresh() {
        const { choice, properties, route, session } = this.app;
        const { status, caller } = session;
        const names = properties.declared;
        // Another application only says what overrides stored properties. It is asked only while the page shows that.
        const isCurrent = this.#read === names && (!choice.other || this.#revision === properties.revision);
        if (!status || !properties.loaded || isCurrent || (choice.other && (route[0] !== 'properties' || choice.problem))) {
            return;
        }
        this.#read = names;
        this.#revision = properties.revision;
        // The responses have all stored properties below a prefix, so a large store is read in parts.
        const isSmall = properties.all.length < PAGE;
        const prefixes = caller.read.flatMap((prefix) => {
            const below = [...names.keys()].filter((name) => name.startsWith(prefix));
            return prefix || isSmall ? below.slice(0, 1).map(() => prefix) : below.map((name) => groupsAround(name)[0] ?? name);
        });
        try {
            const lists = await Promise.all(
                choice.other
                    ? [this.#list(`applications/${encodeURIComponent(choice.name)}`, '', choice.build?.id)]
                    : [...new Set(prefixes)].map((prefix) => this.#list(`nodes/${encodeURIComponent(status.nodeId)}`, prefix)),
            );
            if (this.#read === names && properties.declared === names) {
                properties.deploy(lists.flat());
                this.app.update();
            }
        } catch {
            this.#read = new Map(); // It is tried again soon.
        }
    }

    /**
     * @param {string} path of a node or an application
     * @param {string} prefix
     * @param {string} [build] of an application
     */
    async #list(path, prefix, build) {
        const all = [];
        let after;
        do {
            const query = { prefix, limit: PAGE, after, build };
            const page = await this.app.api.get(`${path}/effective`, { query });
            // Nodes with an earlier version have neither.
            const others = [...(page.notStored ?? []), ...page.properties.map(instead)];
            all.push(
                ...others.map((it) => ({ ...it, overrides: build !== undefined || it.ordinal > (page.ordinal ?? Infinity) })),
            );
            after = page.next;
        } while (after);
        return all;
    }
}

/**
 * What the application uses, or would use, in place of a stored property.
 *
 * @param {any} property
 */
function instead({ name, deployed, shadowedBy }) {
    const other = shadowedBy && shadowedBy.source !== STORE ? { masked: !('value' in shadowedBy), ...shadowedBy } : deployed;
    return { ...other, name: profiled(name)[1] };
}
