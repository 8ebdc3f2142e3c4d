import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatOf, lineHint } from 'console/files/file-formats.js';

const format = (name, content = '') => formatOf(new File([content], name));

test('the last known ending of the name decides the format', async () => {
    assert.equal(await format('application.YML.txt', 'a=b'), 'yaml');
    assert.equal(await format('shop.json.properties.bak'), 'properties');
});

test('without such an ending, the first line that is not a comment decides', async () => {
    assert.equal(await format('config', '# a: b\n\nurl=http://shop'), 'properties');
    assert.equal(await format('config', '---\nshop:\n  banner: a=b'), 'yaml');
    assert.equal(await format('config', ' {"a": 1}'), 'json');
    assert.equal(await format('config', Buffer.from('\ufeffa=b', 'utf16le')), 'properties');
});

test('a .env file is known by its name, or by the word export', async () => {
    for (const name of ['.env', '.env.production', 'orders.ENV']) {
        assert.equal(await format(name, 'SHOP_BANNER=Sale'), 'env', name);
    }
    assert.equal(await format('variables', '#!/bin/sh\nexport SHOP_BANNER=Sale'), 'env');
});

test('a name that only looks like that of a .env file does not make one', async () => {
    assert.equal(await format('.env.yaml', 'a: b'), 'yaml');
    assert.equal(await format('shop.environment', 'a=b'), 'properties');
});

test('prose and binary files have no format', async () => {
    assert.equal(await format('notes.txt', 'Call the bank'), undefined);
    assert.equal(await format('shop.backup', 'a=b\0'), undefined);
});

test('the cause of a syntax error may be in the line before', () => {
    assert.match(lineHint('a:\n\tb: 1\n', 2), /^Line 2 begins with a tab/);
    assert.match(lineHint('a: 1\n<<<<<<< HEAD\nb: 2\n', 3), /^Line 2 is a Git merge conflict marker/);
    assert.equal(lineHint('a: [\n', 1), undefined);
});
