package io.quarkiverse.raftconfig.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;

/**
 * The lanes of one process of a node. A task runs when it begins, but its writes reach the disk, and its results the loop,
 * only at its end: a crash may happen in between.
 */
final class SimExecutors {
    private final VirtualTime time;
    private final SimLoop loop;
    private final Lane store;
    private final Lane files;
    private final Lane notifier;
    private boolean closed;

    /** What the disk does when the task of a lane ends. */
    interface Disk {
        /** How long the next commit takes. */
        long storeMicros();

        /** How long the next file takes. */
        long fileMicros();

        /** The current commit is durable now. */
        void storeSynced();

        /** The current file is durable now. */
        void fileSynced();
    }

    SimExecutors(VirtualTime time, SimLoop loop, Disk disk) {
        this.time = time;
        this.loop = loop;
        this.store = new Lane(disk::storeMicros, disk::storeSynced);
        this.files = new Lane(disk::fileMicros, disk::fileSynced);
        this.notifier = new Lane(() -> 0, () -> {
        });
    }

    /** When the current operations of the disk will end, which may have begun while it was slow. */
    long busyUntilMicros() {
        return Math.max(store.endsAtMicros, files.endsAtMicros);
    }

    /** How many tasks wait for the disk. */
    int waiting() {
        return store.tasks.size() + files.tasks.size();
    }

    NodeExecutors executors() {
        return new NodeExecutors(store, files, notifier, () -> closed = true);
    }

    private final class Lane implements Executor, SimLoop.Lane {
        private final LongSupplier micros;
        private final Runnable synced;
        private final Queue<Runnable> tasks = new ArrayDeque<>();
        private final List<Runnable> news = new ArrayList<>();
        private boolean busy;
        private long endsAtMicros;

        Lane(LongSupplier micros, Runnable synced) {
            this.micros = micros;
            this.synced = synced;
        }

        @Override
        public void execute(Runnable task) {
            if (closed) {
                throw new IllegalStateException("the lanes are closed");
            }
            tasks.add(task);
            if (!busy) {
                busy = true;
                time.schedule(0, this::begin);
            }
        }

        @Override
        public void runWhenDone(Runnable told) {
            news.add(told);
        }

        private void begin() {
            if (loop.isKilled()) {
                return;
            }
            loop.laneAtWork(this);
            try {
                tasks.remove().run();
            } finally {
                loop.laneAtWork(null);
            }
            long takes = micros.getAsLong();
            endsAtMicros = time.nowMicros() + takes;
            time.schedule(takes, this::finish);
        }

        private void finish() {
            if (loop.isKilled()) {
                return;
            }
            synced.run();
            if (loop.isKilled()) {
                // The write had reached the disk, and the node did not learn of it.
                return;
            }
            List<Runnable> told = List.copyOf(news);
            news.clear();
            if (!told.isEmpty()) {
                loop.run(() -> told.forEach(Runnable::run));
            }
            if (tasks.isEmpty()) {
                busy = false;
            } else {
                begin();
            }
        }
    }
}
