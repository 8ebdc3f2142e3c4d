package io.quarkiverse.raftconfig.fleet.followers.ports;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Connects followers with the nodes that serve them. A node serves through its followers' port, and follows over links that it
 * dials; it can do both.
 * <p>
 * All methods are called on the loop that the transport was created with, and so are all methods of its links and listeners.
 * That loop is not the one of the algorithm.
 */
public interface FeedTransport {
    /**
     * Opens the followers' port. Called at most once.
     *
     * @param accepted receives each link of a follower that has proved that it may follow
     * @return the port; if it can't be opened, fails with an exception whose message is for the operator
     */
    CompletionStage<Integer> open(Consumer<FeedLink> accepted);

    /**
     * Connects to a node that serves. The name is resolved each time. If it has several addresses, they are tried in random
     * order.
     *
     * @param address {@code host:port}
     * @return the link; if no address has a node that can be followed, fails with an {@link UnreachableException}
     * @throws IllegalArgumentException if the address has another form
     */
    CompletionStage<FeedLink> dial(String address);

    /** The numeric addresses that {@link #dial} would try, as in {@link FeedLink#address}. Never fails, but may be empty. */
    default CompletionStage<List<String>> resolve(String address) {
        return CompletableFuture.completedFuture(List.of(address));
    }

    /** Accepts no more connections, so that followers try another node at once. The links stay open. */
    default void closePort() {
    }

    /**
     * Closes the port, all links, and what is being dialled.
     *
     * @return completes when all is closed
     */
    CompletionStage<Void> close();

    /** No node can be followed at the dialled address. The message is the reason in plain words, without an address. */
    final class UnreachableException extends RuntimeException {
        private final Kind kind;

        public enum Kind {
            /** Nothing has accepted a connection. */
            DOWN,
            /** A connection has ended during its handshake. */
            FAILED,
            /** Something has answered, but the address or the credentials are wrong. */
            REJECTED
        }

        public UnreachableException(String reason, Kind kind) {
            super(reason);
            this.kind = kind;
        }

        public boolean isRejection() {
            return kind == Kind.REJECTED;
        }

        public boolean isDown() {
            return kind == Kind.DOWN;
        }
    }
}
