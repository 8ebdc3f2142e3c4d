package io.quarkiverse.raftconfig.cluster.ports;

import java.io.IOException;
import java.io.OutputStream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * What one node remembers across a crash: its identity, its term and vote, what it promised while a cluster was founded, its
 * log, and its snapshots. It is read once, at the start. After that the store thread alone calls {@link #persist},
 * {@link #compact} and {@link #forgetBefore}, and the file thread alone calls {@link #writeSnapshot}, {@link #receiveSnapshot}
 * and {@link #readSnapshot}. Neither is ever interrupted.
 */
public interface RaftStore extends AutoCloseable {
    /** As found when the store was opened. An empty directory becomes an empty store with a new storage id. */
    NodeIdentity identity();

    /** The founding record as found when the store was opened; null for none. */
    @Nullable
    FoundingRecord founding();

    /** Whether a {@link StoreWrite} has ever recorded that this replica is a member. */
    boolean hasBeenMember();

    /**
     * Term, vote, snapshot and log as found when the store was opened. The store does not keep the entries.
     *
     * @throws IllegalStateException if called a second time
     */
    Recovered recovered();

    /**
     * Opens the snapshot written for {@code point}. The newest one and the one before it can be read, also while others are
     * written.
     *
     * @throws StoreDamagedException if it is damaged or missing; also while it is read
     */
    StoredSnapshot readSnapshot(SnapshotPoint point) throws IOException;

    /** Reads the whole snapshot, and throws as {@link #readSnapshot}. Only its end confirms its size and its checksum. */
    default void verifySnapshot(SnapshotPoint point) throws IOException {
        try (StoredSnapshot stored = readSnapshot(point)) {
            stored.content().transferTo(OutputStream.nullOutputStream());
        }
    }

    /**
     * Makes several writes durable: all of them or, after a crash, none.
     * <p>
     * Stored entries from the first appended index on are discarded first (§5.3: a follower deletes conflicting entries).
     * A snapshot to install becomes the newest, and the whole log is discarded before anything is appended: the log then
     * begins, and is committed, where the snapshot ends (§7).
     * <p>
     * On return the write survives a power cut (figure 2). The recorded commit index never decreases, except to the last entry.
     *
     * @throws IllegalArgumentException if the entries would leave a gap, lower a term, or discard an entry that the snapshot
     *         covers, if the node's term would fall or the vote of a term change, if the cluster id would change, or if the
     *         snapshot to install was not written, or ends at or before what is recorded as committed; nothing was written, and
     *         the store goes on
     * @throws java.io.UncheckedIOException if the disk fails, now or at any call before: the store is then closed for good,
     *         because a node that cannot remember must not vote. The write may or may not be there at the next start
     */
    void persist(StoreWrite write);

    /**
     * Writes a snapshot file. On return it survives a power cut, but it is used only once {@link #compact} has recorded it. It
     * replaces a file for the same point atomically.
     *
     * @param content writes the bytes; called once, on the calling thread
     * @throws IOException if the disk or {@code content} fails; log and older snapshots are unchanged
     */
    void writeSnapshot(SnapshotPoint point, SnapshotContent content) throws IOException;

    /** Begins the file of a snapshot that a leader sends. The one before must be finished or closed. */
    SnapshotSink receiveSnapshot(SnapshotPoint point) throws IOException;

    /**
     * Records the snapshot written for {@code point} as the newest one, and drops the log up to {@code base}, or a part of
     * that: a long prefix takes several calls, so that writes in between do not wait for all of it. The snapshot that was the
     * newest before can be read until the next one is recorded.
     *
     * @param point of an entry that is in the log, at or after the present snapshot
     * @param base the new place just before the first entry; at or before {@code point.last()}. The present base leaves the
     *        log as it is
     * @return the new place just before the first entry; {@code base} when all of the prefix is dropped
     * @throws IllegalArgumentException if no snapshot was written for {@code point}, or either is not in the log; nothing was
     *         changed
     * @throws java.io.UncheckedIOException as {@link #persist}
     */
    Position compact(SnapshotPoint point, Position base);

    /**
     * Deletes what must not be readable any more, for instance a secret: all snapshots before {@code point}, the newest one,
     * and what is left of the dropped log. Freed blocks of the disk may still contain it.
     *
     * @throws java.io.UncheckedIOException as {@link #persist}
     */
    default void forgetBefore(SnapshotPoint point) {
        // A store in memory keeps nothing of it.
    }

    /**
     * Checks that nobody has deleted a file of the store. {@link #persist} checks the file that it writes. From any thread, but
     * it may fail by mistake while a snapshot is being replaced.
     *
     * @throws java.nio.file.NoSuchFileException if a start would not find the store
     */
    default void requirePresent() throws IOException {
        // A store in memory can't be deleted.
    }

    /**
     * Idempotent, and from any thread. A snapshot that is being written fails. On return nothing is written any more, so that
     * another store can be opened in the same directory.
     */
    @Override
    void close();

    interface SnapshotContent {
        void writeTo(OutputStream out) throws IOException;
    }
}
