package io.quarkiverse.raftconfig.raft;

/**
 * §5.1. A {@code LEARNER} is a follower without a vote; a pre-candidate is shown as {@code CANDIDATE}.
 * <p>
 * An {@code OBSERVER} is not a member: it only follows the state.
 */
public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER,
    LEARNER,
    OBSERVER
}
