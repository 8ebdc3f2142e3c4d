package io.quarkiverse.raftconfig.raft;

/** All that can happen to a {@link Founding}. */
public sealed interface FoundingInput {
    /** Time has passed: fed at boot, and at {@link FoundingEffects#wakeAtMillis}. */
    record TimePassed() implements FoundingInput {
    }

    /** @param from the incarnation that the connection's handshake named */
    record Received(ReplicaId from, FoundingMessage message) implements FoundingInput {
    }

    /** A peer was connected. It belongs to a cluster if {@code hasData}. */
    record Connected(ReplicaId peer, boolean hasData) implements FoundingInput {
    }

    /** This node belongs to a cluster now: it has its first membership entry. */
    record Joined() implements FoundingInput {
    }
}
