import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Problem } from 'console/api/client.js';
import { conflict } from 'console/changes/conflict.js';
import { Drafts } from 'console/changes/drafts.js';
import { textOf } from '../template-text.js';

const MAY_BE_OWN = /may be your own save/;

globalThis.sessionStorage = { getItem: () => null, removeItem() {} };

/** Alice has saved a secret and got no response. Then the store shows a change of that property. */
function lostSave(comment, change) {
    const stored = { revision: 2, masked: true, modifiedBy: 'alice', ...change };
    const app = { properties: { get: () => stored }, review: { closeIfEmpty() {} }, saved() {}, update() {} };
    const draft = { name: 'key', value: 'new', base: 1, masked: true, unconfirmed: { value: 'new', comment } };
    app.drafts = new Drafts(app);
    app.drafts.belongTo('alice');
    app.drafts.all.set('key', draft);
    return { drafts: app.drafts, draft, shown: () => textOf(conflict(app, draft)) };
}

test('a value that breaks a bean shows why, and can still be saved', async () => {
    const broken = new Problem({ status: 422, violations: [{ field: 'key', code: 'broken-bean', message: 'breaks Rooms' }] });
    const { drafts, draft } = lostSave(undefined, {});
    drafts.app.api = { ask: async () => ({ changes: [{ name: 'key', needsApproval: true }], broken }) };

    await drafts.check(['key']);

    assert.match(draft.problem, /breaks Rooms/);
    assert.equal(draft.isInvalid, false);
    assert.equal(draft.needsApproval, true);
});

test('the author and the comment confirm a secret', () => {
    assert.equal(lostSave('Rotated', { comment: 'Rotated' }).drafts.confirm(), true);
    assert.equal(lostSave('Rotated', { comment: 'Other' }).drafts.confirm(), false);
});

test('a secret without a comment stays a conflict, which may be with the own save', () => {
    const { drafts, draft, shown } = lostSave(undefined, {});
    assert.equal(drafts.confirm(), false);
    assert.equal(drafts.isOutdated(draft), true);
    assert.match(shown(), MAY_BE_OWN);

    // The choice settles it, also for later conflicts.
    drafts.rebase(draft);
    assert.doesNotMatch(shown(), MAY_BE_OWN);
});

test('a change by somebody else, or with another comment, is not called the own save', () => {
    assert.doesNotMatch(lostSave(undefined, { modifiedBy: 'bob' }).shown(), MAY_BE_OWN);
    assert.doesNotMatch(lostSave('Rotated', { comment: 'Other' }).shown(), MAY_BE_OWN);
});
