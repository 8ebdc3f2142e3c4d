package io.quarkiverse.raftconfig.cluster.node.snapshot;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.FileThread;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.raft.Input;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.Recovered;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Takes snapshots, so that the log does not grow for ever (§7). Each step begins when the one before it is durable:
 *
 * <pre>
 * loop:   image ─┐                     ┌─ record ──┐            ┌─ core: cut to where? ┐
 * files:         └─ write, sync, rename┘           │            │                      │
 * store:                                           └─ superblock┘                      └─ cut the log
 * </pre>
 *
 * One at a time. If a snapshot can't be written, the disk has failed, and the node stops participating. One that can't be read
 * any more is replaced, because the state is in memory. Lives on the loop.
 */
final class SnapshotTaker extends NodeComponent {
    private final FileThread files;

    private SnapshotPoint newest;
    /** The newest snapshot whose file is complete. */
    private SnapshotPoint written;
    private long writtenSizeBytes;
    private long bytesAtWritten;
    private boolean writing;
    private long orderedIndex;
    private long dropBefore;
    /** A recorded snapshot; older ones are still to be deleted. */
    private @Nullable SnapshotPoint forgetBefore;
    /** What waits for a replacement of the newest snapshot; empty unless that can't be read. */
    private final List<Runnable> afterReplacement = new ArrayList<>();

    /** Just before the first entry of the store's log, and of the core's. */
    private Position storeBase;
    private Position coreBase;
    private boolean compacting;

    SnapshotTaker(SharedNodeServices services, FileThread files, Recovered recovered) {
        super(services);
        this.files = files;
        this.newest = recovered.snapshot();
        this.written = newest;
        this.storeBase = recovered.base();
        this.coreBase = storeBase;
    }

    SnapshotPoint newest() {
        return newest;
    }

    /** A snapshot of a leader has replaced the log. */
    void installed(SnapshotPoint point) {
        newest = point;
        written = point;
        bytesAtWritten = applier.appliedBytes();
        storeBase = point.last();
        coreBase = point.last();
        replaced();
    }

    /** Just before the first entry of the core's log. */
    long coreBase() {
        return coreBase.index();
    }

    /** A snapshot of the state as it is now, or of a later one, is to be taken at once. */
    void order() {
        orderedIndex = applier.lastApplied().index();
        takeIfDue();
    }

    /**
     * The file of a snapshot can't be read. Only the newest is replaced: no start needs an older one, which may be deleted.
     *
     * @param then runs when the newest snapshot is another file
     */
    void replace(SnapshotPoint unreadable, Throwable cause, Runnable then) {
        if (!unreadable.equals(newest)) {
            then.run();
            return;
        }
        if (afterReplacement.isEmpty()) {
            RaftConfigLog.LOG.snapshotUnreadable(self.node().value(), newest.last().index(), reason(cause));
        }
        afterReplacement.add(then);
        takeIfDue();
    }

    /** The message of damage is meant for a start. */
    private static String reason(Throwable unreadable) {
        return unreadable instanceof StoreDamagedException ? "the file is damaged or missing" : unreadable.toString();
    }

    private void replaced() {
        List<Runnable> waiting = List.copyOf(afterReplacement);
        afterReplacement.clear();
        waiting.forEach(Runnable::run);
    }

    /** To be called with every step, when the committed entries are applied. */
    void takeIfDue() {
        // Older snapshots have what was to be dropped there.
        dropBefore = Math.max(dropBefore, applier.historyDroppedAt());
        boolean replaces = !afterReplacement.isEmpty() && written.equals(newest);
        if (!writing && applier.obstacle() == null && (replaces || isDue())) {
            take(replaces);
        }
    }

    private boolean isDue() {
        long newestIndex = newest.last().index();
        long entries = applier.lastApplied().index() - newestIndex;
        return entries > 0
                && (newestIndex < Math.max(dropBefore, orderedIndex) || entries >= services.settings().snapshotEntries()
                        || applier.appliedBytes() - bytesAtWritten >= services.settings().snapshotBytes());
    }

    /** @param replaces whether the newest can't be read. Without entries after it, its file is written again */
    private void take(boolean replaces) {
        long index = applier.lastApplied().index();
        SnapshotPoint point = index == newest.last().index() ? newest : host.core().snapshotPoint(index);
        ConfigState.Image image = applier.image();
        long appliedBytes = applier.appliedBytes();
        writing = true;
        files.run(() -> {
            long begun = services.times().begin();
            long[] sizeBytes = new long[1];
            store.writeSnapshot(point, out -> {
                Counting counting = new Counting(out, files::progressed);
                image.writeTo(counting);
                sizeBytes[0] = counting.count;
            });
            services.times().end(WorkTimeMetrics.Work.SNAPSHOT, "", begun);
            if (replaces) {
                readBack(point);
            }
            return () -> {
                fileWritten(point, sizeBytes[0], appliedBytes);
                if (replaces && point.equals(newest)) {
                    replaced();
                }
            };
        });
    }

    /** A disk that can't return a new file either has failed: more replacements would never end. */
    private void readBack(SnapshotPoint point) throws IOException {
        try {
            store.verifySnapshot(point);
        } catch (StoreDamagedException e) {
            throw new IOException("a snapshot that was just written is damaged", e);
        }
    }

    /**
     * This node has written a snapshot, or received one that covers a part of its log. It is recorded unless there is a newer
     * one.
     */
    void fileWritten(SnapshotPoint point, long sizeBytes, long appliedBytes) {
        if (isNewer(point, written)) {
            written = point;
            writtenSizeBytes = sizeBytes;
            bytesAtWritten = appliedBytes;
            compact();
        } else {
            writing = false;
        }
    }

    private static boolean isNewer(SnapshotPoint one, SnapshotPoint other) {
        return one.last().index() > other.last().index();
    }

    /** The core has cut its log up to {@code to}: the log of the store is cut next. */
    void cutTo(Position to) {
        coreBase = to;
        compact();
    }

    /** Records the newest file, and cuts the log as far as the core has cut its own, in slices, with writes in between. */
    private void compact() {
        if (compacting || (written.equals(newest) && storeBase.equals(coreBase))) {
            return;
        }
        compacting = true;
        SnapshotPoint point = written;
        Position base = coreBase;
        writer.run(() -> {
            Position reached = store.compact(point, base);
            return () -> compacted(point, reached);
        });
    }

    private void compacted(SnapshotPoint point, Position reached) {
        compacting = false;
        if (reached.index() > storeBase.index()) {
            storeBase = reached;
        }
        if (isNewer(point, newest)) {
            recorded(point);
        } else if (!point.equals(newest)) {
            writing = false;
        }
        forget();
        compact();
    }

    private static final class Counting extends FilterOutputStream {
        private final Runnable onWrite;
        private long count;

        Counting(OutputStream out, Runnable onWrite) {
            super(out);
            this.onWrite = onWrite;
        }

        @Override
        public void write(int b) throws IOException {
            out.write(b);
            count++;
            onWrite.run();
        }

        @Override
        public void write(byte[] bytes, int start, int length) throws IOException {
            out.write(bytes, start, length);
            count += length;
            onWrite.run();
        }
    }

    /** The next start begins with this snapshot, so the core may cut its log. */
    private void recorded(SnapshotPoint point) {
        writing = false;
        boolean drops = newest.last().index() < dropBefore && dropBefore <= point.last().index();
        newest = point;
        RaftConfigLog.LOG.snapshotTaken(self.node().value(), point.last().index(), point.last().term());
        if (drops) {
            forgetBefore = point;
        }
        // Without a size, the core keeps nothing of the log before it.
        host.feed(new Input.Snapshotted(point, drops ? 0 : writtenSizeBytes));
        replaced();
    }

    /** Deletes older snapshots and the rest of the log, once the log is cut. */
    private void forget() {
        SnapshotPoint point = forgetBefore;
        if (point != null && storeBase.index() >= dropBefore) {
            forgetBefore = null;
            // After the tasks of the file thread, which may open an older one to send it.
            files.run(() -> () -> writer.run(() -> {
                store.forgetBefore(point);
                return () -> {
                };
            }));
        }
    }
}
