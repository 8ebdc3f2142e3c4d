import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ReasonCode } from 'console/api/reason-codes.js';
import { COMPOSED, OPTIONS, SENTENCES } from 'console/language/reasons.js';
import { texts } from 'console/language/texts.js';

const API = readFileSync(
    '../../../rest/deployment/src/main/resources/io/quarkiverse/raftconfig/rest/deployment/openapi.yaml',
    'utf8',
);

/** The text of a schema in the description of the HTTP API. */
const schema = (name) => new RegExp(`^ {4}${name}:\\n(?:(?: {5}.*)?\\n)+`, 'm').exec(API)[0];
const enumOf = (name) => /enum: \[([^\]]+)\]/.exec(schema(name))[1].split(/,\s+/);
const namesAfter = (prefix) =>
    Object.keys(texts.en)
        .filter((name) => name.startsWith(prefix))
        .map((name) => name.slice(prefix.length));

test('the server has each code that the console uses', () => {
    const known = enumOf('RaftConfigReasonCode');
    const used = [
        Object.values(ReasonCode),
        Object.keys(COMPOSED),
        Object.keys(OPTIONS),
        SENTENCES,
        namesAfter('reason.'),
        namesAfter('wayOut.'),
    ].flat();
    assert.deepEqual(
        used.filter((code) => !known.includes(code)),
        [],
    );
});

test('the server sends each argument that a text of the console needs', () => {
    const rows = schema('RaftConfigReasonCode')
        .split('\n')
        .map((line) => line.split('|').map((cell) => cell.trim()));
    for (const code of namesAfter('reason.')) {
        const [, , sent] = rows.find((cells) => cells[1] === `\`${code}\``);
        for (const [, argument] of texts.en[`reason.${code}`].matchAll(/\{(\w+)\}/g)) {
            assert.ok(sent.split(', ').includes(`\`${argument}\``), `${code} has no argument ${argument}`);
        }
    }
});

test('the console has a text for each kind of type', () => {
    assert.deepEqual(namesAfter('type.').sort(), enumOf('RaftConfigValueType').sort());
});

test('each option that a way out names is on the page', () => {
    assert.deepEqual(
        Object.values(OPTIONS).filter((name) => !texts.en[name]),
        [],
    );
});
