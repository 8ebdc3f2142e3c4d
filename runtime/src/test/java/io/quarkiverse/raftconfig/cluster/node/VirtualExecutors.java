package io.quarkiverse.raftconfig.cluster.node;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** The lanes of one node on virtual time. Each runs one task at a time, and every task takes a while. */
final class VirtualExecutors {
    private final VirtualTime time;
    private final Lane store;
    private final Lane files;
    private final Lane notifier;
    private long nextStoreMicros = -1;
    private UnaryOperator<Runnable> storeDelay = UnaryOperator.identity();
    private long storeBusyUntilMicros;
    private boolean storeHeld;
    private boolean filesHeld;
    private boolean killed;
    private boolean closed;

    /** @param storeMicros how long the next commit takes; drawn when it begins */
    VirtualExecutors(VirtualTime time, LongSupplier storeMicros) {
        this.time = time;
        this.store = new Lane(() -> {
            long micros = nextStoreMicros < 0 ? storeMicros.getAsLong() : nextStoreMicros;
            nextStoreMicros = -1;
            return micros + Math.max(0, storeBusyUntilMicros - time.nowMicros());
        });
        this.files = new Lane(() -> 5_000);
        this.notifier = new Lane(() -> 0);
    }

    /** The next commit is slow, once. */
    void nextStoreTaskTakes(long micros) {
        nextStoreMicros = micros;
    }

    /** From now on each commit takes so much longer, after it has taken its writes: later ones wait for the next commit. */
    void delayStore(SimLoop loop, long millis) {
        storeDelay = commit -> () -> {
            storeBusyUntilMicros = time.nowMicros() + millis * 1_000;
            loop.reportLate(commit, millis * 1_000);
        };
    }

    /** No commit ends until {@link #releaseStore}. */
    void holdStore() {
        storeHeld = true;
    }

    void releaseStore() {
        storeHeld = false;
        store.finishIfDue();
    }

    /** No snapshot is written or read until {@link #releaseFiles}. */
    void holdFiles() {
        filesHeld = true;
    }

    void releaseFiles() {
        filesHeld = false;
        files.finishIfDue();
    }

    /** Loses every unfinished task, like a crash. */
    void kill() {
        killed = true;
    }

    boolean isClosed() {
        return closed;
    }

    NodeExecutors executors() {
        return new NodeExecutors(store, files, notifier, () -> closed = true);
    }

    private final class Lane implements Executor {
        private final LongSupplier micros;
        private final Queue<Runnable> tasks = new ArrayDeque<>();
        private boolean busy;
        private boolean due;

        Lane(LongSupplier micros) {
            this.micros = micros;
        }

        @Override
        public void execute(Runnable task) {
            if (closed) {
                throw new IllegalStateException("the lanes are closed");
            }
            tasks.add(task);
            if (!busy) {
                begin();
            }
        }

        private void begin() {
            busy = true;
            time.schedule(micros.getAsLong(), this::finish);
        }

        private void finish() {
            due = true;
            finishIfDue();
        }

        private void finishIfDue() {
            if (killed || !due || (storeHeld && this == store) || (filesHeld && this == files)) {
                return;
            }
            due = false;
            try {
                (this == store ? storeDelay.apply(tasks.remove()) : tasks.remove()).run();
            } finally {
                busy = false;
                if (!tasks.isEmpty()) {
                    begin();
                }
            }
        }
    }
}
