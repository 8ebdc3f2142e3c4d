/** How far the clock of the server is ahead of the one of this machine. Times in the history are those of servers. */
let aheadMillis = 0;

/** @param {Response} response */
export function setBy(response) {
    const date = response.headers.get('Date');
    if (date) {
        aheadMillis = Date.parse(date) - Date.now();
    }
}

/** In milliseconds since 1970. */
export function now() {
    return Date.now() + aheadMillis;
}
