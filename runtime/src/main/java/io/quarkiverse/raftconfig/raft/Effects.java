package io.quarkiverse.raftconfig.raft;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What one step asks of the host, which carries it out in the order of these components.
 *
 * @param persist to be made durable, in sequence, without delaying the rest; null if nothing changed. The host reports its
 *        completion with {@link Input.Persisted}
 * @param send can be sent at once, before {@code persist} is durable
 * @param sendWhenDurable can be sent only when {@code persist} and every earlier write are durable
 * @param apply newly committed entries for the state machine, in log order. If {@code persist} installs a snapshot, the
 *        state machine gets the snapshot first
 * @param sendSnapshots to peers that lack entries which this node no longer has (§7); each ends with {@link Input.SnapshotSent}
 * @param answers to proposals, reads and other requests
 * @param compactTo the log now starts just after this position: the store can drop all up to it; null if nothing was dropped
 * @param rejections the messages that this step rejected, to be logged
 * @param wakeAtMillis the time at which {@link Input.TimePassed} is due; {@link Long#MAX_VALUE} for never
 */
public record Effects(@Nullable DiskWrite persist, List<Message> send, List<Message> sendWhenDurable, List<Entry> apply,
        List<SendSnapshot> sendSnapshots, List<Answer> answers, @Nullable Position compactTo, List<Rejection> rejections,
        long wakeAtMillis) {
    public Effects {
        send = List.copyOf(send);
        sendWhenDurable = List.copyOf(sendWhenDurable);
        apply = List.copyOf(apply);
        sendSnapshots = List.copyOf(sendSnapshots);
        answers = List.copyOf(answers);
        rejections = List.copyOf(rejections);
    }

    /** @param point of the newest snapshot; a later one serves as well */
    public record SendSnapshot(ReplicaId to, SnapshotPoint point) {
    }
}
