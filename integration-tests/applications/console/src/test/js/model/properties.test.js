import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Properties, usedElements } from 'console/model/properties.js';

/** What the page of an application with the profiles `orders` and `prod` knows. */
function storing(values, seesAll = true) {
    const properties = new Properties(() => seesAll);
    const stored = Object.entries(values).map(([name, value]) => ({ name, value, revision: 1 }));
    properties.replace({ revision: 1, clusterId: 'first', properties: stored });
    properties.activate(['orders', 'prod'], ['orders', 'prod'], false);
    return properties;
}

test('the first profile with a value wins', () => {
    const properties = storing({ banner: 'all', '%prod.banner': 'prod', '%billing.banner': 'billing' });
    assert.equal(properties.shown('banner').stored.value, 'prod');
    assert.equal(properties.isUsed('banner'), false);
    assert.equal(properties.isUsed('%orders.banner'), true);
});

test('the list leaves out the properties of other applications', () => {
    const properties = storing({ '%orders.zone': 'UTC', '%billing.thanks': 'Bye' });
    assert.deepEqual(
        properties.all.map(({ name }) => name),
        ['zone'],
    );
});

test('a stored value is not used if a deployed one overrides it', () => {
    const properties = storing({ pool: '5' });
    properties.deploy([{ name: 'pool', value: '60', source: 'EnvConfigSource', overrides: true }]);
    assert.equal(properties.isUsed('pool'), false);
    assert.equal(properties.shown('pool').other.value, '60');
});

test('after a removal the next stored value applies, and then the deployed one', () => {
    const properties = storing({ '%orders.banner': 'own', banner: 'shared' });
    properties.deploy([{ name: 'banner', value: 'deployed', source: 'EnvConfigSource' }]);
    assert.equal(properties.without('%orders.banner').value, 'shared');
    assert.equal(properties.without('banner').value, 'deployed');
});

test('the value after a removal is unknown to a user who may not see all candidates', () => {
    assert.equal(storing({ '%orders.banner': 'own', banner: 'shared' }, false).without('%orders.banner'), undefined);
});

test('a deployed value is shown once although it replaces two stored ones', () => {
    const properties = storing({});
    properties.deploy(['pool', 'pool', 'list[0]', 'list[1]'].map((name) => ({ name, value: '60', source: 'EnvConfigSource' })));
    assert.equal(properties.deployed.get('pool').value, '60');
    assert.equal(properties.deployed.get('list').value, '60, 60');
});

test('a revision sets and removes properties', () => {
    const properties = storing({ old: '1' });
    properties.apply({
        revision: 2,
        by: 'bob',
        changes: [
            { name: 'old', type: 'REMOVE' },
            { name: 'new', type: 'NEW', value: '2' },
        ],
    });
    assert.deepEqual(
        properties.stored.map(({ name, modifiedBy }) => [name, modifiedBy]),
        [['new', 'bob']],
    );
    assert.equal(properties.revision, 2);
});

test('the snapshot of a restored cluster can have a lower revision', () => {
    const properties = storing({ banner: 'all' });
    assert.equal(properties.replace({ revision: 9, clusterId: 'first', properties: [] }), false);
    assert.equal(properties.replace({ revision: 3, clusterId: 'second', properties: [] }), true);
    assert.equal(properties.revision, 3);
});

test('a log category without a level has that of the root', () => {
    assert.equal(storing({ 'quarkus.log.level': 'WARN' }).shown('quarkus.log.category."com.acme".level').other.value, 'WARN');
});

/** As an application reports a list of `application.yaml`: as one value, and by element. */
const YAML = [
    { name: 'countries', value: 'DE,AT,CH' },
    ...['DE', 'AT', 'CH'].map((value, index) => ({ name: `countries[${index}]`, value })),
].map((it) => ({ ...it, source: 'application.yaml', ordinal: 255 }));

test('a list that a file has in both forms is shown once', () => {
    const properties = storing({});
    properties.deploy(YAML);
    assert.equal(properties.shown('countries').other.value, 'DE, AT, CH');
});

test('a list in one value hides the elements of a lower source', () => {
    const properties = storing({});
    properties.deploy([...YAML, { name: 'countries', value: 'FR', source: 'EnvConfigSource', ordinal: 300 }]);
    const { value, source } = properties.shown('countries').other;
    assert.deepEqual([value, source], ['FR', 'EnvConfigSource']);
});

test('a stored element takes the place of the deployed one with its index', () => {
    const properties = storing({ '%orders.countries[1]': 'FR' });
    const stored = [
        { name: '%orders.countries[1]', value: 'FR', effective: true, effect: 'live' },
        { name: 'countries[2]', value: 'overridden', effective: false, effect: 'live' },
        { name: 'countries[3]', value: 'not read', effective: true, effect: 'unused' },
    ];
    properties.deploy([...YAML, ...usedElements(stored)]);
    const { value, source } = properties.shown('countries').other;
    assert.deepEqual([value, source], ['DE, FR, CH', 'raft-config']);
});
