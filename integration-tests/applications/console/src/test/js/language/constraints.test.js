import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allowed, mustBe, unit } from 'console/language/constraints.js';

const BYTE = { kind: 'integer', min: '-128', max: '127' };
const max = (value) => ({ name: 'Max', attributes: { value } });

/** The texts of the server are placeholders, so that a test fails if the console reads them. */
function declared(valueType, ...constraintDetails) {
    return [{ allowed: 'ALLOWED', valueType, constraints: constraintDetails.map(({ name }) => `@${name}`), constraintDetails }];
}

test('the limits of a Java type are only shown for a value that is rejected', () => {
    assert.equal(allowed(declared(BYTE)), 'a whole number');
    assert.equal(mustBe(BYTE), 'must be a whole number from -128 to 127');
});

test('the strictest limits are the range', () => {
    const min = { name: 'Min', attributes: { value: '1' } };
    assert.equal(allowed(declared(BYTE, max('9'), min, max('7'))), 'a whole number from 1 to 7');
});

test('positive means at least 1 only for a whole number', () => {
    const belowHalf = { name: 'DecimalMax', attributes: { inclusive: 'false', value: '0.5' } };
    assert.equal(allowed(declared(BYTE, { name: 'Positive' })), 'a whole number of at least 1');
    assert.equal(
        allowed(declared({ kind: 'number' }, belowHalf, { name: 'Positive' })),
        'a number greater than 0 and less than 0.5',
    );
});

test('the limits of a list are those of its elements', () => {
    assert.equal(
        allowed(declared({ kind: 'list', element: BYTE }, max('5'))),
        'a list, with commas between its elements, each being a whole number of at most 5',
    );
});

test('a long list of constants is cut', () => {
    assert.equal(allowed(declared({ kind: 'enum', values: 'A, B', more: 'true' })), 'one of A, B and others');
});

test('an unknown constraint or type is shown as the server describes it', () => {
    const size = { name: 'Size', attributes: { max: '4' } };
    assert.equal(allowed(declared({ kind: 'text' }, size, { name: 'Odd' })), 'text; must have a length of at most 4; @Odd');
    assert.equal(allowed(declared({ kind: 'list', element: { kind: 'colour' } })), 'ALLOWED');
});

test('only a number of milliseconds gets a unit', () => {
    assert.equal(unit(declared({ kind: 'milliseconds' }), '2000'), ' ms');
    assert.equal(unit(declared({ kind: 'milliseconds' }), '2s'), '');
    assert.equal(unit(declared(BYTE), '20'), '');
});
