/** Runs before each test file. It lets Node.js load the scripts of the console that need no DOM. */
import { register } from 'node:module';

register('./resolve.js', import.meta.url);

// Browsers have both. Node.js 20 has neither, and later versions take the language from the machine.
Map.groupBy ??= (items, keyOf) => {
    const groups = new Map();
    for (const item of items) {
        const key = keyOf(item);
        groups.set(key, [...(groups.get(key) ?? []), item]);
    }
    return groups;
};
Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en-US'] } });
