package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.writes.DuePlans;
import io.quarkiverse.raftconfig.writes.steps.Writer;

/**
 * Runs the {@link DuePlans} of a member. Temporary values end even before its application has started, because starts wait for
 * that. Other changes begin only afterwards, because the application must check them. Thread-safe.
 */
final class PlanRunner implements NodeListener {
    private static final long POLL_MILLIS = 50;

    private final MemberNode member;
    private final NodeEventLoop loop;
    private final BooleanSupplier isStopping;
    private final CompletableFuture<Void> caughtUp;
    private final DuePlans due;
    private volatile Supplier<Writer> writer;
    /** Taken from the event about a new leader, because the status changes a moment later. */
    private volatile @Nullable Boolean isLeader;

    /** @param writer needs no application */
    PlanRunner(MemberNode member, NodeEventLoop loop, SecretEncryption encryption, BooleanSupplier isStopping,
            Supplier<Writer> writer) {
        this.member = member;
        this.loop = loop;
        this.isStopping = isStopping;
        this.writer = writer;
        this.caughtUp = member.caughtUp().toCompletableFuture();
        // A stop concerns all plans from before it, so it counts only when this node has applied them.
        this.due = new DuePlans(member::state, this::leads, () -> this.writer.get(), encryption, member.clock()::read,
                () -> caughtUp.isDone() ? member.stops() : 0,
                (delay, task) -> loop.schedule(delay.toMillis(), () -> member.workers().execute(task)));
    }

    void start() {
        due.holdBegins(true);
        member.addListener(this);
        checkWhenTimeIsKnown();
    }

    /** @param checkingWriter has the checks of the application */
    void applicationHasStarted(Supplier<Writer> checkingWriter) {
        writer = checkingWriter;
        due.holdBegins(false);
        due.changed();
    }

    @Override
    public void stateChanged(PublishedState before, PublishedState after) {
        due.changed();
    }

    @Override
    public void leaderChanged(@Nullable NodeId leader, long term) {
        isLeader = member.status().identity().nodeId().equals(leader);
        due.changed();
        checkWhenTimeIsKnown();
    }

    /** A new leader learns a moment after its election whether all nodes were stopped. No event reports that. */
    private void checkWhenTimeIsKnown() {
        if (!leads()) {
            return;
        }
        NodeEventLoop.unlessStopped(() -> loop.schedule(POLL_MILLIS, () -> {
            if (caughtUp.isDone() && member.clock().knowsLogTime()) {
                member.workers().execute(due::changed);
            } else {
                checkWhenTimeIsKnown();
            }
        }));
    }

    private boolean leads() {
        return !isStopping.getAsBoolean()
                && Objects.requireNonNullElseGet(isLeader, () -> member.status().role() == Role.LEADER);
    }
}
