const SCRIPTS = new URL(
    '../../../../../../rest/runtime/src/main/resources/io/quarkiverse/raftconfig/rest/console/',
    import.meta.url,
);

/**
 * A hook of Node.js: `console/model/names.js` is that script of the console, and it is a module, as it is for a browser. Lit is
 * not among the scripts, so it comes from its package.
 */
export function resolve(specifier, context, next) {
    const [, ofLit] = specifier.split(/^\.+\/lit\//);
    if (ofLit) {
        return next(`lit-html/${ofLit}`.replace('/lit-html.js', ''), { ...context, parentURL: import.meta.url });
    }
    const found = next(specifier.replace(/^console\//, SCRIPTS.href), context);
    return found.url.startsWith(SCRIPTS.href) ? { ...found, format: 'module' } : found;
}
