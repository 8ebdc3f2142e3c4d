package io.quarkiverse.raftconfig.history;

import org.jspecify.annotations.Nullable;

/**
 * One request of one client, and its outcome.
 *
 * @param name of the property
 * @param key the idempotency key. Operations on one property with the same key are retries of one write, which is done once
 * @param invokedAt before the client sent the request, in any unit of time that never goes back and is the same for all clients
 * @param returnedAt after the response arrived; {@link #NEVER} if the outcome is unknown
 */
public record Operation(String client, String name, Request request, @Nullable String key, long invokedAt, long returnedAt,
        Response response) {

    public static final long NEVER = Long.MAX_VALUE;

    public Operation {
        if (response instanceof Response.Unknown) {
            // The cluster may carry out the request after the client has given up.
            returnedAt = NEVER;
        }
        if (returnedAt < invokedAt) {
            throw new IllegalArgumentException("returned at " + returnedAt + ", before it was invoked at " + invokedAt);
        }
    }

    boolean isWrite() {
        return !(request instanceof Request.Get);
    }

    /** The revision of this property that the operation proves at its moment of effect; 0 if it proves none. */
    long shownRevision() {
        return switch (response) {
            case Response.Done done -> done.revision();
            case Response.Found found -> found.revision();
            case Response.Refused refused -> refused.currentRevision();
            case Response.Absent _,Response.NotDone _,Response.Unknown _ -> 0;
        };
    }

    @Override
    public String toString() {
        return client + " [" + invokedAt + ", " + (returnedAt == NEVER ? "..." : returnedAt) + "] " + name + ": " + request
                + (key == null ? "" : " with key " + key) + ": " + response;
    }
}
