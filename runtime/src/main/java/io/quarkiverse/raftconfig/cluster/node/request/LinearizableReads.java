package io.quarkiverse.raftconfig.cluster.node.request;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.OpenRequests;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;

/**
 * Serves linearizable reads (§8, thesis §6.4). The leader returns the index up to which the state must be applied; when this
 * node has applied it, it answers from its own state. One request to the leader is in progress at a time. Reads that arrive
 * meanwhile share the next one, because its response is valid only for reads that began before it was sent. Lives on the loop.
 */
@SuppressWarnings("UndefinedEquals") // A future is equal only to itself.
public final class LinearizableReads extends NodeComponent {
    private final LeaderCalls calls;
    private final LeaderCalls.Question<Long> readIndex;
    private final OpenRequests open;
    /** For the next request, with their deadlines. */
    private Map<CompletableFuture<Void>, Long> gathered = new LinkedHashMap<>();
    private boolean asking;

    LinearizableReads(SharedNodeServices services, LeaderCalls calls, LeaderCalls.Question<Long> readIndex) {
        super(services);
        this.calls = calls;
        this.readIndex = readIndex;
        this.open = new OpenRequests(deadlines);
    }

    /**
     * Accepts a read; nothing is asked before {@link #ask}.
     *
     * @return completes when the state of this node may answer it
     */
    CompletableFuture<Void> begin(long deadlineMillis) {
        CompletableFuture<Void> read = new CompletableFuture<>();
        open.add(read, deadlineMillis, "no leader has confirmed the read in time",
                reason -> end(read, calls.withCause(reason)));
        gathered.put(read, deadlineMillis);
        return read;
    }

    int open() {
        return open.size();
    }

    /** How many reads nothing but a timeout will answer; there should be none. */
    int forgotten() {
        return asking || !gathered.isEmpty() || awaiter.open() > 0 ? 0 : open.size();
    }

    /** Asks for all reads that have gathered, unless a request is in progress: then they go with the next. */
    void ask() {
        gathered.keySet().removeIf(CompletableFuture::isDone);
        if (asking || gathered.isEmpty() || !host.knowsLeader()) {
            return;
        }
        Map<CompletableFuture<Void>, Long> asked = gathered;
        gathered = new LinkedHashMap<>();
        asking = true;
        availability.whenDone(calls.ask(readIndex, Collections.max(asked.values())), (index, failure) -> {
            asking = false;
            asked.forEach((read, deadlineMillis) -> {
                if (index == null) {
                    end(read, RequestFailedException.describe(failure));
                } else if (!read.isDone()) {
                    availability.whenDone(awaiter.untilIndex(index, deadlineMillis), (reason, none) -> end(read, reason));
                }
            });
            ask();
        });
    }

    private static void end(CompletableFuture<Void> read, @Nullable String reason) {
        if (reason == null) {
            read.complete(null);
        } else {
            read.completeExceptionally(new RequestFailedException(RequestFailure.NO_LEADER, reason));
        }
    }

    void failAll(String reason) {
        open.endAll(reason);
    }
}
