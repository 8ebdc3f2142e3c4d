import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Problem } from 'console/api/client.js';
import { watch } from 'console/api/watch.js';

const SNAPSHOT = 'id: 7\nevent: snapshot\ndata: {"clusterId": "c", "properties": []}\n\n';
const CHANGE = 'id: 8\nevent: change\ndata: {"revision": 8}\n\n';

/** Watches a node that gives these responses and then withdraws the right. */
async function watched(...responses) {
    const queries = [];
    const types = [];
    const send = async (method, path, { query }) => {
        queries.push([query.from, query.clusterId]);
        const next = responses.shift() ?? new Problem({ status: 403 });
        return next instanceof Problem ? Promise.reject(next) : new Response(next);
    };
    await assert.rejects(
        async () => {
            for await (const { type, connected } of watch({ send }, '', null, new AbortController().signal)) {
                types.push(type === 'state' ? (connected ? 'connected' : 'lost') : type);
            }
        },
        { status: 403 },
    );
    return { queries, types };
}

test('a lost watch continues after the last revision', async () => {
    const { queries, types } = await watched(SNAPSHOT + CHANGE);
    assert.deepEqual(types, ['connected', 'snapshot', 'change', 'lost']);
    assert.deepEqual(queries.at(-1), [8, 'c']);
});

test('it begins again if a node rejects where it wants to continue', async () => {
    const { queries } = await watched(SNAPSHOT, new Problem({ status: 400 }));
    assert.deepEqual(queries.slice(1), [
        [7, 'c'],
        [undefined, undefined],
    ]);
});
