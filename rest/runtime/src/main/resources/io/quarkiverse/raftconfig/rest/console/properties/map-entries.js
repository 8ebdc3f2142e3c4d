import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { addressOf } from '../navigation/address.js';
import { visible } from '../widgets/hidden-characters.js';
import { value } from '../widgets/labels.js';

const ENTRIES_MAX = 20;

/**
 * What the application uses for a map that has no value under its own name.
 *
 * @param {import('../app.js').App} app
 * @param {string} map its name, without a profile
 * @param {import('../model/properties.js').Shown[]} entries
 */
export function entryList({ choice }, map, entries) {
    return html`${t('entries', { n: entries.length })}
        <span class="entries">
            ${entries.slice(0, ENTRIES_MAX).map((entry) => {
                const used = entry.other ?? entry.stored;
                return html`<span>
                    <a translate="no" href=${addressOf(choice.edited(entry))}>${visible(entry.name.slice(map.length + 1))}</a>
                    ${value(used.value ?? null, used.masked)}
                </span>`;
            })}
            ${entries.length > ENTRIES_MAX ? t('more', { n: entries.length - ENTRIES_MAX }) : nothing}
        </span>`;
}
