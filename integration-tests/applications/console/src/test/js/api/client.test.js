import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Api, LoginNeeded, OtherUser } from 'console/api/client.js';

const problem = (status, type, more) => Response.json({ status, type: `urn:raft-config:${type}`, ...more }, { status });

/** The client of alice, at a node that gives these responses. */
function client(context, responses, { maySaveUnchecked = false, maySaveBroken = false, caller = 'alice' } = {}) {
    const requests = [];
    context.mock.method(globalThis, 'fetch', async (url, { headers }) => {
        if (url.pathname.endsWith('/caller')) {
            return Response.json({ name: caller });
        }
        requests.push({ url, unchecked: url.searchParams.get('unchecked'), key: headers['Idempotency-Key'] });
        return responses.shift();
    });
    const api = new Api(
        async () => maySaveUnchecked,
        async () => maySaveBroken,
    );
    api.user = 'alice';
    return { api, requests };
}

test('the API is next to the page', () => {
    assert.match(new Api().address('status'), /\/console\/v1\/status$/);
});

test('a write with an unknown outcome is repeated with the same key', async (context) => {
    const { api, requests } = client(context, [problem(504, 'timeout'), Response.json({ revision: 8 })]);
    assert.deepEqual(await api.write('POST', 'transactions', {}), { revision: 8 });
    assert.ok(requests[0].key);
    assert.equal(requests[1].key, requests[0].key);
});

test('a write that an application has not checked is saved if the user agrees', async (context) => {
    const { api, requests } = client(context, [problem(503, 'unchecked'), Response.json({})], { maySaveUnchecked: true });
    await api.write('POST', 'transactions', {});
    assert.deepEqual(
        requests.map(({ unchecked }) => unchecked),
        ['reject', 'accept'],
    );
});

test('it is not repeated if the user declines', async (context) => {
    const { api, requests } = client(context, [problem(503, 'unchecked')]);
    await assert.rejects(api.write('POST', 'transactions', {}), { type: 'unchecked' });
    assert.equal(requests.length, 1);
});

const refused = (...codes) => problem(422, 'refused', { violations: codes.map((code) => ({ field: 'x', code })) });
const brokenOf = (requests) => requests.map(({ url }) => url.searchParams.get('broken'));

test('a value that breaks a bean or a login is saved if the user agrees', async (context) => {
    const responses = [refused('broken-bean'), problem(503, 'unchecked'), Response.json({ revision: 8 })];
    const { api, requests } = client(context, responses, { maySaveBroken: true, maySaveUnchecked: true });
    assert.deepEqual(await api.write('POST', 'transactions', {}), { revision: 8 });
    assert.deepEqual(brokenOf(requests), [null, 'accept', 'accept']);

    responses.push(problem(503, 'unchecked'), refused('login-refused'), Response.json({ revision: 9 }));
    assert.deepEqual(await api.write('POST', 'transactions', {}), { revision: 9 });
    assert.equal(requests.at(-1).unchecked, 'accept');
});

test('it is not saved if the user declines', async (context) => {
    const { api, requests } = client(context, [refused('broken-bean')]);
    await assert.rejects(api.write('POST', 'transactions', {}), { status: 422 });
    assert.equal(requests.length, 1);
});

test('the user is not asked if the value has another problem too', async (context) => {
    const { api, requests } = client(context, [refused('broken-bean', 'wrong-type')], { maySaveBroken: true });
    await assert.rejects(api.write('POST', 'transactions', {}), { status: 422 });
    assert.equal(requests.length, 1);
});

test('the preview of such a value asks nothing, and has the failure', async (context) => {
    const { api, requests } = client(context, [refused('broken-bean'), Response.json({ changes: [] })]);
    const preview = await api.ask('POST', 'import', { query: { dryRun: true } });
    assert.deepEqual(preview.changes, []);
    assert.ok(preview.broken.reason('broken-bean'));
    assert.deepEqual(brokenOf(requests), [null, 'accept']);
});

test('nothing is written after another user has logged in', async (context) => {
    const { api, requests } = client(context, [], { caller: 'bob' });
    await assert.rejects(api.write('POST', 'transactions', {}), OtherUser);
    assert.deepEqual(requests, []);
});

test('the page asks for a token only if the browser can not ask for a password', async (context) => {
    const challenge = (schemes) => new Response(null, { status: 401, headers: { 'WWW-Authenticate': schemes } });
    const { api } = client(context, [challenge('Bearer'), challenge('Bearer, Basic')]);
    await assert.rejects(api.get('status'), new LoginNeeded(true));
    await assert.rejects(api.get('status'), new LoginNeeded(false));
});
