package io.quarkiverse.raftconfig.rest.http;

import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.writes.client.SharedPermits;
import io.smallrye.mutiny.Uni;

/**
 * The memory that one request needs, by the figures of {@link MemoryEstimates}. A request adds to its claim before it
 * allocates, and keeps the claim until its response is sent. A <i>large</i> request counts towards the {@link MemoryBudget},
 * and does its work on worker threads. Thread-safe.
 */
public final class MemoryClaim {
    /** Enough for a value of 40 KB, or for a page of a hundred properties. That takes about a millisecond. */
    private static final long SMALL_BYTES_MAX = 256 << 10;

    private final MemoryBudget budget;
    private final Supplier<SharedPermits.Account> caller;
    private SharedPermits.@Nullable Account account;
    private long neededBytes;
    private long bytesForStored;
    private long countedBytes;
    private boolean isBackup;
    private boolean hasReservedRoom;
    private boolean isRunning;
    private boolean isAbandoned;

    MemoryClaim(MemoryBudget budget, Supplier<SharedPermits.Account> caller) {
        this.budget = budget;
        this.caller = caller;
    }

    /** A backup or a restore may need the whole heap, and the first one is admitted beside any other requests. */
    public synchronized void markAsBackup() {
        isBackup = true;
        hasReservedRoom = hasReservedRoom || (!isAbandoned && budget.reservedRoom.tryAcquire());
    }

    /** @throws LimitExceeded if other requests leave too little memory, or if the heap is too small for this one */
    public synchronized void add(long bytes) {
        neededBytes += bytes;
        if (!isLarge()) {
            return;
        }
        long bytesMax = isBackup ? budget.heapBytes : budget.heapBytes / 2;
        if (neededBytes > bytesMax) {
            throw new LimitExceeded(LimitExceeded.Kind.TOO_LARGE,
                    "This request needs more than " + (bytesMax >> 20) + " MiB of memory, and this node has a heap of "
                            + (budget.heapBytes >> 20) + " MiB. "
                            + (isBackup ? "Enlarge the heap" : "Split the request, or enlarge the heap"));
        }

        long more = Math.min(neededBytes, budget.countedBytesMax()) - countedBytes;
        if (isAbandoned) {
            throw new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS, "The request has ended");
        } else if (hasReservedRoom) {
            budget.bytes.acquire(account(), more);
        } else if (more > 0 && !budget.bytes.tryGrow(account(), countedBytes, more)) {
            countedBytes = 0;
            isAbandoned = true;
            throw new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS,
                    "Other large requests use the memory that this node has for them. Retry later");
        }
        countedBytes += more;
    }

    /** Adds the parts one by one, so that the later ones are not computed for a request that has no room. */
    public void add(LongStream parts) {
        parts.forEach(this::add);
    }

    /** As {@link #add}, for the stored properties that a write changes. If it makes several attempts, the largest counts. */
    public void addForStored(LongStream parts) {
        AtomicLong ofAttempt = new AtomicLong();
        parts.forEach(bytes -> growForStored(ofAttempt.addAndGet(bytes)));
        // A write of new properties ends here too if its client has left.
        add(0);
    }

    private synchronized void growForStored(long bytes) {
        long more = Math.max(0, bytes - bytesForStored);
        bytesForStored += more;
        add(more);
    }

    /** Does {@code work} on this thread, or on a worker thread if the request is large. */
    public <T> Uni<T> run(Supplier<Uni<? extends T>> work) {
        Uni<T> result = Uni.createFrom().deferred(work);
        return isLarge() ? result.runSubscriptionOn(workers()) : result;
    }

    /** The worker threads of the caller, for work that may take long. */
    public Executor workers() {
        return RequestWorkers
                .inThisContext(task -> budget.workers.execute(String.join(" ", new TreeSet<>(account().names())), task));
    }

    private synchronized SharedPermits.Account account() {
        if (account == null) {
            account = caller.get();
        }
        return account;
    }

    /** Adds {@code bytes}, and then computes {@code result} as {@link #run} does. */
    public <T> Uni<T> compute(long bytes, Supplier<T> result) {
        add(bytes);
        return run(() -> Uni.createFrom().item(result.get()));
    }

    private synchronized boolean isLarge() {
        return neededBytes > SMALL_BYTES_MAX;
    }

    /**
     * Keeps the memory until {@code operation} has ended, even if its client leaves before: work on other threads goes on then.
     * A large request ends at its next {@link #add} in that case.
     */
    public <T> Uni<T> keptDuring(Uni<T> operation) {
        return operation.onSubscription().invoke(this::begin).onTermination().invoke(this::release).memoize().indefinitely()
                .onCancellation().invoke(this::abandon);
    }

    private synchronized void begin() {
        isRunning = true;
    }

    private synchronized void abandon() {
        isAbandoned = true;
    }

    /** For a request that has ended before its operation began. */
    public synchronized void releaseUnlessRunning() {
        if (!isRunning) {
            release();
        }
    }

    private synchronized void release() {
        isAbandoned = true;
        if (account != null) {
            budget.bytes.release(account, countedBytes);
            countedBytes = 0;
        }
        if (hasReservedRoom) {
            hasReservedRoom = false;
            budget.reservedRoom.release();
        }
    }
}
