import assert from 'node:assert/strict';
import { test } from 'node:test';
import { declaredLevel, levelNames } from 'console/model/log-levels.js';

test('the level of the root and of each category is declared, but no other setting of the log', () => {
    assert.ok(declaredLevel('quarkus.log.level')[0].values.includes('DEBUG'));
    assert.equal(declaredLevel('quarkus.log.category."com.acme".level').length, 1);
    assert.deepEqual(declaredLevel('quarkus.log.console.level'), []);
});

test('each package of the application is offered once', () => {
    const places = ['com.acme.Shop#banner', 'com.acme.Terms#<init>(shop.limit)', 'Quarkus'];
    assert.deepEqual(levelNames(places.map((declaredBy) => ({ declaredBy }))), [
        'quarkus.log.level',
        'quarkus.log.category."com.acme".level',
    ]);
});
