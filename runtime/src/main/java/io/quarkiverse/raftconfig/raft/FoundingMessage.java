package io.quarkiverse.raftconfig.raft;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The messages that found a cluster, once. The founder asks every listed member whether it is blank, and each member durably
 * promises itself to this attempt. The founder founds the cluster only when a second round has confirmed that all promises
 * hold at the same time. Every message names its attempt (the founder, and a number that the founder made durable before),
 * so that late messages are recognized.
 */
public sealed interface FoundingMessage {
    /** Identifies the attempt together with {@link #attempt}. */
    ReplicaId founder();

    long attempt();

    /**
     * Asks whether the receiver is blank, and for its promise to this attempt.
     *
     * @param members the node ids in the founder's setting: both nodes must list the same
     */
    record Ask(ReplicaId founder, long attempt, SortedSet<NodeId> members) implements FoundingMessage {
        public Ask {
            members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
        }
    }

    /** Answers an {@link Ask}. A promise is sent only once it is durable. */
    record AskAnswer(ReplicaId founder, long attempt, Verdict verdict) implements FoundingMessage {
    }

    /** Asks whether the receiver is still blank and promised to this attempt. */
    record Confirm(ReplicaId founder, long attempt) implements FoundingMessage {
    }

    record ConfirmAnswer(ReplicaId founder, long attempt, boolean confirmed) implements FoundingMessage {
    }

    /** The founder has given up the attempt: cancels exactly the promise to it. */
    record Release(ReplicaId founder, long attempt) implements FoundingMessage {
    }

    /** A member's answer to an {@link Ask}. */
    enum Verdict {
        PROMISED,
        /** It has data: the founder has to join instead. */
        NOT_BLANK,
        /** It is promised to another founder. */
        PROMISED_TO_ANOTHER,
        /** Its setting lists other members. */
        OTHER_MEMBERS
    }
}
