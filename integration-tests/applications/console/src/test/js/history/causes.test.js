import assert from 'node:assert/strict';
import { test } from 'node:test';
import { causeTexts, operationOf, shownComment } from 'console/history/causes.js';

test('an approval names its proposer, and what was approved', () => {
    const cause = { kind: 'approval', proposer: 'bob', of: { kind: 'rollback', revision: 3 } };

    assert.deepEqual(causeTexts(cause), ['Approved proposal of bob', 'Rollback to revision 3']);
    assert.equal(operationOf(cause)?.kind, 'rollback');
});

test('a proposed rollback is not marked as a rollback', () => {
    const cause = { kind: 'proposal', of: { kind: 'rollback', revision: 3 } };

    assert.deepEqual(causeTexts(cause), []);
    assert.equal(operationOf(cause)?.kind, 'proposal');
});

test('a change has no mark, and keeps a comment that looks like that of a rollback', () => {
    for (const cause of [{ kind: 'change' }, { kind: 'of-a-later-version' }, undefined]) {
        assert.deepEqual(causeTexts(cause), []);
        assert.equal(shownComment({ comment: 'Rollback to revision 3', cause }), 'Rollback to revision 3');
    }
});

test('the comment of a rollback does not repeat its mark', () => {
    const shown = (/** @type {string} */ comment) => shownComment({ comment, cause: { kind: 'rollback', revision: 3 } });

    assert.equal(shown('Rollback to revision 3'), null);
    assert.equal(shown('Rollback to revision 3: wrong text'), 'wrong text');
    assert.equal(shown('without approval: Rollback to revision 3: why'), 'without approval: why');
    assert.equal(shown('wrong text'), 'wrong text');
    assert.equal(shown('Rollback to revision 30'), 'Rollback to revision 30');
});
