import assert from 'node:assert/strict';
import { test } from 'node:test';
import { collectionsOf, elementsAround, groupOf, matches, newElement } from 'console/model/elements.js';

const DECLARED = ['fees.*.percent', 'fees.*.tiers[*].from', 'mirrors[*].host', 'rates.*'].map((name) => ({
    name,
    type: 'int',
}));

test('a star stands for one key, and in brackets for one index', () => {
    assert.equal(matches('fees.*.percent', 'fees."eu.west".percent'), true);
    assert.equal(matches('fees.*.percent', 'fees.eu.west.percent'), false);
    assert.equal(matches('mirrors[*].host', 'mirrors[3].host'), true);
    assert.equal(matches('mirrors[*].host', 'mirrors[first].host'), false);
});

test('a star in quotes is text', () => {
    assert.equal(matches('routes."/api/*"', 'routes."/api/*"'), true);
    assert.equal(matches('routes."/api/*"', 'routes."/api/orders"'), false);
});

test('a name belongs to each element around it, the outermost first', () => {
    assert.deepEqual(elementsAround(DECLARED, 'fees.late.tiers[0].from'), ['fees.late', 'fees.late.tiers[0]']);
    assert.deepEqual(elementsAround(DECLARED, 'rates.de'), []);
});

test('an element has its parts and the collections within it', () => {
    assert.deepEqual(groupOf(DECLARED, 'fees.late'), {
        parts: ['fees.late.percent'],
        collections: [{ name: 'fees.late.tiers', isList: true }],
    });
});

test('only the outermost collections of elements with several parts are listed', () => {
    assert.deepEqual(collectionsOf(DECLARED), [
        { name: 'fees', isList: false },
        { name: 'mirrors', isList: true },
    ]);
});

test('a new element of a list comes after the last one', () => {
    const mirrors = { name: 'mirrors', isList: true };
    assert.equal(newElement(mirrors, '', []), 'mirrors[0]');
    assert.equal(newElement(mirrors, '', ['mirrors[10].host', 'mirrors[2].host', 'other[40]']), 'mirrors[11]');
});

test('the settings of Quarkus are changed one by one, also if they have a key', () => {
    const settings = [{ name: 'quarkus.rest-client.*.connection-ttl' }, { name: 'quarkus.rest-client.*.max-chunk-size' }];
    assert.deepEqual(elementsAround(settings, 'quarkus.rest-client.connection-ttl'), []);
    assert.deepEqual(collectionsOf(settings), []);
});
