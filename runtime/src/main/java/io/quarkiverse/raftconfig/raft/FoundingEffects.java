package io.quarkiverse.raftconfig.raft;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

/**
 * What one step of a {@link Founding} asks of the host.
 *
 * @param persist to be made durable; null if nothing changed
 * @param sendWhenDurable can be sent only when {@code persist} and every earlier write are durable
 * @param found the voters of the cluster that this node founds now, itself included; null if it founds none now. Returned
 *        once: the host makes {@link Recovered#founded}, the cluster id and the hard state durable in one commit
 * @param wakeAtMillis the time at which {@link FoundingInput.TimePassed} is due; {@link Long#MAX_VALUE} for never
 */
public record FoundingEffects(@Nullable FoundingRecord persist, List<Outgoing> sendWhenDurable,
        @Nullable SortedSet<ReplicaId> found, long wakeAtMillis) {
    public FoundingEffects {
        sendWhenDurable = List.copyOf(sendWhenDurable);
        found = found == null ? null : Collections.unmodifiableSortedSet(new TreeSet<>(found));
    }

    /** A message for the node {@code to}, whatever its incarnation. */
    public record Outgoing(NodeId to, FoundingMessage message) {
    }
}
