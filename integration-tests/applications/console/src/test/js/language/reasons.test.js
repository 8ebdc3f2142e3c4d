import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Problem } from 'console/api/client.js';
import { problemText, reasonText, violationsByName } from 'console/language/reasons.js';

const reason = (code, values = {}) => ({ code, arguments: values, message: 'MESSAGE', hint: 'HINT' });
const MAX = { name: 'Max', attributes: { value: '9' } };

test('a known code has the text of the console, with its arguments', () => {
    assert.equal(reasonText(reason('name-too-long', { max: '255' })), 'must have at most 255 bytes');
    assert.equal(reasonText(reason('wrong-type', { expected: { kind: 'boolean' } })), 'must be true or false');
    assert.equal(reasonText(reason('value-empty', { expected: { kind: 'number' } })), 'must not be empty; expected a number');
});

test('the message is shown for an unknown code, without a code, and without a needed argument', () => {
    for (const it of [
        reason('of-a-later-version'),
        reason('constructor'),
        { message: 'MESSAGE' },
        reason('name-too-long'),
        reason('wrong-type'),
    ]) {
        assert.equal(reasonText(it), 'MESSAGE');
    }
});

test('a constraint has the message that the application has given it', () => {
    const violated = (values) => reasonText(reason('constraint-violated', values));
    assert.equal(violated({ constraint: MAX, explanation: 'standard' }), 'must be less than or equal to 9');
    assert.equal(violated({ constraint: MAX, explanation: 'Too much', ownMessage: 'true' }), 'Too much');
    assert.equal(violated({ constraint: { name: 'Odd' } }), 'MESSAGE');
});

test('the text says which other property and which application the reason concerns', () => {
    const values = { expected: { kind: 'number' }, dependent: 'shop.limit', application: 'orders' };
    assert.equal(
        reasonText(reason('wrong-type', values)),
        'changes the value of shop.limit, and that must be a number (reported by orders)',
    );
});

test('the way out is an option of the page, never the hint for the HTTP API', () => {
    const problem = new Problem({ ...reason('trial-unjudged'), detail: 'MESSAGE. HINT' });
    assert.equal(problemText(problem), 'MESSAGE. Or choose “Save it even if no request uses it during the trial”.');
});

test('a problem has a line for each violation, and then its own way out', () => {
    const violations = [
        { field: 'a', ...reason('name-empty') },
        { field: 'b', ...reason('unspecified') },
    ];
    assert.deepEqual(problemText(new Problem({ ...reason('partly-importable'), violations })).split('\n'), [
        'a must not be empty',
        'b MESSAGE',
        'Nothing was imported. To import the other properties, choose “Leave out what can’t be stored”.',
    ]);
});

test('a problem without a code shows its detail, and decides nothing', () => {
    const problem = new Problem({ title: 'TITLE', detail: 'add secret=true or trial=none' });
    assert.equal(problemText(problem), 'add secret=true or trial=none');
    assert.equal(problem.reason('must-be-secret'), undefined);
});

test('a violation belongs to the property at its index, or to the one that a member has named', () => {
    const violations = [
        { field: 'compare[1].name', ...reason('name-empty') },
        { field: 'success[1].name', ...reason('name-empty') },
        { field: 'write', ...reason('trial-required', { property: 'first' }) },
    ];
    assert.deepEqual(violationsByName(new Problem({ violations }), ['first', 'second']), [
        { name: 'second', text: 'Name must not be empty', code: 'name-empty' },
        { name: 'first', text: 'must be tried on one instance first', code: 'trial-required' },
    ]);
});

test('an unused variable gets no advice to import it anyway', () => {
    assert.match(reasonText(reason('unused-name', {})), /^MESSAGE\. To import it anyway/);
    assert.equal(reasonText(reason('unused-name', { variable: 'true' })), 'MESSAGE');
});
