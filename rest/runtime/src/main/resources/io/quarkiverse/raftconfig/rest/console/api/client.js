import { ReasonCode } from './reason-codes.js';
import { setBy } from './server-clock.js';

/**
 * The HTTP API of the application that serves this page. Its address is relative to this file, so that it works behind any
 * path prefix, and in other pages.
 */
const BASE = new URL('../v1/', import.meta.url);
const ATTEMPTS = 4;
/** A node that runs answers much earlier, if only that it can't do something now. */
const ANSWER_MILLIS_MAX = 15_000;
const RETRIED = new Set([429, 503, 504]);
/** The writes that applications check. */
const CHECKED = /^(transactions|properties|import|rollbacks|proposals\/\d+\/approval)$/;

/** An error response (RFC 9457). */
export class Problem extends Error {
    /** @param {any} body */
    constructor(body) {
        // The detail ends with advice for callers of the HTTP API.
        super(body.message ?? body.detail ?? body.title);
        /** @type {number} */
        this.status = body.status;
        /** @type {string} such as `forbidden` */
        this.type = String(body.type).split(':').at(-1) ?? '';
        /** @type {string | undefined} */
        this.code = body.code;
        /** @type {Record<string, any> | undefined} */
        this.arguments = body.arguments;
        /** @type {import('./reason-codes.js').Violation[]} */
        this.violations = body.violations ?? [];
        /** @type {string[]} the applications that have not checked a write */
        this.unchecked = body.unchecked ?? [];
    }

    /**
     * @param {string} code
     * @returns {import('./reason-codes.js').Reason | undefined} this problem or one of its violations, if it has the code
     */
    reason(code) {
        return [this, ...this.violations].find((reason) => reason.code === code);
    }

    /** Whether only a bean or a login has failed with the values, which the user can overrule. */
    get isOnlyBroken() {
        const codes = [ReasonCode.BROKEN_BEAN, ReasonCode.LOGIN_REFUSED];
        return this.violations.length > 0 && this.violations.every(({ code = '' }) => codes.includes(code));
    }
}

/** No node has answered. */
export class Unreachable extends Error {
    /**
     * @param {unknown} cause
     * @param {boolean} isUnconfirmed whether the request may have changed something all the same
     */
    constructor(cause, isUnconfirmed) {
        super(String(cause));
        this.isUnconfirmed = isUnconfirmed;
    }
}

/** The caller has to log in, or to do so again. */
export class LoginNeeded extends Error {
    /** @param {boolean} token whether the application accepts bearer tokens only */
    constructor(token) {
        super('login needed');
        this.token = token;
    }
}

/** Someone else has logged in since the page was shown, for instance in another tab. */
export class OtherUser extends Error {}

/**
 * Whether the same request may succeed later.
 *
 * @param {unknown} failure
 */
export function isTemporary(failure) {
    return (
        failure instanceof Unreachable ||
        (failure instanceof Problem && RETRIED.has(failure.status) && failure.type !== 'unchecked')
    );
}

/**
 * @typedef {object} Options
 * @property {Record<string, string | number | boolean | undefined>} [query] empty parameters are left out
 * @property {unknown} [body] an object that is sent as JSON, or a file
 * @property {Record<string, string>} [headers]
 * @property {AbortSignal} [signal]
 */

export class Api {
    /** @type {string | null} a bearer token. It is kept in memory only. */
    #token = null;
    /** @type {string | undefined} the user that the page shows */
    user;

    /** @type {(applications: string[]) => Promise<boolean>} */
    #maySaveUnchecked;

    /** @type {(failure: Problem) => Promise<boolean>} */
    #maySaveBroken;

    /**
     * @param {(applications: string[]) => Promise<boolean>} maySaveUnchecked asks the user
     * @param {(failure: Problem) => Promise<boolean>} maySaveBroken asks the user
     */
    constructor(maySaveUnchecked, maySaveBroken) {
        this.#maySaveUnchecked = maySaveUnchecked;
        this.#maySaveBroken = maySaveBroken;
    }

    /** @param {string} token */
    logIn(token) {
        this.#token = token.trim();
    }

    /** @param {string} path relative to a resource of the API */
    address(path) {
        return new URL(path, BASE).href;
    }

    get hasToken() {
        return this.#token !== null;
    }

    /**
     * @param {string} path
     * @param {Options} [options]
     * @returns {Promise<any>} the body, as JSON
     */
    get(path, options) {
        return this.ask('GET', path, options);
    }

    /**
     * @param {string} path
     * @param {Options} [options]
     * @returns {Promise<any>} the body, as JSON; null if there is nothing with this path
     */
    find(path, options) {
        return this.get(path, options).catch((failure) => {
            if (failure instanceof Problem && failure.status === 404) {
                return null;
            }
            throw failure;
        });
    }

    /**
     * For what changes nothing, or can't be repeated.
     *
     * @param {string} method
     * @param {string} path
     * @param {Options} [options]
     * @returns {Promise<any>} the body, as JSON
     */
    ask(method, path, options = {}) {
        return method !== 'GET' && CHECKED.test(path)
            ? this.checked(options, (sent) => this.#ask(method, path, sent))
            : this.#ask(method, path, options);
    }

    /**
     * Makes a write that applications check. If one does not, or if a bean or a login fails with the values, the user decides.
     * A dry run asks nothing, and has such a failure in the field `broken` of its result.
     *
     * @param {Options} options
     * @param {(options: Options) => Promise<any>} send
     * @returns {Promise<any>}
     */
    async checked(options, send) {
        const { dryRun, broken, unchecked = dryRun ? 'accept' : 'reject' } = options.query ?? {};
        const choosing = (/** @type {Options['query']} */ choice) => ({ ...options, query: { ...options.query, ...choice } });
        try {
            return await send(choosing({ unchecked }));
        } catch (failure) {
            if (!(failure instanceof Problem)) {
                throw failure;
            } else if (
                failure.type === 'unchecked' &&
                unchecked !== 'accept' &&
                (await this.#maySaveUnchecked(failure.unchecked))
            ) {
                return this.checked(choosing({ unchecked: 'accept' }), send);
            } else if (failure.isOnlyBroken && !broken && (dryRun || (await this.#maySaveBroken(failure)))) {
                const result = await this.checked(choosing({ broken: 'accept' }), send);
                return dryRun ? { ...result, broken: failure } : result;
            }
            throw failure;
        }
    }

    /**
     * @param {string} method
     * @param {string} path
     * @param {Options} options
     */
    async #ask(method, path, options) {
        const failed = (/** @type {unknown} */ cause) => new Unreachable(cause, method !== 'GET' && !options.query?.dryRun);
        const hanging = new AbortController();
        // Sending a file may take long.
        const timer =
            options.body instanceof Blob
                ? undefined
                : setTimeout(() => hanging.abort(failed('the node does not answer')), ANSWER_MILLIS_MAX);
        const sent = this.send(method, path, { signal: hanging.signal, ...options });
        const response = await sent.finally(() => clearTimeout(timer));
        return response.json().catch((cause) => Promise.reject(failed(cause)));
    }

    /**
     * Repeats a write whose outcome is unknown. The key makes sure that it is made only once.
     *
     * @param {string} method
     * @param {string} path
     * @param {Options} options
     * @returns {Promise<any>} the body, as JSON
     */
    async write(method, path, options) {
        const headers = { ...options.headers, 'Idempotency-Key': crypto.getRandomValues(new Uint32Array(4)).join('-') };
        for (let attempt = 1; ; attempt++) {
            try {
                return await this.ask(method, path, { ...options, headers });
            } catch (failure) {
                if (!isTemporary(failure) || attempt === ATTEMPTS) {
                    throw failure;
                }
                await new Promise((resolve) => setTimeout(resolve, attempt * 500));
            }
        }
    }

    /** Fails if the requests of this page have another user than the page shows. */
    async checkUser() {
        const caller = await this.get('caller');
        if (caller.name !== this.user) {
            throw new OtherUser(caller.name);
        }
    }

    /**
     * @param {string} method
     * @param {string} path
     * @param {Options} [options]
     * @returns {Promise<Response>} of a request that was successful
     */
    async send(method, path, { query = {}, body, headers = {}, signal } = {}) {
        if (method !== 'GET' && !query.dryRun) {
            // The history shows who has made the change.
            await this.checkUser();
        }
        const url = new URL(path, BASE);
        for (const [name, value] of Object.entries(query)) {
            if (value !== undefined && value !== '') {
                url.searchParams.set(name, String(value));
            }
        }
        /** @type {Record<string, string>} */
        const sent = { ...headers };
        if (path !== 'import' && path !== 'export') {
            // The pages have chosen between an own and a shared property already. Files have the names of the application.
            sent.Prefer = sent.Prefer ? `${sent.Prefer}, names=stored` : 'names=stored';
        }
        if (this.#token) {
            sent.Authorization = `Bearer ${this.#token}`;
        }
        const isFile = body instanceof Blob;
        if (body !== undefined && !isFile) {
            sent['Content-Type'] ??= 'application/json';
        }
        let response;
        try {
            // A redirect leads to a login page, which is no answer to a script.
            response = await fetch(url, {
                method,
                headers: sent,
                body: isFile ? body : JSON.stringify(body),
                redirect: 'manual',
                signal,
            });
        } catch (failure) {
            throw signal?.aborted ? failure : new Unreachable(failure, method !== 'GET' && !query.dryRun);
        }
        setBy(response);
        const { ok, type, status } = response;
        if (ok) {
            return response;
        } else if (type === 'opaqueredirect' || status === 401 || status === 499) {
            const challenge = response.headers.get('WWW-Authenticate') ?? '';
            throw new LoginNeeded(/bearer/i.test(challenge) && !/basic/i.test(challenge));
        }
        throw new Problem(await response.json().catch(() => ({ status, title: `HTTP ${status}` })));
    }
}
