package io.quarkiverse.raftconfig.cluster.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.raft.Answer;
import io.quarkiverse.raftconfig.raft.Input;

/**
 * The stop of a node: if it leads, it hands over the leadership, so that the cluster need not find out that it is gone; it
 * waits briefly for the requests in progress; it disconnects; and it closes the store, after everything that was given to it.
 * After the timeout the caller gets an error, and the rest happens when the disk lets it. Lives on the loop.
 */
final class OrderlyStop extends NodeComponent {

    private final NodeExecutors executors;
    private final Supplier<CompletionStage<Void>> leave;
    private final CompletableFuture<Void> stopped;
    private final NodeEventLoop.Timer patience;
    private final NodeEventLoop.Timer limit;
    private boolean handingOver;
    private boolean leaving;

    /**
     * @param leave ends the node's part in the cluster, and completes when it has disconnected
     * @param stopped completed when all is closed; fails after {@code timeoutMillis}
     */
    OrderlyStop(SharedNodeServices services, NodeExecutors executors, Supplier<CompletionStage<Void>> leave, long timeoutMillis,
            CompletableFuture<Void> stopped) {
        super(services);
        this.executors = executors;
        this.leave = leave;
        this.stopped = stopped;
        this.limit = loop.schedule(timeoutMillis, () -> timeIsOver(timeoutMillis));
        this.patience = loop.schedule(Math.min(loop.limits().handOverMillis(), timeoutMillis / 4), this::leave);
    }

    void begin() {
        if (host.isLeader()) {
            handingOver = true;
            long ticket = host.awaitAnswer(answer -> {
                if (answer instanceof Answer.Refused) {
                    handedOver();
                }
            });
            host.feed(new Input.Transfer(ticket, null));
        } else {
            deadlines.whenEmpty(this::leave);
        }
    }

    /** To be called with every step. The node that takes over may need this node's vote, so its success is waited for. */
    void stepped() {
        if (host.otherLeader() != null) {
            handedOver();
        }
    }

    private void handedOver() {
        if (handingOver) {
            handingOver = false;
            deadlines.whenEmpty(this::leave);
        }
    }

    private void leave() {
        patience.cancel();
        if (!leaving) {
            leaving = true;
            leave.get().whenComplete((left, failure) -> close());
        }
    }

    /** A second call has no effect. */
    private void close() {
        writer.close(executors.close(), () -> {
            limit.cancel();
            stopped.complete(null);
        });
    }

    private void timeIsOver(long timeoutMillis) {
        stopped.completeExceptionally(new TimeoutException("the node had not stopped after " + timeoutMillis + " ms"));
        leave();
        close();
    }
}
