package io.quarkiverse.raftconfig.raft;

import static io.quarkiverse.raftconfig.raft.Replicas.A;
import static io.quarkiverse.raftconfig.raft.Replicas.B;
import static io.quarkiverse.raftconfig.raft.Replicas.C;
import static io.quarkiverse.raftconfig.raft.Replicas.voters;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

/** A node that rejects a vote, an append or any other message returns the reason, for the log. */
class RejectionTest {
    private static final Position AS_GOOD = new Position(2, 3);

    /** In term 4, with entries of terms 1 and 3. */
    private final TestNode node = TestNode.withLog(A, voters(A, B, C), new HardState(4, null), 1, 3);

    @Test
    void namesWhyItDoesNotVote() {
        assertThat(reasons(new Message.RequestVote(B, A, 3, AS_GOOD, false)))
                .containsExactly("RequestVote of node b in term 3: its term is old: this node is in term 4");
        assertThat(reasons(new Message.PreVote(B, A, 5, new Position(9, 2)))).containsExactly(
                "PreVote of node b in term 5: its log, which ends at 9@2, is not as up to date as this one, which ends at 2@3");

        assertThat(reasons(new Message.RequestVote(B, A, 4, AS_GOOD, false))).isEmpty();
        assertThat(reasons(new Message.RequestVote(C, A, 4, AS_GOOD, false)))
                .containsExactly("RequestVote of node c in term 4: this node has voted for b in this term");

        node.receive(new Message.Heartbeat(B, A, 4, 1, 0));
        assertThat(reasons(new Message.RequestVote(C, A, 5, AS_GOOD, false)))
                .containsExactly("RequestVote of node c in term 5: the leader is alive: " + B);
    }

    @Test
    void namesWhyItDoesNotAppend() {
        assertThat(reasons(append(3, AS_GOOD)))
                .containsExactly("AppendEntries of node b in term 3: its term is old: this node is in term 4");
        assertThat(reasons(append(4, new Position(2, 2)))).containsExactly("AppendEntries of node b in term 4: "
                + "the entry before it, 2@2, is not in this log, which ends at 2@3");
        assertThat(reasons(append(4, AS_GOOD))).isEmpty();
    }

    @Test
    void namesAnotherIncarnationOfTheReceiver() {
        ReplicaId earlier = new ReplicaId(A.node(), new StorageId(7, 7));
        assertThat(reasons(new Message.Heartbeat(B, earlier, 4, 1, 0)))
                .containsExactly("Heartbeat of node b in term 4: it is for " + earlier + ", and this is " + A);
    }

    private List<String> reasons(Message message) {
        return node.receive(message).rejections().stream().map(Rejection::toString).toList();
    }

    private static Message append(long term, Position prevLog) {
        return new Message.AppendEntries(B, A, term, prevLog, List.of(), 0, 0);
    }
}
