package io.quarkiverse.raftconfig.cluster.node.snapshot;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.FileThread;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.StoredSnapshot;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.Input;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Sends the newest snapshot to peers that need entries which the log does not have any more (§7), one chunk at a time to each
 * peer.
 *
 * <pre>
 *          ┌── the next chunk is expected ──┐
 * open ─ read ── chunk ──→ peer ── answer ──┼── it has all, or needs none ──→ delivered
 *          └── another one is expected ─────┤
 *                                           └── no answer, or rejected ───→ not delivered
 * </pre>
 *
 * A snapshot that was not delivered stays open: if the core requests it again in the same term, it continues with the chunk
 * that the peer expects. Lives on the loop; the file thread reads.
 */
final class SnapshotSender extends NodeComponent {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".node.snapshot.SnapshotSender");
    /** After so many election timeouts without an answer, a chunk is lost. */
    private static final int TIMEOUTS_MAX = 4;
    /** If a peer expects the same chunk again and again, the next attempt waits for its heartbeat. */
    private static final int REPEATS_MAX = 3;

    private final FileThread files;
    private final SnapshotTaker taker;

    private final Map<ReplicaId, Sending> sendings = new TreeMap<>();
    private long lastTransferId;

    SnapshotSender(SharedNodeServices services, FileThread files, SnapshotTaker taker) {
        super(services);
        this.files = files;
        this.taker = taker;
    }

    /**
     * Begins, or continues what was begun in this term. Ends with {@link Input.SnapshotSent}, unless the leadership ends first.
     *
     * @param point the snapshot to send, if none was begun
     * @param baseIndex just before the first entry of the log: an older snapshot is useless
     */
    void send(ReplicaId to, long term, SnapshotPoint point, long baseIndex) {
        Sending open = sendings.get(to);
        if (open != null && open.term == term && open.point.last().index() >= baseIndex) {
            if (!open.active) {
                open.resume();
            }
            return;
        }
        if (open != null) {
            open.close();
        }
        Sending sending = new Sending(to, term, point);
        sendings.put(to, sending);
        sending.resume();
    }

    /** Gives up snapshots of an earlier leadership, and those that were not delivered and are too old now. */
    void keepUpWith(boolean leads, long term, long baseIndex) {
        if (sendings.isEmpty()) {
            return;
        }
        for (Sending sending : List.copyOf(sendings.values())) {
            boolean useless = !sending.active && sending.point.last().index() < baseIndex;
            if (!leads || sending.term != term || useless) {
                sending.close();
            }
        }
    }

    void halt() {
        keepUpWith(false, 0, 0);
    }

    private final class Sending {
        private final ReplicaId to;
        private final long term;
        private final SnapshotPoint point;
        private final long transferId = ++lastTransferId;
        private boolean active;
        private int repeats;
        /** How much the peer has had of it, and whether this has grown since the last {@link #resume}. */
        private long furthest;
        private boolean advanced;

        /** The chunk that is sent now, or next. */
        private PeerRequest.@Nullable InstallSnapshot chunk;

        /** Used by the file thread alone. */
        private @Nullable StoredSnapshot file;
        private long filePosition;

        Sending(ReplicaId to, long term, SnapshotPoint point) {
            this.to = to;
            this.term = term;
            this.point = point;
        }

        void resume() {
            active = true;
            advanced = false;
            repeats = 0;
            if (chunk == null) {
                read(0);
            } else {
                send(chunk);
            }
        }

        private boolean isOpen() {
            return sendings.get(to) == this;
        }

        private void read(long from) {
            files.run(() -> {
                StoredSnapshot source = openAt(from);
                byte[] bytes = source.content().readNBytes(services.settings().snapshotChunkBytes());
                filePosition += bytes.length;
                CRC32C checksum = new CRC32C();
                checksum.update(bytes);
                PeerRequest.InstallSnapshot read = new PeerRequest.InstallSnapshot(term, transferId, point, source.sizeBytes(),
                        source.crc(), from, Bytes.wrap(bytes), (int) checksum.getValue());
                return () -> {
                    if (isOpen()) {
                        send(read);
                    }
                };
            }, this::couldNotRead);
        }

        private StoredSnapshot openAt(long position) throws IOException {
            StoredSnapshot source = file;
            if (source == null || filePosition > position) {
                closeFile();
                // With a wrong size the peer would reject the first chunk, and the damage at the end would never be read.
                store.verifySnapshot(point);
                source = store.readSnapshot(point);
                file = source;
                filePosition = 0;
            }
            source.content().skipNBytes(position - filePosition);
            filePosition = position;
            return source;
        }

        private void closeFile() throws IOException {
            if (file != null) {
                file.close();
                file = null;
            }
        }

        /** The core learns of it when there is a snapshot to send instead, so that the peer is not blamed for the wait. */
        private void couldNotRead(Throwable cause) {
            if (!isOpen()) {
                return;
            }
            if (cause instanceof StoreDamagedException || cause instanceof IOException) {
                taker.replace(point, cause, this::giveUp);
            } else {
                close();
                files.failed(cause);
            }
        }

        private void giveUp() {
            if (isOpen()) {
                close();
                ended(false);
            }
        }

        private static long end(PeerRequest.InstallSnapshot chunk) {
            return chunk.offset() + chunk.chunk().length();
        }

        private void send(PeerRequest.InstallSnapshot next) {
            chunk = next;
            long timeoutMillis = (long) TIMEOUTS_MAX * services.settings().raft().electionTimeoutMillis();
            availability.whenDone(transport.request(to.node(), next, timeoutMillis),
                    (response, failure) -> answered(next, response));
        }

        private void answered(PeerRequest.InstallSnapshot sent, @Nullable PeerResponse response) {
            if (!isOpen()) {
                return;
            }
            switch (response) {
                case PeerResponse.SnapshotInstalled _ -> {
                    close();
                    ended(true);
                }
                case PeerResponse.SnapshotChunk expected when goesOn(expected.nextOffset(), sent) -> {
                    advanced |= expected.nextOffset() > furthest;
                    furthest = Math.max(furthest, expected.nextOffset());
                    if (expected.nextOffset() == sent.offset()) {
                        send(sent);
                    } else {
                        read(expected.nextOffset());
                    }
                }
                case null, default -> {
                    LOG.debugf("The snapshot for %s stopped at byte %d of %d", to, sent.offset(), sent.sizeBytes());
                    // The peer may have every byte, and make them durable and read them: this can take longer than any chunk before.
                    advanced |= response == null && end(sent) == sent.sizeBytes();
                    ended(false);
                }
            }
        }

        private boolean goesOn(long next, PeerRequest.InstallSnapshot sent) {
            repeats = next == end(sent) ? 0 : repeats + 1;
            return next >= 0 && next < sent.sizeBytes() && repeats <= REPEATS_MAX;
        }

        private void ended(boolean delivered) {
            active = false;
            host.feed(new Input.SnapshotSent(to, point, delivered, advanced));
        }

        void close() {
            sendings.remove(to, this);
            files.run(() -> {
                closeFile();
                return null;
            }, failure -> LOG.debugf(failure, "A snapshot that was read could not be closed"));
        }
    }
}
