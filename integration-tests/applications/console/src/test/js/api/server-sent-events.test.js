import assert from 'node:assert/strict';
import { test } from 'node:test';
import { events } from 'console/api/server-sent-events.js';

const STREAM = Buffer.from('id: 7\nevent: change\ndata: {"city": "Łódź"}\n\ndata: next\n\ndata: cut off');

test('the events are the same wherever the network splits the stream', async () => {
    for (let split = 1; split < STREAM.length; split++) {
        const body = ReadableStream.from([STREAM.subarray(0, split), STREAM.subarray(split)]);
        const received = [];
        for await (const event of events(new Response(body))) {
            received.push(event);
        }
        assert.deepEqual(received, [
            { id: '7', type: 'change', data: '{"city": "Łódź"}' },
            { id: '', type: 'message', data: 'next' },
        ]);
    }
});
