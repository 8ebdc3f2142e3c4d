package io.quarkiverse.raftconfig.raft;

/** The answer to a proposal, a read, a membership change or a leadership transfer: see {@link Input}. */
public sealed interface Answer {
    /** The ticket of the input that this answers. */
    long ticket();

    /**
     * The proposal is in this leader's log. If the entry that is applied at this index has this term, the proposal is
     * committed; if that entry has another term, the proposal is lost.
     */
    record Appended(long ticket, Position position) implements Answer {
    }

    /** The request was rejected and changed nothing. */
    record Refused(long ticket, Refusal reason) implements Answer {
    }

    /** The read can be answered from a state that has applied {@code index}. */
    record ReadIndex(long ticket, long index) implements Answer {
    }

    /** The requested membership is committed, by the entry at {@code membershipIndex}. */
    record MembershipChanged(long ticket, long membershipIndex) implements Answer {
    }

    /** The leadership ended during the change: the next leader completes it, or leaves the voters as they were. */
    record MembershipUnknown(long ticket) implements Answer {
    }

    /** A later term has begun: this node no longer leads. */
    record Transferred(long ticket) implements Answer {
    }

    /** Why a request was rejected. */
    enum Refusal {
        /** This node does not lead, or lost the leadership before the read was confirmed. */
        NOT_LEADER,
        /** The log has reached {@link RaftSettings#logBytesMax()}. */
        LOG_FULL,
        /** This leader has not committed an entry of its term yet, or has not heard enough voters yet: retry soon. */
        NOT_READY,
        /** The target was computed from a membership that is no longer the latest. */
        MEMBERSHIP_MISMATCH,
        /** Another change of the membership is in progress. */
        CHANGE_IN_PROGRESS,
        /** A future voter does not answer, or receives the log more slowly than it grows. */
        NOT_CAUGHT_UP,
        /** No majority of the requested voters answers: nothing could be committed any more. */
        NOT_HEARD,
        /** The leadership is being transferred: retry soon, with the next leader or this one. */
        TRANSFERRING,
        /** The target is not a voter, or did not take over within an election timeout. */
        TRANSFER_FAILED
    }
}
