/** The levels of categories and handlers. They can always be changed, though the schema does not have them. */
const NAME = /^quarkus\.log\.(category\.("[^"]+"|[^".]+)\.|(console|file|syslog|socket)\.)?level$/;
export const ROOT_LEVEL = 'quarkus.log.level';
const LEVELS = ['OFF', 'FATAL', 'ERROR', 'WARN', 'INFO', 'DEBUG', 'TRACE', 'ALL'];
const TYPE = {
    type: 'java.util.logging.Level',
    allowed: LEVELS.join(', '),
    valueType: { kind: 'enum', values: LEVELS.join(', ') },
    values: LEVELS,
    constraints: [],
};

/**
 * @param {string} name without a profile
 * @returns {import('./properties.js').Declaration[]} how a log level is declared; empty for another name
 */
export function declaredLevel(name) {
    return NAME.test(name) ? [{ ...TYPE, name, optional: true, effect: 'live', declaredBy: 'Quarkus', secret: false }] : [];
}

/**
 * The log levels that a user may want to change: of everything, and of the packages of the application.
 *
 * @param {import('./properties.js').Declaration[]} declarations
 */
export function levelNames(declarations) {
    const packages = declarations
        .filter(({ name }) => !name.startsWith('quarkus.'))
        .map(({ declaredBy }) => declaredBy.replace(/#.*/, '').replace(/\.?[^.]*$/, ''))
        .filter(Boolean);
    return [ROOT_LEVEL, ...[...new Set(packages)].sort().map((it) => `quarkus.log.category."${it}".level`)];
}
