package io.quarkiverse.raftconfig.runtime;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.writes.DuePlans;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.steps.Writer;
import io.quarkus.runtime.StartupEvent;

/** Starts and stops the execution of planned changes with the application. Only the leader executes them. */
@Singleton
public class PlannedChangeLifecycle {
    private final Instance<ConfigClient> client;

    @Inject
    public PlannedChangeLifecycle(Instance<ConfigClient> client) {
        this.client = client;
    }

    void begin(@Observes StartupEvent started) {
        RaftConfigHolder.ifMember(member -> start(RaftConfigHolder.running(), member, () -> client.get().writer()));
    }

    public static void start(EmbeddedNode node, MemberNode member, Supplier<Writer> writer) {
        // Taken from the event about a new leader, because the status changes a moment later.
        AtomicReference<@Nullable Boolean> leads = new AtomicReference<>();
        DuePlans due = new DuePlans(member::state, () -> !node.stopping()
                && Objects.requireNonNullElseGet(leads.get(), () -> member.status().role() == Role.LEADER),
                writer, node.encryption(), member.clock()::read, member::stops,
                (delay, task) -> node.later(delay, () -> member.workers().execute(task)));
        member.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                due.changed();
            }

            @Override
            public void leaderChanged(@Nullable NodeId leader, long term) {
                leads.set(member.status().identity().nodeId().equals(leader));
                due.changed();
            }
        });
        due.changed();
    }
}
