package io.quarkiverse.raftconfig.cluster.node;

import io.quarkiverse.raftconfig.cluster.node.host.DiskStallDetector;
import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.node.request.NodeRequests;

/**
 * Keeps a member from reporting that it has caught up while its state may be older than one that a reader has already seen.
 * That can happen after a restart, because the node may have applied entries that were durable only on other nodes. The barrier
 * is passed by a linearizable read, which is repeated whenever the node may have missed something. Lives on the loop.
 */
final class ReadBarrier extends NodeComponent {
    private final NodeRequests requests;
    private final DiskStallDetector stallDetector;
    private final int electionTimeoutMillis;
    private final Runnable onConfirmed;
    private long checkedAtMillis;
    private boolean confirmed;
    /** One read at a time. */
    private boolean reading;
    /** Whether something may have been missed since the read in progress began: then it confirms nothing. */
    private boolean late;

    ReadBarrier(SharedNodeServices services, NodeRequests requests, DiskStallDetector stallDetector, Runnable onConfirmed) {
        super(services);
        this.requests = requests;
        this.stallDetector = stallDetector;
        this.electionTimeoutMillis = services.settings().raft().electionTimeoutMillis();
        this.onConfirmed = onConfirmed;
    }

    boolean isPassed() {
        return confirmed;
    }

    /** To be called with every step, and when the disk does not answer any more, or does again. */
    void confirmIfDue() {
        long now = loop.nowMillis();
        // Each heartbeat causes a step: without one for so long, this process stood still.
        boolean stoodStill = now - checkedAtMillis > electionTimeoutMillis && !host.isAlone();
        boolean keepsUp = host.knowsLeader() && !stallDetector.isSilent();
        checkedAtMillis = now;
        if (stoodStill || !keepsUp) {
            confirmed = false;
            late = reading;
        }
        if (keepsUp && !confirmed && !reading && availability.takesPart()) {
            read();
        }
    }

    private void read() {
        reading = true;
        late = false;
        availability.whenDone(requests.confirm(loop.nowMillis() + 2L * electionTimeoutMillis),
                (state, failure) -> answered(failure == null));
        requests.flush();
    }

    private void answered(boolean done) {
        reading = false;
        confirmed = done && !late;
        if (confirmed) {
            onConfirmed.run();
        } else if (done) {
            confirmIfDue();
        }
        // A read that failed is repeated with the next step: it may fail at once again.
    }
}
