package io.quarkiverse.raftconfig.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildInstances;
import io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.uses.OutdatedValueFinder;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InjectableContext;

/**
 * Keeps {@link OutdatedValueFinder} informed when beans are created. On a follower it also reports outdated values and failed
 * beans to the members, which can't ask each of thousands of followers.
 */
final class OutdatedValueMonitor {

    /** So that many writes cause one search. */
    private static final Duration AFTER_CHANGE = Duration.ofMillis(500);
    /** A bean may fail at its first use, or recover, long after the last change. */
    private static final Duration FAILURES_INTERVAL = Duration.ofSeconds(2);
    /** Code may read a value again at any time. */
    private static final Duration WHILE_OUTDATED = Duration.ofSeconds(30);

    private final ApplicationReadyPhase application;
    private final EmbeddedNode embedded;
    private final OutdatedValueFinder values;
    private final Executor workers;
    private final AtomicBoolean isDueSoon = new AtomicBoolean();
    private final AtomicBoolean isDueLater = new AtomicBoolean();
    private volatile List<RejectedValues> reportedFailures = List.of();

    OutdatedValueMonitor(ApplicationReadyPhase application, Executor workers) {
        this.application = application;
        this.embedded = application.sourcePhase().embedded();
        this.values = application.outdatedValueFinder();
        this.workers = workers;
        values.watchCreations(beans(Arc.container(), values.keepingClasses()));
    }

    /** A bean with another scope may exist at any time. */
    private static Map<String, List<BooleanSupplier>> beans(ArcContainer container, Set<String> classes) {
        Map<String, List<BooleanSupplier>> beans = new HashMap<>();
        Set<String> unknown = new HashSet<>();
        for (Bean<?> bean : container.beanManager().getBeans(Object.class, Any.Literal.INSTANCE)) {
            boolean isShared = bean.getScope() == Singleton.class || bean.getScope() == ApplicationScoped.class
                    || (bean.getScope() == ConfigScoped.class && ConfigScopeContext.ofApplication().nonReloadable().has(bean));
            for (Class<?> type = bean.getBeanClass(); type != null; type = type.getSuperclass()) {
                if (classes.contains(type.getName()) && isShared) {
                    InjectableContext context = container.getActiveContext(bean.getScope());
                    beans.computeIfAbsent(type.getName(), it -> new ArrayList<>()).add(() -> context.get(bean) != null);
                } else if (bean.getScope() != RequestScoped.class && !isShared) {
                    unknown.add(type.getName());
                }
            }
        }
        beans.keySet().removeAll(unknown);
        return beans;
    }

    void changed(StateWithTrial now) {
        values.changed(now);
        if (embedded.node() instanceof FollowerNode follower) {
            reportAfter(follower, AFTER_CHANGE, isDueSoon);
        }
    }

    /** Continues until the node stops. */
    void pollFailures(FollowerNode follower) {
        onWorkerAfter(FAILURES_INTERVAL, () -> {
            pollFailures(follower);
            if (!application.components().rejections().equals(reportedFailures)) {
                report(follower);
            }
        });
    }

    private void onWorkerAfter(Duration delay, Runnable task) {
        NodeEventLoop
                .unlessStopped(() -> embedded.later(delay, () -> NodeEventLoop.unlessStopped(() -> workers.execute(task))));
    }

    private void reportAfter(FollowerNode follower, Duration delay, AtomicBoolean isDue) {
        if (isDue.compareAndSet(false, true)) {
            onWorkerAfter(delay, () -> {
                isDue.set(false);
                // Only then is it known whether a bean has failed.
                NodeEventLoop.unlessStopped(() -> {
                    var unused = application.components().catchUp().whenCompleteAsync((done, failure) -> report(follower),
                            workers);
                });
            });
        }
    }

    private synchronized void report(FollowerNode follower) {
        reportedFailures = application.components().rejections();
        BuildInstances condition = application.condition();
        NodeEventLoop.unlessStopped(() -> follower.reportCondition(condition));
        if (condition.outdated().instances() > 0) {
            reportAfter(follower, WHILE_OUTDATED, isDueLater);
        }
    }
}
