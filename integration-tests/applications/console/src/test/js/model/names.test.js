import assert from 'node:assert/strict';
import { test } from 'node:test';
import { asSegment, byName, covers, coversAll, groupsAround, indexed, profiled, segments } from 'console/model/names.js';

test('dots and brackets in quotes do not split a name', () => {
    const written = segments('shop."eu.west[1]".hosts[0]').map((segment) => segment.written);
    assert.deepEqual(written, ['shop', '"eu.west[1]"', 'hosts', '[0]']);
});

test('a profile needs a name after it', () => {
    assert.deepEqual(profiled('%prod.shop.banner'), ['%prod.', 'shop.banner']);
    assert.deepEqual(profiled('shop.banner'), ['', 'shop.banner']);
    assert.deepEqual(profiled('%prod.'), ['', '%prod.']);
});

test('only a number in brackets at the end is an index', () => {
    assert.deepEqual(indexed('tags[0][12]'), ['tags[0]', '[12]']);
    assert.deepEqual(indexed('tags[first]'), ['tags[first]', '']);
    assert.deepEqual(indexed('tags[0].label'), ['tags[0].label', '']);
});

test('the groups around a name begin with the outermost', () => {
    assert.deepEqual(groupsAround('a[0].b.c'), ['a[0].', 'a[0].b.']);
});

test('a key gets quotes only if it needs them', () => {
    assert.deepEqual(['eu-west', 'two words', 'eu.west', ' eu'].map(asSegment), ['eu-west', 'two words', '"eu.west"', '" eu"']);
});

test('a prefix covers whole segments', () => {
    const names = ['fees', 'fees[0]', 'fees.vat', 'feesible'];
    assert.deepEqual(
        names.filter((name) => covers('fees', name)),
        ['fees', 'fees[0]', 'fees.vat'],
    );
    assert.deepEqual(
        names.filter((name) => covers('fees.', name)),
        ['fees.vat'],
    );
    assert.deepEqual(
        names.filter((name) => covers('', name)),
        names,
    );
});

test('a prefix without a final dot does not cover all names that begin with it', () => {
    assert.equal(coversAll('fees', 'fees'), false);
    assert.equal(coversAll('fees', 'fees.'), true);
});

test('the elements of a list are sorted by the number of their index', () => {
    const sorted = byName(['b', 'a[10]', 'a[9]'].map((name) => ({ name })));
    assert.deepEqual(
        sorted.map(({ name }) => name),
        ['a[9]', 'a[10]', 'b'],
    );
});
