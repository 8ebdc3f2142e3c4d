import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nameOfStore, tabTitle } from 'console/session/store-name.js';

const application = { name: 'store', profiles: ['store', 'eu', 'prod'] };

test('the name of a store takes the place of its profiles', () => {
    assert.equal(nameOfStore({ application, storeName: 'staging' }), 'staging');
});

test('a store without a name shows its profiles, except the one for its own properties', () => {
    assert.equal(nameOfStore({ application }), 'eu, prod');
});

test('the title of a tab begins with the store, and then names the chosen application', () => {
    assert.equal(tabTitle({ application, storeName: 'staging' }, 'orders'), 'staging · orders – Configuration');
    assert.equal(tabTitle({ application, storeName: 'staging' }), 'staging · store – Configuration');
});
