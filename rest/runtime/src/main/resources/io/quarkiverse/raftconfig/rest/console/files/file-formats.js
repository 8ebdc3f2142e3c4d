import { t } from '../language/texts.js';

/** What a name says, also if something was appended to it: `application.yaml.txt`, `shop.properties.bak`. */
const NAME = /\.(properties|ya?ml|json)(?![a-z0-9])/gi;
/** So much of a file shows what is in it. */
const BEGINNING_BYTES = 65_536;

/**
 * @param {File} file
 * @returns {Promise<string | undefined>} `properties`, `yaml`, `json` or `env`; undefined if it is none of them
 */
export async function formatOf(file) {
    const named = [...file.name.matchAll(NAME)].at(-1)?.[1].toLowerCase();
    if (named) {
        return named === 'yml' ? 'yaml' : named;
    } else if (/^\.env\.|\.env$/i.test(file.name)) {
        return 'env';
    }
    const bytes = new Uint8Array(await file.slice(0, BEGINNING_BYTES).arrayBuffer());
    // In UTF-16, every other byte of a plain text is 0.
    const text = new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8').decode(bytes);
    if (text.includes('\0')) {
        return undefined;
    }
    const lines = text.split(/\r\n?|\n/).filter((line) => /^\s*[^\s#!]/.test(line) && line.trim() !== '---');
    const first = lines[0] ?? '';
    if (/^\s*\{/.test(first)) {
        return 'json';
    } else if (/^export\s+\w+=/.test(first)) {
        return 'env';
    } else if (/^[^\s=:]+\s*=/.test(first)) {
        return 'properties';
    }
    return /^("[^"]*"|[^\s=:][^=:]*):(\s|$)/.test(first) ? 'yaml' : undefined;
}

/**
 * What is usually wrong in a line that can't be read.
 *
 * @param {string} text of a file
 * @param {number} number of the line in which the server has noticed the problem, from 1
 * @returns {string | undefined}
 */
export function lineHint(text, number) {
    const lines = text.split(/\r\n?|\n/);
    // Some problems are only noticed in the next line.
    for (const n of [number, number - 1]) {
        const line = lines[n - 1] ?? '';
        if (/^ *\t/.test(line)) {
            return t('lineTab', { n });
        } else if (/^\s*(```|~~~)/.test(line)) {
            return t('lineFence', { n });
        } else if (/^(<<<<<<<|=======|>>>>>>>)/.test(line)) {
            return t('lineConflict', { n });
        }
    }
}
