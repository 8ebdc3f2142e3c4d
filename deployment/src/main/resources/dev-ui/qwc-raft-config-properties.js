import { QwcHotReloadElement, css, html } from 'qwc-hot-reload-element';
import { JsonRpc } from 'jsonrpc';

const EFFECTS = { live: 'at once', restart: 'after a restart', unused: 'not used' };

/** Lists and changes the properties of an application without the HTTP API. It calls the class DevUiProperties. */
export class QwcRaftConfigProperties extends QwcHotReloadElement {
    static properties = {
        listing: { state: true },
        filter: { state: true },
        // The name in the open row; empty for a new property.
        editing: { state: true },
        problem: { state: true },
    };

    static styles = css`
        :host { display: block; padding: 0 1rem 1rem; }
        p, .minor { color: var(--lumo-secondary-text-color); }
        .minor, .note { font-size: var(--lumo-font-size-s); }
        .note, [role='alert'] { color: var(--lumo-error-text-color); }
        .bar, form { display: flex; flex-wrap: wrap; gap: 0.5rem; }
        table { width: 100%; margin-top: 0.5rem; border-collapse: collapse; table-layout: fixed; }
        th, td { padding: 0.5rem; border-bottom: 1px solid var(--lumo-contrast-10pct); text-align: left; vertical-align: top; overflow-wrap: anywhere; }
        tbody th { font-weight: normal; }
        .value { white-space: pre-wrap; }
        .narrow { width: 10.5rem; }
        input, textarea, button { padding: 0.3rem 0.7rem; border: 0; border-radius: 4px; font: inherit; color: inherit; background: var(--lumo-contrast-10pct); }
        input, textarea { flex: 1 1 10rem; min-width: 0; }
        button { color: var(--lumo-primary-text-color); cursor: pointer; align-self: start; }
    `;

    constructor() {
        super();
        // Without the log of the Dev UI, which would show the secrets that the user enters.
        this.service = new JsonRpc(this, false);
        this.filter = '';
    }

    connectedCallback() {
        super.connectedCallback();
        this.hotReload();
    }

    async hotReload() {
        this.listing = (await this.service.list()).result;
    }

    async edit(name) {
        this.editing = name;
        this.problem = undefined;
        await this.updateComplete;
        this.renderRoot.querySelector('form :is(input, textarea)')?.focus();
    }

    async change(name, call) {
        const outcome = await call.then((it) => it.result, (it) => ({ problem: it.error.message }));
        await this.hotReload();
        if (outcome.changed) {
            this.editing = undefined;
        }
        this.problem = outcome.problem ? { name, text: outcome.problem } : undefined;
    }

    save(event, row) {
        event.preventDefault();
        const form = new FormData(event.target);
        const name = row ? (row.storedAs ?? row.name) : form.get('name').trim();
        this.change(row?.name ?? '', this.service.put({ name, value: form.get('value') }));
    }

    render() {
        if (!this.listing) {
            return html`<p>Loading…</p>`;
        }
        const { readOnly, follow } = this.listing;
        const rows = this.listing.rows.filter((it) => it.name.toLowerCase().includes(this.filter.toLowerCase()));
        return html`
            <p>
                ${readOnly
                    ? `This application follows ${follow.join(', ') || 'a store'}, so this page only reads. Change values in the console of the store.`
                    : 'A stored value overrides application.properties, also after a restart of dev mode.'}
            </p>
            <div class="bar">
                <input type="search" aria-label="Filter" placeholder="Filter" @input=${(it) => (this.filter = it.target.value)} />
                ${readOnly ? '' : html`<button @click=${() => this.edit('')}>Add a property</button>`}
                <button @click=${() => this.hotReload()}>Refresh</button>
            </div>
            ${this.editing === '' ? html`<p></p>${this.form()}` : ''} ${this.alert('')}
            <table>
                <thead>
                    <tr>
                        <th>Name</th>
                        <th>Value</th>
                        <th class="narrow">A change applies</th>
                        ${readOnly ? '' : html`<td class="narrow"></td>`}
                    </tr>
                </thead>
                <tbody>
                    ${rows.map((row) => this.row(row, readOnly))}
                </tbody>
            </table>
            ${rows.length === 0 ? html`<p>No properties.</p>` : ''}
        `;
    }

    row(row, readOnly) {
        return html`
            <tr>
                <th scope="row">${row.name}<div class="minor">${row.allowed}</div></th>
                <td>
                    ${this.editing === row.name ? this.form(row) : this.value(row)} ${this.alert(row.name)}
                    ${row.notes.map((it) => html`<div class="note">${it}</div>`)}
                </td>
                <td>${EFFECTS[row.effect]}</td>
                ${readOnly ? '' : html`<td>${this.editing === row.name ? '' : this.actions(row)}</td>`}
            </tr>
        `;
    }

    value(row) {
        if (!row.source) {
            return html`<span class="minor">not set</span>`;
        }
        const storedAs = row.source === 'stored' && row.storedAs && row.storedAs !== row.name ? ` as ${row.storedAs}` : '';
        return html`
            ${row.hidden ? html`<i>hidden</i>` : html`<span class="value">${row.value}</span>`}
            <div class="minor">${row.source.replace(/^\w+\[source=.*\/([^/]+)\]$/, '$1')}${storedAs}</div>
        `;
    }

    actions(row) {
        const remove = () => this.change(row.name, this.service.remove({ name: row.storedAs }));
        return html`
            <button @click=${() => this.edit(row.name)}>Edit</button>
            ${row.storedAs ? html`<button @click=${remove}>Remove</button>` : ''}
        `;
    }

    /** Without a row, the form for a new property. */
    form(row) {
        const value = row?.value ?? '';
        return html`
            <form autocomplete="off" @submit=${(it) => this.save(it, row)}>
                ${row ? '' : html`<input name="name" aria-label="Name" placeholder="Name" required />`}
                ${value.includes('\n')
                    ? html`<textarea name="value" aria-label="Value" rows="4" .defaultValue=${value}></textarea>`
                    : html`<input name="value" aria-label="Value" placeholder="Value" type=${row?.hidden ? 'password' : 'text'} value=${value} />`}
                <button>Save</button>
                <button type="button" @click=${() => this.edit(undefined)}>Cancel</button>
            </form>
        `;
    }

    alert(name) {
        return this.problem?.name === name ? html`<div role="alert">${this.problem.text}</div>` : '';
    }
}

customElements.define('qwc-raft-config-properties', QwcRaftConfigProperties);
