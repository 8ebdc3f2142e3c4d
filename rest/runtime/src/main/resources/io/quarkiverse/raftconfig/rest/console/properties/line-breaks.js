/**
 * Fields only have line feeds. This finds what the user has changed in one, and leaves everything else as it was.
 *
 * @param {string} before the text with its own line breaks
 * @param {string} field what the field has now
 */
export function edited(before, field) {
    const characters = before.match(/\r\n|[^]/g) ?? [];
    const shown = characters.map((it) => (it.startsWith('\r') ? '\n' : it));
    const max = Math.min(shown.length, field.length);
    let start = 0;
    while (start < max && shown[start] === field[start]) {
        start++;
    }
    let end = 0;
    while (end < max - start && shown[shown.length - 1 - end] === field[field.length - 1 - end]) {
        end++;
    }
    const typed = field.slice(start, field.length - end).replaceAll('\n', before.includes('\r\n') ? '\r\n' : '\n');
    return characters.slice(0, start).join('') + typed + characters.slice(characters.length - end).join('');
}

/**
 * The text as a field shows it.
 *
 * @param {string} text
 */
export function asField(text) {
    return text.replace(/\r\n?/g, '\n');
}
