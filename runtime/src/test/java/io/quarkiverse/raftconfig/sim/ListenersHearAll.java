package io.quarkiverse.raftconfig.sim;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Each event for a node's listeners continues where the last one ended, never goes back, and matches what readers see by
 * then. The last event matches the current state.
 */
final class ListenersHearAll extends Invariant {
    private final Consumer<Violation> onViolation;
    private final Map<SimNode, Listener> listeners = new HashMap<>();

    /** @param onViolation receives a violation, because a node continues when a listener throws */
    ListenersHearAll(Consumer<Violation> onViolation) {
        this.onViolation = onViolation;
    }

    @Override
    void started(SimNode node) {
        SimNode.Life life = node.requireLife();
        Listener listener = new Listener(node, life);
        listeners.put(node, listener);
        life.node.addListener(listener);
    }

    /** Whether the listeners of {@code node}, which is up, have received every event. */
    boolean isUpToDate(SimNode node) {
        Listener listener = listeners.get(node);
        MemberStatus status = node.requireLife().status;
        return listener != null && listener.told == status.revision() && Objects.equals(listener.leader, status.leader());
    }

    private final class Listener implements NodeListener {
        private final SimNode node;
        private final SimNode.Life life;
        private long told;
        private @Nullable NodeId leader;
        private long leaderTerm;

        Listener(SimNode node, SimNode.Life life) {
            this.node = node;
            this.life = life;
            this.told = life.node.state().revision();
        }

        @Override
        public void stateChanged(PublishedState before, PublishedState after) {
            long seen = life.node.state().revision();
            judge(() -> require(before.revision() == told && after.revision() > told && seen >= after.revision(),
                    () -> node + " tells of a change from revision " + before.revision() + " to " + after.revision()
                            + " after " + told + ", while readers see " + seen));
            told = after.revision();
        }

        @Override
        public void leaderChanged(@Nullable NodeId now, long term) {
            judge(() -> require(term >= leaderTerm,
                    () -> node + " tells of a leader of term " + term + " after one of term " + leaderTerm));
            leader = now;
            leaderTerm = term;
        }

        private void judge(Runnable requirement) {
            try {
                requirement.run();
            } catch (Violation violation) {
                onViolation.accept(violation);
            }
        }
    }
}
