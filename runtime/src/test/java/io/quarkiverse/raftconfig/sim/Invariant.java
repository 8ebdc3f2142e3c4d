package io.quarkiverse.raftconfig.sim;

import java.util.function.Supplier;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Something that must hold after every event. An invariant overrides the events that it needs, and throws a {@link Violation}.
 */
abstract class Invariant {
    /** A process has started with what it has stored. */
    void started(SimNode node) {
    }

    /** {@code from} has sent a message, which may be lost. */
    void sent(SimNode from, Message message) {
    }

    void sent(SimNode from, FoundingMessage message) {
    }

    /** A write was passed to the disk; a crash may undo it until it is durable. */
    void persisting(SimNode node, StoreWrite write) {
    }

    /** {@code node.disk()} now contains {@code write}. */
    void durable(SimNode node, StoreWrite write) {
    }

    /** A leader's snapshot was received completely, and is not durable yet. */
    void snapshotReceived(SimNode node, SnapshotPoint point, Bytes content) {
    }

    void snapshotWritten(SimNode node, SnapshotPoint point, Bytes content) {
    }

    /** The status of the node after an event, and the one before it. */
    void stepped(SimNode node, MemberStatus before, MemberStatus now) {
    }

    /** Readers on {@code node} see another state than before. */
    void shown(SimNode node, PublishedState before, PublishedState now) {
    }

    /** A client's write was acknowledged; {@code revision} is that of the state after it. */
    void acknowledged(long revision) {
    }

    /** A linearizable read has returned. When it began, the acknowledged writes had reached {@code revisionAtInvocation}. */
    void read(SimNode node, long revisionAtInvocation, PublishedState found) {
    }

    final void require(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw new Violation(getClass().getSimpleName(), otherwise.get());
        }
    }

    /** The term in which this message proves that its sender leads; 0 if it does not. */
    static long termOfLeader(Message message) {
        boolean leads = message instanceof Message.AppendEntries || message instanceof Message.Heartbeat
                || message instanceof Message.CommitAdvanced;
        return leads ? message.term() : 0;
    }
}
