import { html, nothing } from '../lit/lit-html.js';
import { t } from '../language/texts.js';
import { visible } from '../widgets/hidden-characters.js';

/**
 * Opens the dialog; nothing if the user may not restart the application, or is told not to.
 *
 * @param {import('../app.js').App} app
 * @param {string} application
 */
export function restartButton(app, application) {
    const { applications, restart, session } = app;
    return mayRestart(app, application) && !applications.failsToStart(application)
        ? html`<button class="small" ?disabled=${!session.canWrite} @click=${() => restart.open(application)}>
              ${visible(t('restart.button', { application }))}
          </button>`
        : nothing;
}

/**
 * Whoever may write all its properties, but only an administrator for the members of a shared store. A follower lists no
 * applications, and can't restart any.
 *
 * @param {import('../app.js').App} app
 * @param {string} name of an application
 */
function mayRestart({ applications, choice, session }, name) {
    const builds = applications.find(name)?.builds;
    if (!builds) {
        return false;
    } else if (name === choice.here && session.environment?.application.profiles.includes(name)) {
        return session.caller.admin;
    }
    const hasOwnProperties = builds.every(({ profiles }) => profiles.includes(name));
    return session.may('write', hasOwnProperties ? `%${name}.` : '');
}
