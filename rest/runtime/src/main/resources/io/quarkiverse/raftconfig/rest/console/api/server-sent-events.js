/**
 * The server-sent events of a response (HTML standard), as far as this API uses them: three lines each, one of them data.
 *
 * @param {Response} response
 * @param {() => void} [heard] called whenever something arrives
 * @returns {AsyncGenerator<{ id: string, type: string, data: string }>}
 */
export async function* events(response, heard = () => {}) {
    const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
    const decoder = new TextDecoder();
    /** @type {string[]} */
    let parts = [];
    for (;;) {
        const { value, done } = await reader.read();
        heard();
        if (done) {
            return;
        }
        let rest = decoder.decode(value, { stream: true });
        // The two line breaks may arrive in two parts.
        if (parts.at(-1)?.endsWith('\n') && rest.startsWith('\n')) {
            rest = parts.pop() + rest;
        }
        for (let end = rest.indexOf('\n\n'); end >= 0; end = rest.indexOf('\n\n')) {
            yield event(parts.join('') + rest.slice(0, end));
            parts = [];
            rest = rest.slice(end + 2);
        }
        if (rest) {
            parts.push(rest);
        }
    }
}

/** @param {string} text */
function event(text) {
    const fields = text.split('\n').map((line) => {
        const colon = line.indexOf(':');
        return [line.slice(0, colon), line.slice(colon + 1).trimStart()];
    });
    const { id = '', event: type = 'message', data = '' } = Object.fromEntries(fields);
    return { id, type, data };
}
