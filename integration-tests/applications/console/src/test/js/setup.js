/** Runs before each test file. It lets Node.js load the scripts of the console that need no DOM. */
import { registerHooks } from 'node:module';
import { resolve } from './resolve.js';

registerHooks({ resolve });

// Node.js takes the language from the machine.
Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en-US'] } });
