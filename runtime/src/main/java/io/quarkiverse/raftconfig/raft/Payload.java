package io.quarkiverse.raftconfig.raft;

/** What an entry carries. */
public sealed interface Payload {
    /** The first entry of a leader's term, which commits the entries of earlier terms (§5.4.2, §8). */
    record NoOp() implements Payload {
        public static final NoOp INSTANCE = new NoOp();
    }

    /** A command for the state machine; the algorithm never reads it. */
    record Command(Bytes bytes) implements Payload {
    }

    /** A membership, in force on a node as soon as it has appended this entry (§6). */
    record MembershipChange(Membership membership) implements Payload {
    }
}
