import assert from 'node:assert/strict';
import { test } from 'node:test';
import { asField, edited } from 'console/properties/line-breaks.js';

test('a field shows each kind of line break as a line feed', () => {
    assert.equal(asField('a\r\nb\rc\nd'), 'a\nb\nc\nd');
});

test('an edit keeps the line breaks that it does not touch', () => {
    assert.equal(edited('a\r\nb\rc\nd', 'a\nB\nc\nd'), 'a\r\nB\rc\nd');
});

test('a new line gets the line break of the text', () => {
    assert.equal(edited('a\r\nb', 'a\nb\nc'), 'a\r\nb\r\nc');
    assert.equal(edited('a', 'a\nb'), 'a\nb');
});
