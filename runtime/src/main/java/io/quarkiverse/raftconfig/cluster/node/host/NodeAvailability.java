package io.quarkiverse.raftconfig.cluster.node.host;

import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Tracks whether this node participates in the cluster, and decides what happens when its disk fails. A node that stops or is
 * degraded never participates again, because it can't keep its promises. A suspended node still stores entries and votes, but
 * rejects writes and linearizable reads, because its state is not the committed one. Lives on the loop.
 */
public final class NodeAvailability {
    public static final String STOPPING = "this node is stopping";

    private final NodeId self;
    private final PeerTransport transport;
    private final Consumer<String> onDegraded;
    private final Consumer<String> onSuspended;
    private boolean stopping;
    private @Nullable DegradedStatus degraded;
    private @Nullable DegradedStatus suspended;

    /**
     * @param onDegraded gets the reason, once, when this node is degraded
     * @param onSuspended gets the reason whenever this node is suspended
     */
    public NodeAvailability(NodeId self, PeerTransport transport, Consumer<String> onDegraded, Consumer<String> onSuspended) {
        this.self = self;
        this.transport = transport;
        this.onDegraded = onDegraded;
        this.onSuspended = onSuspended;
    }

    public boolean takesPart() {
        return !stopping && degraded == null;
    }

    public boolean isStopping() {
        return stopping;
    }

    @Nullable
    public DegradedStatus degraded() {
        return degraded;
    }

    /** @throws RequestFailedException if this node does not participate */
    public void mustTakePart() {
        if (!takesPart()) {
            throw new RequestFailedException(RequestFailure.NO_LEADER, stopping ? STOPPING : stopped());
        }
    }

    /** As {@link #mustTakePart}, and throws also while this node is suspended. */
    public void mustServe() {
        mustTakePart();
        if (suspended != null) {
            throw new RequestFailedException(RequestFailure.NO_LEADER, suspended.reason());
        }
    }

    @Nullable
    public DegradedStatus suspended() {
        return suspended;
    }

    /** The state of this node is not the committed one: it rejects writes and linearizable reads until {@link #resume}. */
    public void suspend(DegradedStatus why) {
        if (degraded == null && !why.equals(suspended)) {
            suspended = why;
            RaftConfigLog.LOG.suspended(self.value(), why.reason());
            onSuspended.accept(why.reason());
        }
    }

    public void resume() {
        if (suspended != null) {
            suspended = null;
            RaftConfigLog.LOG.resumed(self.value());
        }
    }

    /** @return false if the stop had begun before */
    public boolean beginStop() {
        boolean begins = !stopping;
        stopping = true;
        return begins;
    }

    /**
     * Calls {@code callback} when {@code stage} is done. If it throws, this node is degraded: otherwise the exception would be
     * lost, and requests would wait for ever.
     */
    public <T> void whenDone(CompletionStage<T> stage, BiConsumer<? super @Nullable T, ? super @Nullable Throwable> callback) {
        stage.whenComplete((done, failure) -> {
            try {
                callback.accept(done, failure);
            } catch (Throwable e) {
                broken("a bug: an answer could not be processed", e);
            }
        });
    }

    /**
     * As {@link #degrade}, but with the right reason if the memory is exhausted or the data was deleted. Then an operator
     * should not look for a bad disk, or for a bug.
     */
    public void broken(String otherwise, Throwable cause) {
        DegradedStatus why = new DegradedStatus(DegradedStatus.Cause.FAILURE, otherwise);
        for (Throwable it = cause; it != null; it = it.getCause()) {
            if (it instanceof OutOfMemoryError) {
                why = DegradedStatus.OUT_OF_MEMORY;
            } else if (it instanceof NoSuchFileException) {
                why = DegradedStatus.DATA_DELETED;
            }
        }
        degrade(why, cause);
    }

    /** The disk refuses to read or write. */
    public void storeFailed(Throwable cause) {
        broken("the data directory can't be written", cause);
    }

    /** This node stops participating until it is restarted. It still shows its last state to readers. */
    public void degrade(DegradedStatus why, Throwable cause) {
        if (degraded != null) {
            return;
        }
        degraded = why;
        RaftConfigLog.LOG.degraded(self.value(), why.reason(), cause);
        if (!stopping) {
            transport.stop();
        }
        onDegraded.accept(stopped());
    }

    private String stopped() {
        return "this node has stopped participating: " + (degraded == null ? "" : degraded.reason());
    }
}
