/** The markup of a template of Lit, with its texts. Listeners and directives are left out. */
export function textOf(part) {
    if (Array.isArray(part)) {
        return part.map(textOf).join('');
    } else if (part?.strings) {
        return part.strings.map((markup, at) => markup + textOf(part.values[at])).join('');
    }
    return typeof part === 'string' ? part : '';
}
