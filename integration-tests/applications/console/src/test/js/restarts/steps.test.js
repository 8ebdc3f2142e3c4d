import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LoginNeeded, Problem, Unreachable } from 'console/api/client.js';
import { steps } from 'console/restarts/steps.js';

const running = (next) => ({ state: 'running', next });
const BROKEN = new Unreachable('connection refused', true);

/** A restart at a member that gives these answers, and then always the last one. Only the pauses take time. */
function restart(context, answers, signal = new AbortController().signal) {
    let now = 0;
    context.mock.method(Date, 'now', () => now);
    context.mock.method(globalThis, 'setTimeout', (task, millis) => {
        now += millis;
        task();
    });
    const bodies = [];
    const ask = async (method, path, { body }) => {
        bodies.push(body);
        const answer = answers.length > 1 ? answers.shift() : answers[0];
        return answer instanceof Error ? Promise.reject(answer) : answer;
    };
    return { bodies, all: steps({ ask }, 'shop', { revision: 4, acceptDowntime: true }, signal) };
}

async function states(all) {
    const seen = [];
    for await (const step of all) {
        seen.push(step?.state);
    }
    return seen;
}

test('each request has the choices of the user, and continues the last answer', async (context) => {
    const { bodies, all } = restart(context, [running('one'), { state: 'done' }]);
    assert.deepEqual(await states(all), ['running', 'done']);
    assert.deepEqual(bodies, [
        { revision: 4, acceptDowntime: true, deadline: '5m', next: undefined },
        { revision: 4, acceptDowntime: true, deadline: '5m', next: 'one' },
    ]);
});

test('a request is repeated while the member restarts', async (context) => {
    const failures = [BROKEN, ...[502, 503, 504].map((status) => new Problem({ status }))];
    const { bodies, all } = restart(context, [running('one'), ...failures, { state: 'done' }]);
    assert.equal((await states(all)).at(-1), 'done');
    assert.deepEqual(
        bodies.slice(1).map(({ next }) => next),
        Array(5).fill('one'),
    );
});

test('it fails five minutes after the last answer', async (context) => {
    const { all } = restart(context, [...Array(200).fill(BROKEN), running('one'), BROKEN]);
    await assert.rejects(states(all), Unreachable);
    assert.equal(Math.round(Date.now() / 10_000), 50);
});

test('a lost right or login ends it at once', async (context) => {
    for (const failure of [new Problem({ status: 403 }), new LoginNeeded(false)]) {
        const { bodies, all } = restart(context, [running('one'), failure]);
        await assert.rejects(states(all), failure);
        assert.equal(bodies.length, 2);
    }
});

test('an unknown state is an end', async (context) => {
    assert.deepEqual(await states(restart(context, [{ state: 'paused', next: 'one' }]).all), ['paused']);
});

test('no request follows a stop', async (context) => {
    const stop = new AbortController();
    const { bodies, all } = restart(context, [running('one')], stop.signal);
    await all.next();
    stop.abort();
    await states(all);
    assert.equal(bodies.length, 1);
});
