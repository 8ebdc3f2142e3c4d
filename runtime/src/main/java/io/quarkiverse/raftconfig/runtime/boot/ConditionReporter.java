package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quarkiverse.raftconfig.cluster.ask.model.BuildInstances;
import io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;

/** Reports the outdated values and failed beans of a follower to the members, which can't ask thousands of followers. */
final class ConditionReporter {

    /** The delay after a change, so that many writes cause only one search for outdated values. */
    private static final Duration AFTER_CHANGE = Duration.ofMillis(500);
    /** A bean may fail at its first use, or recover, long after the last change. */
    private static final Duration FAILURES_INTERVAL = Duration.ofSeconds(2);
    /** The interval of reports while a value is outdated: the application may read the new value at any time. */
    private static final Duration WHILE_OUTDATED = Duration.ofSeconds(30);

    private final ApplicationReadyPhase application;
    private final EmbeddedNode embedded;
    private final FollowerNode follower;
    private final Executor workers;
    private final AtomicBoolean isDueSoon = new AtomicBoolean();
    private final AtomicBoolean isDueLater = new AtomicBoolean();
    private volatile List<RejectedValues> reportedFailures = List.of();

    ConditionReporter(ApplicationReadyPhase application, FollowerNode follower) {
        this.application = application;
        this.embedded = application.sourcePhase().embedded();
        this.follower = follower;
        this.workers = follower.workers();
    }

    /** Reports until the node stops. */
    void start() {
        if (application.sourcePhase().values().areAll()) {
            application.sourcePhase().afterEachChange(state -> reportAfter(AFTER_CHANGE, isDueSoon));
            embedded.onNotifier(() -> reportAfter(AFTER_CHANGE, isDueSoon));
            pollFailures();
        } else {
            // The application sees no changes, so one report is enough.
            NodeEventLoop.unlessStopped(() -> follower.reportCondition(application.condition()));
        }
    }

    private void pollFailures() {
        onWorkerAfter(FAILURES_INTERVAL, () -> {
            pollFailures();
            if (!application.components().rejections().equals(reportedFailures)) {
                report();
            }
        });
    }

    private void onWorkerAfter(Duration delay, Runnable task) {
        NodeEventLoop.unlessStopped(() -> embedded.later(delay, () -> workers.execute(task)));
    }

    private void reportAfter(Duration delay, AtomicBoolean isDue) {
        if (isDue.compareAndSet(false, true)) {
            onWorkerAfter(delay, () -> {
                isDue.set(false);
                // Whether a bean has failed is only known when all beans have got the change.
                NodeEventLoop.unlessStopped(() -> {
                    var unused = application.components().catchUp().whenCompleteAsync((done, failure) -> report(),
                            workers);
                });
            });
        }
    }

    private synchronized void report() {
        reportedFailures = application.components().rejections();
        BuildInstances condition = application.condition();
        NodeEventLoop.unlessStopped(() -> follower.reportCondition(condition));
        if (condition.outdated().instances() > 0) {
            reportAfter(WHILE_OUTDATED, isDueLater);
        }
    }
}
