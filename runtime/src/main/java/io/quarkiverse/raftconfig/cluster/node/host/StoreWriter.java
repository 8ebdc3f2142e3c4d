package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.raft.Entry;

/**
 * Gives writes to the store thread, in order. The writes that arrive during a commit are made durable together by the next one,
 * with one sync of the disk (group commit).
 *
 * <pre>
 * loop:          w1   w2 w3 w4           w5
 * store thread:  [ commit w1 ][ commit w2+w3+w4 ][ commit w5 ]
 * loop:                       w1 durable         w2, w3, w4 durable
 * </pre>
 *
 * After a failure the store is not used again.
 */
public final class StoreWriter {
    /** So that a commit fits into the journal of the store. A larger write is committed alone. */
    private static final int GROUP_BYTES_MAX = 4 << 20;

    private final RaftStore store;
    private final Executor executor;
    private final NodeEventLoop loop;
    private final WorkTimeMetrics times;
    private final Runnable onCommit;
    private final Consumer<Throwable> onFailure;

    private final Queue<Job> jobs = new ConcurrentLinkedQueue<>();
    private final AtomicInteger openJobs = new AtomicInteger();

    /** Used by the store thread only. */
    private boolean failed;

    /** Used by the loop only: the time at which each unfinished job was given. */
    private final Queue<Long> givenMillis = new ArrayDeque<>();
    private boolean closing;

    /**
     * @param write null for other work, which is done alone
     * @param work runs on the store thread, after the write, and returns what runs on the loop afterwards
     * @param closes whether it is also done after a failure
     */
    private record Job(@Nullable StoreWrite write, Supplier<Runnable> work, boolean closes) {
    }

    /**
     * @param onCommit runs on the loop when a commit is durable, after the callbacks of its writes
     * @param onFailure runs on the loop when the store has failed. Nothing becomes durable after that
     */
    public StoreWriter(RaftStore store, Executor executor, NodeEventLoop loop, WorkTimeMetrics times, Runnable onCommit,
            Consumer<Throwable> onFailure) {
        this.store = store;
        this.executor = executor;
        this.loop = loop;
        this.times = times;
        this.onCommit = onCommit;
        this.onFailure = onFailure;
    }

    /** @param durable runs on the loop once {@code write} and all before it are durable; never, if the store fails */
    public void write(StoreWrite write, Runnable durable) {
        give(new Job(write, () -> durable, false));
    }

    /** @param work uses the store in order with the writes, and returns what runs on the loop afterwards */
    public void run(Supplier<Runnable> work) {
        give(new Job(null, work, false));
    }

    /**
     * Closes the store after all that was given before; what is given after it is dropped.
     *
     * @param afterwards runs on the store thread, whatever the loop does by then
     * @param closed runs on the loop
     */
    public void close(Runnable afterwards, Runnable closed) {
        give(new Job(null, () -> {
            try {
                store.close();
            } finally {
                afterwards.run();
            }
            return closed;
        }, true));
        closing = true;
    }

    /** When the oldest unfinished job was given; {@link Long#MAX_VALUE} if there is none. */
    public long waitingSinceMillis() {
        Long oldest = givenMillis.peek();
        return oldest == null ? Long.MAX_VALUE : oldest;
    }

    private void give(Job job) {
        if (closing) {
            return;
        }
        givenMillis.add(loop.nowMillis());
        jobs.add(job);
        if (openJobs.getAndIncrement() == 0) {
            executor.execute(this::doNext);
        }
    }

    /** On the store thread. */
    private void doNext() {
        List<Job> group = nextGroup();
        try {
            if (!failed || group.getFirst().closes) {
                List<Runnable> callbacks = carryOut(group);
                onLoop(() -> done(callbacks));
            }
        } catch (Throwable e) {
            // Also an Error: what the disk has now is unknown, and the node has to stop participating.
            failed = true;
            onLoop(() -> onFailure.accept(e));
        } finally {
            // Even if there is no memory left to report it: the store still has to be closed.
            if (openJobs.addAndGet(-group.size()) > 0) {
                executor.execute(this::doNext);
            }
        }
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The loop has ended, because the stop timed out. Jobs given before are still done, for instance closing the store.
        }
    }

    private List<Job> nextGroup() {
        List<Job> group = new ArrayList<>();
        long bytes = 0;
        Job next = jobs.element();
        do {
            group.add(jobs.remove());
            bytes += sizeBytes(next);
            next = jobs.peek();
        } while (next != null && next.write != null && group.getFirst().write != null
                && bytes + sizeBytes(next) <= GROUP_BYTES_MAX);
        return group;
    }

    private List<Runnable> carryOut(List<Job> group) {
        List<StoreWrite> writes = group.stream().map(Job::write).filter(Objects::nonNull).toList();
        if (!writes.isEmpty()) {
            long begun = times.begin();
            store.persist(StoreWrite.merged(writes));
            times.end(WorkTimeMetrics.Work.DISK_SYNC, "", begun);
        }
        return group.stream().map(job -> job.work.get()).toList();
    }

    private void done(List<Runnable> callbacks) {
        callbacks.forEach(callback -> givenMillis.remove());
        callbacks.forEach(Runnable::run);
        onCommit.run();
    }

    private static long sizeBytes(Job job) {
        return job.write == null ? 0 : job.write.entries().stream().mapToLong(Entry::sizeBytes).sum();
    }
}
