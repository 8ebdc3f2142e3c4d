package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Notifies the listeners, on their own thread. Changes that happen meanwhile are merged to one change of the state and one of
 * the leader.
 */
public final class ListenerNotifier {
    private final Executor executor;
    private final NodeId self;
    private final List<NodeListener> listeners = new CopyOnWriteArrayList<>();

    private @Nullable StateChange stateChange;
    private @Nullable LeaderChange leaderChange;

    private record StateChange(PublishedState before, PublishedState after) {
    }

    private record LeaderChange(@Nullable NodeId leader, long term) {
    }

    public ListenerNotifier(Executor executor, NodeId self) {
        this.executor = executor;
        this.self = self;
    }

    public void add(NodeListener listener) {
        listeners.add(listener);
    }

    public synchronized void stateChanged(PublishedState before, PublishedState after) {
        boolean idle = isIdle();
        stateChange = new StateChange(stateChange == null ? before : stateChange.before, after);
        if (idle) {
            executor.execute(this::notifyAllListeners);
        }
    }

    public synchronized void leaderChanged(@Nullable NodeId leader, long term) {
        boolean idle = isIdle();
        leaderChange = new LeaderChange(leader, term);
        if (idle) {
            executor.execute(this::notifyAllListeners);
        }
    }

    private boolean isIdle() {
        return stateChange == null && leaderChange == null;
    }

    private void notifyAllListeners() {
        StateChange state;
        LeaderChange leader;
        synchronized (this) {
            state = stateChange;
            leader = leaderChange;
            stateChange = null;
            leaderChange = null;
        }
        if (leader != null) {
            notifyEach(listener -> listener.leaderChanged(leader.leader, leader.term));
        }
        if (state != null) {
            notifyEach(listener -> listener.stateChanged(state.before, state.after));
        }
    }

    private void notifyEach(Consumer<NodeListener> change) {
        for (NodeListener listener : listeners) {
            try {
                change.accept(listener);
            } catch (OutOfMemoryError e) {
                // The listener has missed a change, so the liveness check must learn of it.
                throw e;
            } catch (Throwable e) {
                // The other listeners are still notified.
                RaftConfigLog.LOG.listenerFailed(self.value(), listener.getClass().getName(), e.getClass().getName());
            }
        }
    }
}
