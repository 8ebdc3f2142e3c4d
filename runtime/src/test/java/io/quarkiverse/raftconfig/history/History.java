package io.quarkiverse.raftconfig.history;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The operations of clients, in the order of their invocation. Every property is absent before its first operation.
 * Thread-safe: the time is read under this object's lock, so that the order is that of time.
 */
public final class History {
    private final List<Call> calls = new ArrayList<>();
    private final List<LocalRead> localReads = new ArrayList<>();

    /** Called before the request is sent. */
    public synchronized Call invoke(String client, String name, Request request, @Nullable String key, long now) {
        if (!calls.isEmpty() && now < calls.getLast().invokedAt) {
            throw new IllegalArgumentException("invoked at " + now + ", but another was already invoked at "
                    + calls.getLast().invokedAt);
        }
        Call call = new Call(client, name, request, key, now);
        calls.add(call);
        return call;
    }

    public synchronized void add(LocalRead read) {
        localReads.add(read);
    }

    public synchronized int size() {
        return calls.size();
    }

    /** All operations so far; the outcome of an unanswered one is unknown. */
    public synchronized List<Operation> operations() {
        return calls.stream().map(Call::operation).toList();
    }

    public synchronized List<LocalRead> localReads() {
        return List.copyOf(localReads);
    }

    /** The verdict of the first check that finds a fault. */
    public Verdict verdict() {
        List<Operation> operations = operations();
        Verdict order = RevisionOrder.verdict(operations, localReads());
        return order instanceof Verdict.Violation ? order : Linearizability.verdict(operations);
    }

    /** An operation in progress. */
    public final class Call {
        private final String client;
        private final String name;
        private final Request request;
        private final @Nullable String key;
        private final long invokedAt;
        private long returnedAt = Operation.NEVER;
        private Response response = new Response.Unknown();

        private Call(String client, String name, Request request, @Nullable String key, long invokedAt) {
            this.client = client;
            this.name = name;
            this.request = request;
            this.key = key;
            this.invokedAt = invokedAt;
        }

        /** Called after the response arrived, at most once; never without a response. */
        public void returned(Response response, long now) {
            synchronized (History.this) {
                this.response = response;
                returnedAt = now;
            }
        }

        private Operation operation() {
            return new Operation(client, name, request, key, invokedAt, returnedAt, response);
        }
    }
}
