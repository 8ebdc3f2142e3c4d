package io.quarkiverse.raftconfig.rest.http;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.writes.client.SharedPermits;
import io.vertx.ext.web.RoutingContext;

/**
 * The memory that the large requests of one node share: a quarter of its heap. Logins and applications share it by the same
 * rule as watches. Each request counts its part in a {@link MemoryClaim} (docs/design/http-api.md). Thread-safe.
 */
public final class MemoryBudget {
    private static final String KEY = MemoryClaim.class.getName();
    private static final int THREADS_OF_LOGINS = NodeThreads.WORKERS_MAX * 3 / 4;

    final long heapBytes;
    final SharedPermits bytes;
    /** One backup or restore at a time is admitted even if the budget is used up. */
    final Semaphore reservedRoom = new Semaphore(1);
    final WorkerShares workers;

    /** @param workers those of the node */
    public MemoryBudget(long heapBytes, Executor workers) {
        // Two are enough for a long import beside other requests.
        int threadsOfEach = Math.max(2, Math.min(Runtime.getRuntime().availableProcessors(), THREADS_OF_LOGINS) / 2);
        this.workers = new WorkerShares(workers, threadsOfEach, THREADS_OF_LOGINS);
        this.heapBytes = heapBytes;
        this.bytes = new SharedPermits(limitBytes());
    }

    private long limitBytes() {
        return heapBytes / 4;
    }

    /** The most that one request counts for. So a larger one is admitted too, and leaves room for a few smaller ones. */
    long countedBytesMax() {
        return limitBytes() * 3 / 4;
    }

    /**
     * The claim of {@code request}, which is the same for each call.
     *
     * @param account of its caller. Only called for a request that is large, or needs a worker thread
     */
    public MemoryClaim claimOf(RoutingContext request, Supplier<SharedPermits.Account> account) {
        MemoryClaim claim = request.get(KEY);
        if (claim == null) {
            claim = newClaim(account);
            request.put(KEY, claim);
        }
        return claim;
    }

    public MemoryClaim newClaim(Supplier<SharedPermits.Account> account) {
        return new MemoryClaim(this, account);
    }
}
