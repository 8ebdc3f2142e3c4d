import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { profiled } from '../model/names.js';
import { addressOf, SHARED } from '../navigation/address.js';
import { visible } from '../widgets/hidden-characters.js';

/**
 * A shared value can't be changed in the frame of an application. This says where it can.
 *
 * @param {import('../app.js').App} app
 * @param {string} name of a property, or of an element
 */
export function sharedNote({ choice, frame, session }, name) {
    if (frame.covers(name)) {
        return nothing;
    }
    const own = choice.ownPrefix + profiled(name)[1];
    return html`<div class="note">
        <p>${t('isSharedValue')}</p>
        <p class="actions">
            ${
                frame.mayWrite(own)
                    ? html`<a href=${addressOf(own)}>${visible(t('changeOwn', { application: choice.name }))}</a>`
                    : nothing
            }
            ${session.may('write', name) ? html`<a href=${addressOf(name, SHARED)}>${t('changeShared')}</a>` : nothing}
        </p>
    </div>`;
}
