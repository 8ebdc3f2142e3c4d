/**
 * The addresses of the console. They begin with the frame, which says whose properties the page shows and changes:
 *
 *     #/applications/orders/history    one application
 *     #/shared/history                 the shared values
 *     #/history                        all applications, or the only one
 */

/** A frame is one of these two, or the name of an application. */
export const ALL = '';
export const SHARED = '%';

/** @returns {{ frame: string, route: string[] }} of the present address; the route begins with the page */
export function place() {
    const parts = location.hash.replace(/^#\/?/, '').split('/').map(decoded);
    if (parts[0] === 'applications' && parts[1]) {
        return { frame: parts[1], route: parts.slice(2) };
    }
    return parts[0] === 'shared' ? { frame: SHARED, route: parts.slice(1) } : { frame: ALL, route: parts };
}

/**
 * @param {string[]} route
 * @param {string} [frame] by default the present one
 */
export function address(route, frame = place().frame) {
    const start = frame === ALL ? [] : frame === SHARED ? ['shared'] : ['applications', frame];
    return `#/${[...start, ...route].map(encodeURIComponent).join('/')}`;
}

/**
 * The address of the page of a property.
 *
 * @param {string} name empty for the list
 * @param {string} [frame] by default the present one
 */
export function addressOf(name, frame) {
    return address(name ? ['properties', name] : ['properties'], frame);
}

/**
 * Goes to another address, and replaces the current entry in the browser's history.
 *
 * @param {string[]} route
 * @param {string} frame
 */
export function redirect(route, frame) {
    location.replace(new URL(address(route, frame), location.href));
}

/** @param {string} text which a user may have typed into the address */
function decoded(text) {
    try {
        return decodeURIComponent(text);
    } catch {
        return text;
    }
}
