package io.quarkiverse.raftconfig.runtime.source;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;

/** A part of the application that gets new values while it runs, such as its live values or its beans. Thread-safe. */
public interface LiveComponent {
    /**
     * Begins to use {@code state}, or a later one. Called on the notifier thread, possibly more than once for a state.
     *
     * @return completes when the part uses the values, or has failed to
     */
    CompletableFuture<Void> update(StateWithTrial state);

    /**
     * Whether this part has read {@code name}, and reads it again after a change.
     *
     * @param name without a profile
     */
    boolean rereads(String name);

    /** As {@link #rereads}, without what only the setting {@code live} has made live. */
    default boolean asksFor(String name) {
        return rereads(name);
    }

    /** Whether {@link #update} can't complete before the calling thread has gone on, because it creates a bean. */
    default boolean needsThisThread() {
        return false;
    }

    /** The places that keep earlier values, because they can't use the present ones. */
    Stream<RejectedValues> rejections();

    /** The places among the {@link #rejections} that have no earlier values to keep, so that each call of them fails. */
    default Stream<String> unusablePlaces() {
        return Stream.empty();
    }
}
