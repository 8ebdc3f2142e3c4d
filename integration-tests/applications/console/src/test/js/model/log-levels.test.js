import assert from 'node:assert/strict';
import { test } from 'node:test';
import { declaredLevel, levelNames } from 'console/model/log-levels.js';

test('the levels of the root, of each category and of the handlers are declared, but no other setting of the log', () => {
    assert.ok(declaredLevel('quarkus.log.level')[0].values.includes('DEBUG'));
    assert.equal(declaredLevel('quarkus.log.category."com.acme".level').length, 1);
    assert.equal(declaredLevel('quarkus.log.console.level').length, 1);
    assert.deepEqual(declaredLevel('quarkus.log.min-level'), []);
});

test('each package of the application is offered once', () => {
    const places = ['com.acme.Shop#banner', 'com.acme.Terms#<init>(shop.limit)', 'Quarkus'];
    const setting = { name: 'quarkus.datasource.jdbc.max-size', declaredBy: 'io.agroal.api.AgroalDataSource#max-size' };
    assert.deepEqual(levelNames([setting, ...places.map((declaredBy) => ({ name: 'shop.banner', declaredBy }))]), [
        'quarkus.log.level',
        'quarkus.log.category."com.acme".level',
    ]);
});
