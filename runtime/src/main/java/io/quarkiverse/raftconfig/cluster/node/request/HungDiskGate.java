package io.quarkiverse.raftconfig.cluster.node.request;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;

/** Rejects and ends the requests that {@link OnHungDisk#GIVE_UP}. Lives on the loop. */
final class HungDiskGate {
    private static final String REASON = "the disk of this node does not answer: ask another member";

    private final BooleanSupplier isClosed;
    private final Set<Runnable> endings = new LinkedHashSet<>();

    /** @param isClosed whether the disk does not answer, and another member leads */
    HungDiskGate(BooleanSupplier isClosed) {
        this.isClosed = isClosed;
    }

    /** @throws RequestFailedException if the request is not to begin */
    void admit(OnHungDisk onHungDisk) {
        if (onHungDisk == OnHungDisk.GIVE_UP && isClosed.getAsBoolean()) {
            throw rejection();
        }
    }

    /** Returns {@code wait}, which completes with the reason if the gate closes, as it would at its timeout. */
    CompletableFuture<@Nullable String> limitWait(CompletableFuture<@Nullable String> wait, OnHungDisk onHungDisk) {
        endIfClosed(wait, onHungDisk, () -> wait.complete(REASON));
        return wait;
    }

    /** Returns {@code read}, which fails if the gate closes. */
    CompletableFuture<Void> limitRead(CompletableFuture<Void> read, OnHungDisk onHungDisk) {
        endIfClosed(read, onHungDisk, () -> read.completeExceptionally(rejection()));
        return read;
    }

    /** To be called when the disk or the leader has changed. */
    void update() {
        if (isClosed.getAsBoolean()) {
            List.copyOf(endings).forEach(Runnable::run);
        }
    }

    private void endIfClosed(CompletableFuture<?> request, OnHungDisk onHungDisk, Runnable ending) {
        if (onHungDisk == OnHungDisk.WAIT || request.isDone()) {
            return;
        }
        if (isClosed.getAsBoolean()) {
            ending.run();
        } else {
            endings.add(ending);
            var _ = request.whenComplete((done, failure) -> endings.remove(ending));
        }
    }

    private static RequestFailedException rejection() {
        return new RequestFailedException(RequestFailure.NO_LEADER, REASON);
    }
}
