import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rows } from 'console/properties/tree.js';

const tree = (names, isOpen = () => true) =>
    rows(
        names.map((name) => ({ name })),
        isOpen,
    );
const labels = (names) => tree(names).map(({ label }) => label);

test('groups with only one group in them are one line', () => {
    assert.deepEqual(
        tree(['a.b.c', 'a.b.d']).map(({ label, level }) => [label, level]),
        [
            ['a.b', 1],
            ['c', 2],
            ['d', 2],
        ],
    );
});

test('a closed group shows only how many properties it has', () => {
    assert.deepEqual(
        tree(['a.b', 'a.c'], () => false),
        [{ key: 'a.', label: 'a', level: 1, count: 2, open: false }],
    );
});

test('dots in quotes or brackets begin no group', () => {
    assert.deepEqual(labels(['kafka."a.b"', 'kafka.more[registry.url]', 'kafka.more[registry.user]']), [
        'kafka',
        '"a.b"',
        'more[registry.url]',
        'more[registry.user]',
    ]);
});

test('settings of Quarkus and of REST clients come last', () => {
    assert.deepEqual(labels(['com.acme.Bank/mp-rest/url', 'quarkus.log.level', 'shop.banner']), [
        'shop',
        'banner',
        'com.acme.Bank/mp-rest',
        'url',
        'quarkus.log',
        'level',
    ]);
});
