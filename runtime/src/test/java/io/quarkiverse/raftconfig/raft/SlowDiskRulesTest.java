package io.quarkiverse.raftconfig.raft;

import static io.quarkiverse.raftconfig.raft.Replicas.A;
import static io.quarkiverse.raftconfig.raft.Replicas.B;
import static io.quarkiverse.raftconfig.raft.Replicas.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

/** What a leader does whose disk does not complete a write, while its followers answer its heartbeats. */
class SlowDiskRulesTest {
    private final TestNode node = TestNode.leader();

    @Test
    void itHandsOverAfterAnElectionTimeoutIfTheOthersAreQuick() {
        // given
        node.propose("x");
        storedByOthers(4);

        // when less than T has passed, then nothing happens; when T has, it asks a successor and leads until that is elected
        assertThat(timeoutsNowWithin(900)).isEmpty();
        assertThat(timeoutsNowWithin(100)).containsExactly(new Message.TimeoutNow(A, B, 4));
        assertThat(node.core.role()).isEqualTo(Role.LEADER);
        assertThat(node.propose("y").answers()).containsExactly(new Answer.Refused(1, Answer.Refusal.TRANSFERRING));
    }

    @Test
    void theSlowerTheOthersAreTheLongerItWaits() {
        // given
        node.propose("x");
        assertThat(timeoutsNowWithin(500)).isEmpty();
        storedByOthers(4);

        // when, then it hands over after four times their time
        assertThat(timeoutsNowWithin(1_400)).isEmpty();
        assertThat(timeoutsNowWithin(100)).hasSize(1);
    }

    /** All disks may be on one device that has stalled. */
    @Test
    void itStaysIfTheOthersHaveBecomeSlowToo() {
        // given
        node.propose("x");
        storedByOthers(4);
        node.propose("y");

        // when, then
        assertThat(timeoutsNowWithin(2_000)).isEmpty();
        assertThat(node.core.role()).isEqualTo(Role.LEADER);
    }

    /** Any other leader would need this disk too, and its election would wait for it. */
    @Test
    void itStaysIfAMemberIsDownAndCommitsWhenItsDiskAnswers() {
        // given a write that b has stored, while c is down
        Effects write = node.propose("x");
        node.matched(B, 4);

        // when the disk takes one and a half election timeouts
        for (int i = 0; i < 15; i++) {
            assertThat(TestNode.only(Message.TimeoutNow.class, node.pass(100).send())).isEmpty();
            node.heartbeatAnswered(B, 1);
        }
        node.persisted(write);

        // then
        assertThat(node.core.role()).isEqualTo(Role.LEADER);
        assertThat(node.core.commitIndex()).isEqualTo(4);
    }

    /** A follower may wait for a snapshot from this disk, which another leader could send. */
    @Test
    void itStepsDownAfterThreeElectionTimeoutsInAnyCase() {
        // given
        node.propose("x");

        // when, then
        assertThat(timeoutsNowWithin(2_900)).isEmpty();
        assertThat(node.core.role()).isEqualTo(Role.LEADER);
        node.pass(100);
        assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
    }

    private void storedByOthers(long index) {
        node.matched(B, index);
        node.matched(C, index);
    }

    private List<Message.TimeoutNow> timeoutsNowWithin(long millis) {
        List<Message.TimeoutNow> sent = new ArrayList<>();
        for (long passed = 0; passed < millis; passed += 100) {
            sent.addAll(TestNode.only(Message.TimeoutNow.class, node.pass(100).send()));
            node.heartbeatAnswered(B, 1);
            node.heartbeatAnswered(C, 1);
        }
        return sent;
    }
}
