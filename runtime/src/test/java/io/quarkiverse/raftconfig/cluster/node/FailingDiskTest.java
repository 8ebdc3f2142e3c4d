package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;

/** A node that can't remember must not promise. */
class FailingDiskTest {

    @Test
    void leaderWhoseDiskFailsIsDegradedAndReplaced() {
        // given a leader whose disk refuses from now on
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId broken = cluster.leader();
        cluster.get(cluster.put(broken, "a", "1"));
        cluster.store(broken).breakDisk();

        // when something is written through it
        CompletionStage<Outcome> write = cluster.put(broken, "a", "2");

        // then that write may or may not be committed, and the node says that it takes no part any more
        assertThat(cluster.failure(write)).isEqualTo(RequestFailure.OUTCOME_UNKNOWN);
        MemberStatus status = cluster.node(broken).status();
        assertThat(status.degraded()).isEqualTo("the data directory can't be written");
        assertThat(status.role()).isEqualTo(Role.FOLLOWER);
        assertThat(status.caughtUp()).isFalse();

        // and the others elect another at once, for they have noticed
        cluster.await(() -> cluster.leaderOrNull() != null);
        assertThat(cluster.leader()).isNotEqualTo(broken);
        cluster.get(cluster.put(cluster.leader(), "b", "1"));

        // and its last state can still be read, but not written
        assertThat(cluster.value(broken, "a")).isNotNull();
        assertThat(cluster.failure(cluster.put(broken, "a", "3"))).isEqualTo(RequestFailure.NO_LEADER);
        assertThat(cluster.failure(cluster.node(broken).readLinearizable(5_000)))
                .isEqualTo(RequestFailure.NO_LEADER);
    }

    @Test
    void tellsThatItLeadsNoMore() {
        // given a leader with a listener
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId broken = cluster.leader();
        List<String> heard = new ArrayList<>();
        cluster.node(broken).addListener(new NodeListener() {
            @Override
            public void leaderChanged(@Nullable NodeId leader, long term) {
                heard.add(String.valueOf(leader));
            }
        });

        // when its disk refuses
        cluster.store(broken).breakDisk();
        cluster.failure(cluster.put(broken, "a", "1"));
        cluster.time().passMillis(1_000);

        // then the listener learns that this node knows no leader
        assertThat(heard).endsWith("null");
    }

    @Test
    void stepThatEndsInAnErrorIsTheLast() {
        // given a leader that runs out of memory after it has passed an entry to its disk, before it has sent it
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId broken = cluster.leader();
        cluster.network().lose((to, what) -> {
            if (what instanceof Message.AppendEntries) {
                throw new OutOfMemoryError("of this test");
            }
            return false;
        });

        // when something is written through it, then the outcome is unknown, because the entry may outlive the node
        CompletionStage<Outcome> write = cluster.put(broken, "a", "1");
        assertThat(cluster.failure(write)).isEqualTo(RequestFailure.OUTCOME_UNKNOWN);

        // and it stops participating, so that the others continue with another leader
        assertThat(cluster.node(broken).status().degraded()).isEqualTo("the process has run out of memory");
        cluster.network().lose((to, what) -> false);
        cluster.await(() -> cluster.leaderOrNull() != null && !cluster.leader().equals(broken));
        assertThat(cluster.get(cluster.put(cluster.leader(), "b", "1"))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void answerThatCannotBeDealtWithIsTheLast() {
        // given a follower with a read that waits until the leader has answered the one before
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId broken = cluster.follower();
        List<Object> questions = new ArrayList<>();
        cluster.network().lose((to, what) -> {
            if (what instanceof PeerRequest.ReadIndex && !questions.isEmpty()) {
                throw new IllegalStateException("of this test");
            }
            return what instanceof PeerRequest.ReadIndex && !questions.add(what);
        });
        CompletionStage<PublishedState> first = cluster.node(broken).readLinearizable(5_000);
        cluster.await(() -> questions.size() == 1);
        CompletionStage<PublishedState> second = cluster.node(broken).readLinearizable(5_000);

        // when that answer arrives, and the request for the other one fails unexpectedly
        assertThat(cluster.get(first)).isNotNull();

        // then the node stops participating, and no caller waits for it
        assertThat(cluster.node(broken).status().degraded())
                .isEqualTo("a bug: an answer could not be processed");
        assertThat(second.toCompletableFuture()).isCompletedExceptionally();
        assertThat(cluster.failure(second)).isEqualTo(RequestFailure.NO_LEADER);
    }

    @Test
    void nodeThatCannotReadWhatItsPeersSendTakesNoPart() {
        // given a follower that is sent what it can't read
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId behind = cluster.follower();
        cluster.network().unreadable(cluster.leader(), behind, "an entry of unknown type 99");

        // then it says why it takes no part any more, and shows its last state
        cluster.await(() -> cluster.node(behind).status().degraded() != null);
        assertThat(cluster.node(behind).status().degraded()).isEqualTo("an entry of unknown type 99");
        assertThat(cluster.node(behind).status().caughtUp()).isFalse();

        // and the others continue
        assertThat(cluster.get(cluster.put(cluster.leader(), "a", "1"))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void blankNodeDoesNotCareForWhatABlankPeerSends() {
        // given two of three nodes that are to found a cluster
        VirtualCluster cluster = new VirtualCluster(3, 1);
        cluster.start(VirtualCluster.id(1));
        cluster.start(VirtualCluster.id(2));
        cluster.time().passMillis(100);

        // when one sends what the other can't read
        cluster.network().unreadable(VirtualCluster.id(1), VirtualCluster.id(2), "an entry of unknown type 99");
        cluster.time().passMillis(100);

        // then that takes part in the founding all the same
        cluster.start(VirtualCluster.id(3));
        cluster.awaitLeader();
        assertThat(cluster.node(VirtualCluster.id(2)).status().degraded()).isNull();
    }

    @Test
    void followerWhoseDiskFailsHoldsNobodyBack() {
        // given a follower whose disk refuses
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId broken = cluster.follower();
        cluster.store(broken).breakDisk();

        // when something is written
        Outcome outcome = cluster.get(cluster.put(cluster.leader(), "a", "1"));

        // then it is done, without the follower having acknowledged anything
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        cluster.await(() -> cluster.node(broken).status().degraded() != null);
        assertThat(cluster.disk(broken).entries()).hasSizeLessThan(cluster.disk(cluster.leader()).entries().size());
    }

    @Test
    void degradedNodeComesBackWithARestart() {
        // given a node that is degraded
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId broken = cluster.follower();
        cluster.store(broken).breakDisk();
        cluster.get(cluster.put(cluster.leader(), "a", "1"));
        cluster.await(() -> cluster.node(broken).status().degraded() != null);

        // when it is stopped, the disk mended, and started again
        cluster.stop(broken);
        cluster.start(broken);

        // then it takes part
        cluster.await(() -> "1".equals(cluster.value(broken, "a")));
        assertThat(cluster.node(broken).status().degraded()).isNull();
    }

    @Test
    void aDiskIsNotBlamedForAPauseOfTheWholeProcess() {
        // given a write that ends a moment after a pause of three seconds
        VirtualCluster cluster = VirtualCluster.running(1, 1);
        NodeId node = cluster.leader();
        cluster.lanes(node).nextStoreTaskTakes(3_100_000);
        var write = cluster.put(node, "a", "1").toCompletableFuture();
        cluster.time().passMillis(10);

        // when
        cluster.loop(node).pause();
        cluster.time().passMillis(3_000);
        cluster.loop(node).resume();
        cluster.time().passMillis(10);

        // then
        assertThat(cluster.node(node).status().degraded()).isNull();
        cluster.await(write::isDone);
    }

    @Test
    void aDiskIsNotBlamedForAPauseThatBeginsBeforeTheFirstCheckOfAWrite() {
        // given a node that has just begun to record its commit index, which no check of the disk follows
        VirtualCluster cluster = VirtualCluster.running(1, 1);
        NodeId node = cluster.leader();
        cluster.time().passMillis(5_030);
        cluster.get(cluster.put(node, "a", "1"));
        cluster.lanes(node).nextStoreTaskTakes(3_100_000);
        cluster.time().passMillis(101);

        // when
        cluster.loop(node).pause();
        cluster.time().passMillis(3_000);
        cluster.loop(node).resume();
        var write = cluster.put(node, "a", "2").toCompletableFuture();
        cluster.time().passMillis(10);

        // then
        assertThat(write).isNotDone();
        assertThat(cluster.node(node).status().degraded()).isNull();
        cluster.await(write::isDone);
    }

    @Test
    void aDiskThatStillHangsAfterAPauseIsReported() {
        // given
        VirtualCluster cluster = VirtualCluster.running(1, 1);
        NodeId node = cluster.leader();
        cluster.lanes(node).nextStoreTaskTakes(10_000_000);
        var _ = cluster.put(node, "a", "1");
        cluster.time().passMillis(10);

        // when
        cluster.loop(node).pause();
        cluster.time().passMillis(3_000);
        cluster.loop(node).resume();

        // then
        cluster.await(() -> "the disk does not answer".equals(cluster.node(node).status().degraded()));
    }

    @Test
    void leaderWhoseDiskHangsGivesWayAndComesBack() {
        // given a leader whose disk takes four seconds for the next commit
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId hanging = cluster.leader();
        cluster.lanes(hanging).nextStoreTaskTakes(4_000_000);

        // when something is written through it, the others do it without its disk
        assertThat(cluster.get(cluster.put(hanging, "a", "1"))).isInstanceOf(Outcome.Applied.class);

        // then it gives way after an election timeout, and says why
        cluster.await(() -> cluster.node(hanging).status().degraded() != null);
        assertThat(cluster.node(hanging).status().degraded()).isEqualTo("the disk does not answer");
        cluster.await(() -> cluster.leaderOrNull() != null && !cluster.leader().equals(hanging));
        cluster.get(cluster.put(cluster.leader(), "b", "1"));

        // and takes part again when the disk does
        cluster.await(() -> cluster.node(hanging).status().degraded() == null);
        cluster.await(() -> cluster.disk(hanging).entries().size() == cluster.disk(cluster.leader()).entries().size());
    }
}
