package io.quarkiverse.raftconfig.cluster.node.snapshot;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.zip.CRC32C;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.FileThread;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.SnapshotSink;
import io.quarkiverse.raftconfig.cluster.ports.StoredSnapshot;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.raft.Input;
import io.quarkiverse.raftconfig.raft.RaftCore;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Writes the chunks of a snapshot that a leader sends (§7) to a file, in order. Only a chunk at offset 0 begins a transfer. Any
 * other chunk that does not fit is answered with the expected offset, so that duplicated, lost and reordered chunks have no
 * effect. A transfer of a later term, or a later one of the same leader, replaces the one before.
 *
 * <pre>
 * loop:   chunk ─┐         ┌─ the next ...       ┌─ core: install it? ─→ store, applier
 * files:         └─ write ─┘      last: sync, read state ┘
 * </pre>
 *
 * One transfer at a time, with one chunk in memory. Lives on the loop; the file thread writes, and reads the state.
 */
final class SnapshotReceiver extends NodeComponent {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".node.snapshot.SnapshotReceiver");
    /** A state may have 1 GiB, and its history too. A larger snapshot is rejected, so that it does not fill the disk. */
    private static final long SNAPSHOT_BYTES_MAX = 3L << 30;

    private final FileThread files;
    private final Repair repair;

    private @Nullable Transfer transfer;
    /** A complete snapshot, until the core has decided whether to install it. */
    private @Nullable Received received;
    private boolean halted;
    /** Written by a later version: its chunks are rejected if it is sent again. */
    private @Nullable SnapshotPoint unreadable;

    /** Uses a snapshot that replaces a wrong state. */
    interface Repair {
        void with(SnapshotPoint point, ConfigState state, long sizeBytes);
    }

    private record Received(SnapshotPoint point, ConfigState state) {
    }

    /** What all chunks of one transfer have in common. */
    private record Key(ReplicaId from, long term, long transferId, SnapshotPoint point, long sizeBytes, int crc) {
        static Key of(ReplicaId from, PeerRequest.InstallSnapshot chunk) {
            return new Key(from, chunk.term(), chunk.transferId(), chunk.point(), chunk.sizeBytes(), chunk.crc());
        }

        boolean isBefore(Key other) {
            return term < other.term || (term == other.term && transferId < other.transferId);
        }
    }

    SnapshotReceiver(SharedNodeServices services, FileThread files, Repair repair) {
        super(services);
        this.files = files;
        this.repair = repair;
    }

    CompletionStage<PeerResponse> take(ReplicaId from, PeerRequest.InstallSnapshot chunk) {
        RaftCore core = host.core();
        if (halted || chunk.term() < core.term()) {
            return PeerResponse.failed(RequestFailure.NO_LEADER, "another leads, in term " + core.term());
        }
        if (chunk.point().last().index() <= core.commitIndex() && !awaits(chunk.point())) {
            host.feed(new Input.SnapshotReceived(from, chunk.term(), chunk.point()));
            return done(new PeerResponse.SnapshotInstalled());
        }
        if (chunk.point().equals(unreadable)) {
            return PeerResponse.failed(RequestFailure.NO_LEADER, "this version can't read this snapshot");
        }
        if (!isPossible(chunk)) {
            return PeerResponse.failed(RequestFailure.NO_LEADER, "this is not a part of a snapshot");
        }
        Key key = Key.of(from, chunk);
        Transfer current = transfer;
        if (current == null || !current.key.equals(key)) {
            if (current != null && key.isBefore(current.key)) {
                return PeerResponse.failed(RequestFailure.NO_LEADER, "a later snapshot is being received");
            } else if (chunk.offset() != 0) {
                return done(new PeerResponse.SnapshotChunk(0));
            }
            giveUp();
            current = new Transfer(key);
            transfer = current;
        }
        return current.take(chunk);
    }

    /**
     * The state of the snapshot that the core has just decided to install.
     *
     * @throws IllegalStateException if it was not received
     */
    ConfigState state(SnapshotPoint point) {
        Received now = received;
        if (now == null || !now.point.equals(point)) {
            throw new IllegalStateException("no snapshot at " + point.last() + " was received");
        }
        return now.state;
    }

    /** Whether this node needs the state at {@code point} though it has later entries. */
    private boolean awaits(SnapshotPoint point) {
        return applier.awaitsState() && point.last().index() >= applier.lastApplied().index();
    }

    /** Gives up a snapshot that the log has reached. */
    void keepUpWith(long commitIndex) {
        if (transfer != null && transfer.key.point.last().index() <= commitIndex && !awaits(transfer.key.point)) {
            giveUp();
        }
    }

    void halt() {
        halted = true;
        giveUp();
    }

    private void giveUp() {
        if (transfer != null) {
            transfer.close();
            transfer = null;
        }
    }

    private static boolean isPossible(PeerRequest.InstallSnapshot chunk) {
        long length = chunk.chunk().length();
        return length > 0 && chunk.sizeBytes() <= SNAPSHOT_BYTES_MAX && chunk.offset() >= 0
                && chunk.offset() <= chunk.sizeBytes() - length;
    }

    private static CompletionStage<PeerResponse> done(PeerResponse response) {
        return CompletableFuture.completedFuture(response);
    }

    private final class Transfer {
        private final Key key;
        private long nextOffset;
        /** The answer to the chunk that is being written, and to its duplicates; null for none. */
        private @Nullable CompletableFuture<PeerResponse> writing;

        /** Used by the file thread alone. */
        private @Nullable SnapshotSink sink;
        private final CRC32C crc = new CRC32C();

        Transfer(Key key) {
            this.key = key;
        }

        CompletionStage<PeerResponse> take(PeerRequest.InstallSnapshot chunk) {
            if (writing != null) {
                return writing;
            }
            byte[] bytes = chunk.chunk().toArray();
            if (chunk.offset() != nextOffset || checksum(bytes) != chunk.chunkCrc()) {
                return done(new PeerResponse.SnapshotChunk(nextOffset));
            }
            CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
            writing = answer;
            files.run(() -> write(bytes, chunk.offset() + bytes.length, answer),
                    failure -> failed(answer, () -> files.failed(failure)));
            return answer;
        }

        /** On the file thread. Returns what follows on the loop. */
        private Runnable write(byte[] bytes, long end, CompletableFuture<PeerResponse> answer) throws IOException {
            SnapshotSink open = sink;
            if (open == null) {
                open = store.receiveSnapshot(key.point);
                sink = open;
            }
            open.write(bytes);
            crc.update(bytes);
            if (end < key.sizeBytes) {
                return () -> written(end, answer);
            } else if ((int) crc.getValue() != key.crc) {
                return () -> isDamaged(answer);
            }
            open.finish();
            return readState(answer);
        }

        private Runnable readState(CompletableFuture<PeerResponse> answer) throws IOException {
            try (StoredSnapshot stored = store.readSnapshot(key.point)) {
                ConfigState state = ConfigState.read(stored.content());
                if (state.published().lastApplied() != key.point.last().index()) {
                    throw new IOException("the state is of index " + state.published().lastApplied());
                }
                return () -> complete(state, answer);
            } catch (MalformedStateException e) {
                return () -> failed(answer, () -> {
                    unreadable = key.point;
                    applier.stop(new DegradedStatus(DegradedStatus.Cause.LATER_VERSION, "peer " + key.from.node()
                            + " has sent a snapshot that this version can't read: start this node with the version that wrote it ("
                            + e.getMessage() + ")"));
                });
            }
        }

        private void written(long end, CompletableFuture<PeerResponse> answer) {
            nextOffset = end;
            writing = null;
            answer.complete(new PeerResponse.SnapshotChunk(end));
        }

        private void isDamaged(CompletableFuture<PeerResponse> answer) {
            LOG.debugf("The snapshot at %s of %s does not match its checksum", key.point.last(), key.from);
            if (transfer == this) {
                giveUp();
            }
            answer.complete(new PeerResponse.SnapshotChunk(0));
        }

        private void failed(CompletableFuture<PeerResponse> answer, Runnable onCurrent) {
            answer.complete(new PeerResponse.Failed(RequestFailure.OUTCOME_UNKNOWN, "the snapshot could not be taken"));
            if (transfer == this) {
                giveUp();
                onCurrent.run();
            }
        }

        private void complete(ConfigState state, CompletableFuture<PeerResponse> answer) {
            if (transfer != this) {
                answer.complete(
                        new PeerResponse.Failed(RequestFailure.NO_LEADER, "the log or a later snapshot has overtaken it"));
                return;
            }
            transfer = null;
            if (key.point.last().index() <= host.core().commitIndex()) {
                repair.with(key.point, state, key.sizeBytes);
                answer.complete(new PeerResponse.SnapshotInstalled());
                return;
            }
            received = new Received(key.point, state);
            host.feed(new Input.SnapshotReceived(key.from, key.term, key.point));
            received = null;
            answer.complete(new PeerResponse.SnapshotInstalled());
        }

        void close() {
            files.run(() -> {
                if (sink != null) {
                    sink.close();
                }
                return null;
            }, failure -> LOG.debugf(failure, "A snapshot that was given up could not be closed"));
        }

        private static int checksum(byte[] bytes) {
            CRC32C checksum = new CRC32C();
            checksum.update(bytes);
            return (int) checksum.getValue();
        }
    }
}
