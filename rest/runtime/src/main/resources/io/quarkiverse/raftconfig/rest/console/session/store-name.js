import { t } from '../language/texts.js';

/** @typedef {import('./environment.js').Environment} Environment */

/**
 * The name of the store, or else its profiles. The name of its application is only the profile of its own properties.
 *
 * @param {Environment} environment
 */
export function nameOfStore({ application: { name, profiles }, storeName }) {
    return storeName ?? profiles.filter((it) => it !== name).join(', ');
}

/**
 * @param {Environment} environment
 * @param {string} [name] of the application in the frame
 */
export function tabTitle(environment, name = environment.application.name) {
    return `${nameOfStore(environment)} · ${name} – ${t('title')}`;
}
