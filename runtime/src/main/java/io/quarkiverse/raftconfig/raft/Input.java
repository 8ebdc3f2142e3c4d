package io.quarkiverse.raftconfig.raft;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

/** All that can happen to a node. */
public sealed interface Input {
    /** Time has passed: fed at boot, and at the time that {@link Effects#wakeAtMillis} names. */
    record TimePassed() implements Input {
    }

    record Received(Message message) implements Input {
    }

    /**
     * A write and all writes before it are durable. A repeated report only shows that the disk still answers.
     *
     * @param sequence {@link DiskWrite#sequence()}
     * @param term {@link DiskWrite#term()}: a late report can't release a newer write
     */
    record Persisted(long sequence, long term) implements Input {
    }

    /** Commands for the log, in this order. Each is answered by an {@link Answer} with its ticket. */
    record Propose(List<Proposal> proposals) implements Input {
        public Propose {
            proposals = List.copyOf(proposals);
        }
    }

    /** @param ticket chosen by the host, unique among all its requests */
    record Proposal(long ticket, Bytes command) {
    }

    /** Asks up to which index the state must be applied for a linearizable read (§8, thesis §6.4). */
    record Read(long ticket) implements Input {
    }

    /**
     * Asks for {@code target} as the new membership (§6). The answer is {@link Answer.MembershipChanged} once it is
     * committed, {@link Answer.Refused} if the membership is unchanged, or {@link Answer.MembershipUnknown}.
     *
     * @param membershipIndex of the membership from which {@code target} was computed; rejected if that is not the latest
     * @param target not joint, with at least one voter, and with one replica per node
     */
    record ChangeMembership(long ticket, long membershipIndex, Membership target) implements Input {
        /** @throws IllegalArgumentException if a cluster can't settle in {@code target} */
        public ChangeMembership {
            SortedSet<NodeId> nodes = new TreeSet<>();
            target.replicas().forEach(replica -> nodes.add(replica.node()));
            if (target.isBlank() || target.isJoint() || nodes.size() < target.replicas().size()) {
                throw new IllegalArgumentException("no membership to change to: " + target);
            }
        }
    }

    /**
     * Asks for another leader (thesis §3.10). The answer is {@link Answer.Transferred}, or {@link Answer.Refused} after an
     * election timeout at the latest.
     *
     * @param to a voter other than this node; null for the one with the longest log
     */
    record Transfer(long ticket, @Nullable ReplicaId to) implements Input {
    }

    /**
     * There is no connection to {@code peer}, and a reconnect failed: messages in flight to it are lost. If the peer leads,
     * this is a hint that it is gone. Safety never depends on it.
     */
    record Unreachable(ReplicaId peer) implements Input {
    }

    /**
     * A snapshot that covers the log up to {@code point} is durable, so that a prefix of the log can be dropped.
     *
     * @param sizeBytes of the snapshot: a member that lacks more of the log than that is better served by the snapshot. 0 to
     *        keep nothing of the log up to {@code point}, even if a member lacks it
     */
    record Snapshotted(SnapshotPoint point, long sizeBytes) implements Input {
    }

    /**
     * A leader's snapshot was received completely (§7). It is durable, but not in effect: {@link DiskWrite#install} may follow.
     *
     * @param term in which {@code from} sent it
     */
    record SnapshotReceived(ReplicaId from, long term, SnapshotPoint point) implements Input {
    }

    /**
     * The transfer that {@link Effects#sendSnapshots} requested has ended.
     *
     * @param point of the snapshot that was sent
     * @param delivered whether the peer has received all of it, or no longer needs it
     * @param advanced if not delivered, whether the peer has more of it than ever before: the next transfer continues there
     */
    record SnapshotSent(ReplicaId peer, SnapshotPoint point, boolean delivered, boolean advanced) implements Input {
    }
}
