package io.quarkiverse.raftconfig.cluster.ports;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Is called on the notifier thread when something has changed, in order. A listener that is slower than the changes gets
 * several of them as one, so that none pile up. If a listener throws, this is logged, and it gets the next change.
 */
public interface NodeListener {
    /**
     * The state has another revision, or was wrong and is corrected. The node shows it already.
     *
     * @param before the state of the last call, or that at the start of the node
     */
    default void stateChanged(PublishedState before, PublishedState after) {
    }

    /**
     * Only on a member. Its status shows the change already.
     *
     * @param leader null if none is known
     */
    default void leaderChanged(@Nullable NodeId leader, long term) {
    }
}
