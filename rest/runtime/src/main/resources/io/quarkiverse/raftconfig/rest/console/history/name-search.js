/** What the search field of the history asks for: the names below a prefix that have a part after it. */
export class NameSearch {
    /**
     * @param {string} typed
     * @param {string} ownPrefix such as `%orders.`, which the user need not type; empty for none
     * @param {string[]} lists the prefixes below which the user can list names. The first one is the default
     */
    constructor(typed, ownPrefix, lists) {
        const whole = typed.startsWith(ownPrefix) ? typed : ownPrefix + typed;
        const [named] = lists.filter((prefix) => whole.startsWith(prefix)).sort((a, b) => b.length - a.length);
        this.prefix = named ?? lists[0] ?? '';
        this.part = named === undefined ? typed : whole.slice(named.length);
    }

    /** @param {NameSearch} other */
    equals({ prefix, part }) {
        return prefix === this.prefix && part === this.part;
    }

    /**
     * As the parameters `prefix` and `contains` of the HTTP API decide it.
     *
     * @param {string} name
     */
    finds(name) {
        return name.startsWith(this.prefix) && this.#indexIn(name) >= 0;
    }

    /**
     * A rollback can only be limited by a prefix. This one ends with the part, so the search finds every name below it.
     *
     * @param {string[]} names of a revision
     * @returns {string | undefined} such as `shop.discount` for `discount` in `shop.discount-percent`; undefined if none is found
     */
    rollbackPrefix(names) {
        const prefixes = names
            .filter((name) => this.finds(name))
            .map((name) => name.slice(0, this.prefix.length + this.#indexIn(name) + this.part.length));
        return prefixes.sort((a, b) => a.length - b.length).at(0);
    }

    /** @param {string} name */
    #indexIn(name) {
        return name.slice(this.prefix.length).toLowerCase().indexOf(this.part.toLowerCase());
    }
}
