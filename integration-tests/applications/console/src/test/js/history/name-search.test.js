import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NameSearch } from 'console/history/name-search.js';

const inOrders = (typed) => new NameSearch(typed, '%orders.', ['%orders.']);

test('a part is found anywhere in a name, in upper or lower case', () => {
    assert.equal(inOrders('Discount').finds('%orders.shop.discount-percent'), true);
    assert.equal(inOrders('discount').finds('%orders.shop.banner'), false);
    assert.equal(inOrders('discount').finds('%billing.shop.discount-percent'), false);
});

test('the name of the application is not searched, but may be pasted', () => {
    assert.equal(inOrders('order').finds('%orders.shop.banner'), false);
    assert.equal(inOrders('%orders.shop.banner').finds('%orders.shop.banner'), true);
});

test('a user with rights for some prefixes searches below the one that is typed, or else below the first', () => {
    const search = (typed) => ({ ...new NameSearch(typed, '', ['fees.', 'pricing.']) });
    assert.deepEqual(search('pricing.vat'), { prefix: 'pricing.', part: 'vat' });
    assert.deepEqual(search('vat'), { prefix: 'fees.', part: 'vat' });
    assert.deepEqual(search(''), { prefix: 'fees.', part: '' });
});

test('a rollback reaches no name that the search does not find', () => {
    assert.equal(inOrders('').rollbackPrefix(['%orders.shop.banner']), '%orders.');
    assert.equal(inOrders('shop.').rollbackPrefix(['%orders.old.shop.banner', '%orders.shop.banner']), '%orders.shop.');
    assert.equal(inOrders('DISCOUNT').rollbackPrefix(['%orders.shop.discount-percent']), '%orders.shop.discount');
    assert.equal(inOrders('discount').rollbackPrefix(['%orders.shop.banner']), undefined);
});
