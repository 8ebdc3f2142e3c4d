import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deciding, winner } from 'console/model/applications.js';

const BUILD = { profiles: ['orders', 'prod'] };
const storing = (...names) => ({ get: (name) => ({ revision: Number(names.includes(name)) }) });

test('the stored name with the strongest profile wins', () => {
    assert.equal(winner(BUILD, 'zone', storing('zone', '%prod.zone')), '%prod.zone');
    assert.equal(winner(BUILD, 'zone', storing('%billing.zone')), 'zone');
});

test('names that are weaker than the winner decide nothing', () => {
    assert.deepEqual(deciding(BUILD, 'zone', storing('zone', '%prod.zone')), ['%orders.zone', '%prod.zone']);
});
