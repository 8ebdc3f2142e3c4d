package io.quarkiverse.raftconfig.runtime;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigChanged;
import io.quarkiverse.raftconfig.LeadershipChanged;
import io.quarkiverse.raftconfig.OnPrefix;
import io.quarkiverse.raftconfig.OnProperty;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.boot.ApplicationStateProvider;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.runtime.boot.StartedApplication;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.writes.client.CoalescingTask;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;

/**
 * Notifies the application's observers of changes, from the end of the start to the beginning of the stop. The first event has
 * what changed since the configuration was first read.
 */
@Singleton
public class ConfigEvents {
    private final AtomicLong failures = new AtomicLong();
    private volatile boolean ended;
    private volatile @Nullable LeadershipChanged leader;

    /** Runs after the application's own observers of the start. */
    void begin(@Observes @Priority(Integer.MAX_VALUE) StartupEvent started) {
        RaftConfigHolder.ifRunning(start -> notifyObserversOf(start.startHasEnded()));
    }

    private void notifyObserversOf(StartedApplication application) {
        EmbeddedNode node = application.node();
        ApplicationStateProvider provider = application.state();
        // The listeners must not keep the first state, which has a history.
        LiveComponentRegistry components = application.components();
        // Observers are code of the application.
        Executor workers = node.retryingOn(Arc.container().getExecutorService());
        // With startup.values, the application sees no changes, so it gets no events either.
        List<ChangeNotifier> changes = !provider.values().areAll() ? List.of()
                : ObserverGroup.of(ConfigChanged.class, failures, new AnyProperty(), new AnyPrefix()).stream()
                        .map(it -> new ChangeNotifier(it::notify, application.view(), application.first(), workers,
                                () -> ended))
                        .toList();
        List<CoalescingTask> leaders = ObserverGroup.of(LeadershipChanged.class, failures).stream()
                .map(it -> new CoalescingTask(notifierOfLeader(it), workers)).toList();
        if (changes.isEmpty() && leaders.isEmpty()) {
            return;
        }
        NodeListener listener = new NodeListener() {

            @Override
            public void leaderChanged(@Nullable NodeId id, long term) {
                LeadershipChanged before = leader;
                if (before == null || term >= before.term()) {
                    leader = new LeadershipChanged(id == null ? null : id.value(), term,
                            node.status().identity().nodeId().equals(id));
                    leaders.forEach(CoalescingTask::request);
                }
            }
        };
        Consumer<StateWithTrial> afterParts = state -> {
            var _ = components.update(state)
                    .whenComplete((nothing, failure) -> changes.forEach(it -> it.update(state)));
        };
        provider.afterEachChange(afterParts);
        node.node().addListener(listener);
        node.onNotifier(() -> {
            afterParts.accept(provider.get());
            if (node.status() instanceof MemberStatus member) {
                listener.leaderChanged(member.leader(), member.term());
            } else {
                // A follower has no events about leaders, but its observers get a first one too.
                listener.leaderChanged(null, 0);
            }
        });
    }

    void end(@Observes @Priority(1) ShutdownEvent stopping) {
        ended = true;
    }

    /** Finds the observers of every property: the members of the qualifier are not binding. */
    private static final class AnyProperty extends AnnotationLiteral<OnProperty> implements OnProperty {
        @Override
        public String[] value() {
            return new String[0];
        }
    }

    private static final class AnyPrefix extends AnnotationLiteral<OnPrefix> implements OnPrefix {
        @Override
        public String[] value() {
            return new String[0];
        }
    }

    /** Notifies one group of observers of the leader. A slow group gets only the last change. */
    private Runnable notifierOfLeader(ObserverGroup<LeadershipChanged> observers) {
        AtomicReference<@Nullable LeadershipChanged> notified = new AtomicReference<>();
        return () -> {
            LeadershipChanged now = leader;
            if (now != null && !ended && !now.equals(notified.getAndSet(now))) {
                observers.notify(now, qualifier -> true);
            }
        };
    }
}
