package io.quarkiverse.raftconfig.raft;

import static io.quarkiverse.raftconfig.raft.Replicas.A;
import static io.quarkiverse.raftconfig.raft.Replicas.B;
import static io.quarkiverse.raftconfig.raft.Replicas.C;
import static io.quarkiverse.raftconfig.raft.Replicas.D;
import static io.quarkiverse.raftconfig.raft.Replicas.E;
import static io.quarkiverse.raftconfig.raft.Replicas.voters;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

/** A command that a later version has written though not every member can read it. */
class UnreadableEntryTest {
    private static final HardState TERM_2 = new HardState(2, null);

    @Test
    void aFollowerAcknowledgesWhatIsBeforeIt() {
        // given a follower, when it is sent an entry that it can read and one that it can't
        TestNode follower = TestNode.withLog(B, voters(A, B, C), TERM_2, 1, 2);
        Effects effects = follower.receive(append(2, 0, TestNode.entry(3, 2), later(4)));

        // then it stores only the first one, and reports why
        assertThat(TestNode.written(effects).entries()).containsExactly(TestNode.entry(3, 2));
        assertThat(effects.sendWhenDurable())
                .containsExactly(new Message.AppendEntriesResponse(B, A, 2, true, 3, Position.ZERO));
        assertThat(effects.send()).containsExactly(new Message.EntryUnreadable(B, A, 2, 4));
    }

    @Test
    void aFollowerTakesItOnceItIsCommitted() {
        TestNode follower = TestNode.withLog(B, voters(A, B, C), TERM_2, 1, 2);
        Effects effects = follower.receive(append(2, 3, later(3)));
        assertThat(TestNode.written(effects).entries()).containsExactly(later(3));
        assertThat(effects.apply()).hasSize(3);
        assertThat(effects.send()).isEmpty();
    }

    @Test
    void aLeaderCommitsItIfAMajorityCanReadIt() {
        // given a leader, and one of two followers that can't read an entry
        TestNode leader = leader(A, B, C);
        leader.persisted(leader.propose(TestNode.LATER));
        leader.receive(new Message.EntryUnreadable(B, A, leader.core.term(), 4));

        // when the other one holds it, then it is committed
        leader.matched(B, 3);
        leader.matched(C, 4);
        assertThat(leader.core.commitIndex()).isEqualTo(4);
        assertThat(leader.core.role()).isEqualTo(Role.LEADER);
    }

    @Test
    void aLeaderGivesWayIfNoMajorityCanReadIt() {
        // given a leader with an entry that it can commit, and behind it one that two of four followers can't read
        TestNode leader = leader(A, B, C, D, E);
        leader.persisted(leader.propose("x", TestNode.LATER));
        long term = leader.core.term();
        leader.receive(new Message.EntryUnreadable(B, A, term, 5));
        leader.receive(new Message.EntryUnreadable(C, A, term, 5));
        leader.matched(D, 5);
        assertThat(leader.core.role()).isEqualTo(Role.LEADER);

        // when a third one can't, and a majority holds what is before it
        leader.matched(B, 3);
        leader.receive(new Message.EntryUnreadable(E, A, term, 5));
        assertThat(leader.core.role()).isEqualTo(Role.LEADER);
        Effects effects = leader.matched(B, 4);

        // then that is committed, and one leads next that can't read the other
        assertThat(leader.core.commitIndex()).isEqualTo(4);
        assertThat(leader.core.role()).isEqualTo(Role.FOLLOWER);
        assertThat(effects.send()).contains(new Message.TimeoutNow(A, B, term));
    }

    private static TestNode leader(ReplicaId self, ReplicaId... others) {
        ReplicaId[] all = new ReplicaId[others.length + 1];
        all[0] = self;
        System.arraycopy(others, 0, all, 1, others.length);
        TestNode node = TestNode.withLog(self, voters(all), TERM_2, 1, 2);
        node.persisted(node.elect(others));
        return node;
    }

    private static Entry later(long index) {
        return new Entry(new Position(index, 2), new Payload.Command(TestNode.bytes(TestNode.LATER)));
    }

    private static Message append(long prevIndex, long leaderCommit, Entry... entries) {
        return new Message.AppendEntries(A, B, 2, new Position(prevIndex, 2), List.of(entries), leaderCommit, 0);
    }
}
