import assert from 'node:assert/strict';
import { beforeEach, mock, test } from 'node:test';
import { setImmediate as settled } from 'node:timers/promises';
import { OverviewPage } from 'console/applications/overview-page.js';
import { Applications } from 'console/model/applications.js';
import { textOf } from '../template-text.js';

const FINE = /orders reports no problems/;
const READY = { node: 'a', health: 'ready' };

globalThis.document = { hidden: false };
globalThis.location = { hash: '' };
mock.timers.enable({ apis: ['Date'], now: 1e12 });

let app;
let orders;
let page;
/** What the store answers; null if the request fails. */
let instances;

beforeEach(() => {
    const get = async () => (instances ? { instances } : Promise.reject(new Error('no answer')));
    app = {
        api: { get: mock.fn(get) },
        choice: { isShared: true },
        failures: { all: [], render: () => '' },
        frame: { application: 'orders', name: 'orders', builds: [] },
        plans: { refresh: async () => {} },
        properties: { loaded: true, all: [], stored: [], dropped: [], planned: [] },
        proposals: { section: () => '' },
        session: { canWrite: true, caller: { read: [] } },
        update() {},
    };
    orders = { name: 'orders', instances: 1, notReady: 0, lowestRevision: 0, builds: [] };
    app.applications = Object.assign(new Applications(app), { all: [orders], isCurrent: true });
    instances = [READY];
    page = new OverviewPage(app);
});

const shown = () => textOf(page.render());
const questions = () => app.api.get.mock.callCount();

async function refreshAfter(seconds) {
    mock.timers.tick(seconds * 1000);
    await page.refresh();
    await settled();
}

test('an old answer of many instances does not hide a new outage', async () => {
    orders.instances = 5000;
    await refreshAfter(0);
    assert.match(shown(), FINE);

    orders.notReady = 40;
    await refreshAfter(3);
    assert.match(shown(), /40 instances are down/);
    assert.equal(questions(), 1);

    // The old answer does not count again while the next one is on its way.
    instances = [{ node: 'a', health: 'down' }];
    mock.timers.tick(8000);
    page.refresh();
    assert.match(shown(), /40 instances are down/);

    await refreshAfter(0);
    assert.match(shown(), /1 instance is down/);
    await refreshAfter(60);
    assert.equal(questions(), 2);
});

test('instances that could not be asked are not shown as fine', async () => {
    instances = null;
    await refreshAfter(0);
    assert.match(shown(), /The health of 1 instance of orders is not known/);
    assert.doesNotMatch(shown(), /no problems/);
});

for (const reason of ['earlier-version', 'starting']) {
    test(`an instance of unknown health is not shown as fine: ${reason}`, async () => {
        instances = [READY, { node: 'b', health: 'unknown', reason }];
        await refreshAfter(0);
        assert.match(shown(), /The health of 1 instance of orders is not known/);
        assert.doesNotMatch(shown(), /no problems/);
    });
}

test('an instance that restarts, or has no checks, is no problem', async () => {
    instances = [
        { node: 'a', health: 'restarting' },
        { node: 'b', health: 'unknown', reason: 'no-checks' },
    ];
    await refreshAfter(0);
    assert.match(shown(), FINE);
    assert.match(shown(), />restarting</);
});

test('a return to the page asks only if the answer is old, and does not show one from long ago', async () => {
    page.enter();
    await settled();
    page.enter();
    assert.equal(questions(), 1);

    mock.timers.tick(60_000);
    page.enter();
    assert.equal(questions(), 2);
    assert.match(shown(), /Asking the instances/);
});

test('a count that has reached its limit is not shown as exact', () => {
    app.applications.cutOff = [
        { application: 'orders', token: 'a', instances: 100, atLeast: true },
        { application: 'orders', token: 'b', instances: 2 },
    ];
    assert.match(shown(), /: At least 100 instances get no changes.*: 2 instances get no changes/s);
});
