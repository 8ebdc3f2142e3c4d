import assert from 'node:assert/strict';
import { test } from 'node:test';
import { address, addressOf, ALL, place, SHARED } from 'console/navigation/address.js';

function placeAt(hash) {
    globalThis.location = { hash };
    return place();
}

test('an address leads back to its frame and route', () => {
    const route = ['properties', '%prod.com.acme.Bank/mp-rest/url'];
    for (const frame of [ALL, SHARED, 'orders']) {
        assert.deepEqual(placeAt(address(route, frame)), { frame, route });
    }
});

test('a link stays in the present frame', () => {
    placeAt('#/applications/orders/history');
    assert.equal(addressOf('shop.banner'), '#/applications/orders/properties/shop.banner');
});

test('a user may type a profile without encoding it', () => {
    assert.deepEqual(placeAt('#/properties/%orders.zone').route, ['properties', '%orders.zone']);
});
