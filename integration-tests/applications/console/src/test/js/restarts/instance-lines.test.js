import assert from 'node:assert/strict';
import { test } from 'node:test';
import { instanceLines } from 'console/restarts/instance-lines.js';

const instance = (node, more) => ({ node, ready: true, needsRestart: false, status: 'running', ...more });
const lines = (step, returned = []) =>
    instanceLines({ state: 'running', instances: [], away: [], ...step }, new Map(returned)).map(
        ({ node, mark, text }) => `${mark}: ${node} ${text}`,
    );

test('each instance has one line, also while it is away', () => {
    const instances = [instance('s-10', { needsRestart: true }), instance('s-1'), instance('s-3', { status: 'leaving' })];
    assert.deepEqual(lines({ instances, away: ['s-3', 's-2'] }, [['s-1', 14_200]]), [
        'used: s-1 is ready again, after 14 s',
        'open: s-2 is restarting',
        'open: s-3 is restarting',
        'old: s-10 needs a restart',
    ]);
});

test('after the end, an instance that is away is no longer called restarting', () => {
    assert.deepEqual(lines({ state: 'timed-out', away: ['a'] }), ['objected: a is not back']);
});

test('an instance without a supervisor is a problem only if it needs a restart', () => {
    const instances = [
        instance('a', { status: 'unsupervised', needsRestart: true }),
        instance('b', { status: 'unsupervised' }),
    ];
    const [a, b] = lines({ instances });
    assert.match(a, /^old: a needs a restart by hand.*restart\.supervised=true/);
    assert.equal(b, 'used: b uses the present values');
});

test('a member that is a job is a problem only if it needs a restart', () => {
    const instances = [instance('a', { status: 'job', needsRestart: true }), instance('b', { status: 'job' })];
    const [a, b] = lines({ instances });
    assert.match(a, /^old: a needs a restart by hand.*waitForExit/);
    assert.equal(b, 'used: b uses the present values');
});

test('an instance that is not ready or not known is never marked as good', () => {
    const instances = [instance('a', { ready: false }), instance('b', { status: 'silent' }), instance('c', { status: 'new' })];
    assert.deepEqual(lines({ instances }), ['open: a is not ready', 'unknown: b does not answer', 'unknown: c new']);
});

test('a broken instance, or one of which only the readiness is known, is not marked as good', () => {
    const instances = [instance('a'), instance('b', { readinessOnly: true })];
    const [a, b] = lines({ state: 'failed', instances, brokenInstance: 'a' });
    assert.equal(a, 'objected: a runs with the values, but is not healthy');
    assert.match(b, /^unknown: b is ready\. Whether it is live is not known/);
});
