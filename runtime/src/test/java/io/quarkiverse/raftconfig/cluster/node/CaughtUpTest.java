package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.DegradedStatus;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;

/** When a node that has started again, or was cut off, may say that it shows at least what was shown before. */
class CaughtUpTest {

    @Test
    void notBeforeItShowsAgainWhatItHadAppliedAndNotYetStored() {
        // given a follower whose disk is slow: it shows a write that is durable on the two others alone
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId follower = cluster.follower();
        cluster.get(cluster.put(cluster.leader(), "a", "before"));
        cluster.await(() -> Objects.equals(cluster.value(follower, "a"), "before"));
        cluster.lanes(follower).holdStore();
        cluster.get(cluster.put(cluster.leader(), "a", "shown"));
        cluster.get(cluster.put(cluster.leader(), "b", "next"));
        cluster.await(() -> Objects.equals(cluster.value(follower, "a"), "shown"));

        // when it is killed and started, and hears its leader's heartbeats, and no entries yet
        cluster.crash(follower);
        cluster.network().lose((to, what) -> to.equals(follower) && what instanceof Message.AppendEntries append
                && !append.entries().isEmpty());
        cluster.start(follower);
        cluster.await(() -> Objects.equals(cluster.node(follower).status().leader(), cluster.leader()));
        cluster.time().passMillis(3_000);

        // then it has not caught up
        assertThat(cluster.value(follower, "a")).isEqualTo("before");
        assertThat(cluster.node(follower).status().caughtUp()).isFalse();

        // when the entries come, it has
        cluster.network().lose((to, what) -> false);
        cluster.await(() -> cluster.node(follower).status().caughtUp());
        assertThat(cluster.value(follower, "a")).isEqualTo("shown");
    }

    @Test
    void notBeforeItShowsWhatWasDecidedWhileItWasCutOff() {
        // given a follower that was cut off, and does not get what it has missed
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId away = cluster.follower();
        cluster.network().isolate(Set.of(away));
        cluster.await(() -> cluster.node(away).status().leader() == null);
        cluster.get(cluster.put(cluster.leader(), "a", "missed"));
        cluster.network().lose((to, what) -> to.equals(away) && what instanceof Message.AppendEntries append
                && !append.entries().isEmpty());

        // when it hears its leader again, then it has not caught up
        cluster.network().heal();
        cluster.await(() -> cluster.leader().equals(cluster.node(away).status().leader()));
        cluster.time().passMillis(3_000);
        assertThat(cluster.node(away).status().caughtUp()).isFalse();

        // when the entries come, it has
        cluster.network().lose((to, what) -> false);
        cluster.await(() -> cluster.node(away).status().caughtUp());
        assertThat(cluster.value(away, "a")).isEqualTo("missed");
    }

    @Test
    void notBeforeItShowsWhatWasDecidedWhileItsDiskHung() {
        // given a follower whose disk does not answer, and that applies nothing more: too much is on the way to that disk
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId hanging = cluster.follower();
        cluster.lanes(hanging).holdStore();
        for (int i = 0; i < 200; i++) {
            cluster.get(cluster.put(cluster.leader(), "a", "missed" + i));
        }
        cluster.await(() -> DegradedStatus.SILENT_DISK.equals(cluster.node(hanging).status().degradation()));
        assertThat(cluster.value(hanging, "a")).isNotEqualTo("missed199");

        // when it answers, and no entries come, then it has not caught up
        cluster.network().lose((to, what) -> to.equals(hanging) && what instanceof Message.AppendEntries append
                && !append.entries().isEmpty());
        cluster.lanes(hanging).releaseStore();
        cluster.await(() -> cluster.node(hanging).status().degraded() == null);
        cluster.time().passMillis(3_000);
        assertThat(cluster.node(hanging).status().caughtUp()).isFalse();

        // when they come, it has
        cluster.network().lose((to, what) -> false);
        cluster.await(() -> cluster.node(hanging).status().caughtUp());
        assertThat(cluster.value(hanging, "a")).isEqualTo("missed199");
    }

    @Test
    void notBeforeItShowsWhatWasDecidedWhileItStoodStill() {
        // given a follower whose process stood still, and that does not get what it has missed
        VirtualCluster cluster = VirtualCluster.running(3, 1);
        NodeId leader = cluster.leader();
        NodeId frozen = cluster.follower();
        cluster.network().lose((to, what) -> to.equals(frozen) && what instanceof Message.AppendEntries append
                && !append.entries().isEmpty());
        cluster.loop(frozen).pause();
        cluster.get(cluster.put(leader, "a", "missed"));
        cluster.time().passMillis(60_000);

        // when it continues, and its leader is the same, then it has not caught up
        cluster.loop(frozen).resume();
        cluster.time().passMillis(10_000);
        assertThat(cluster.node(frozen).status().leader()).isEqualTo(leader);
        assertThat(cluster.node(frozen).status().caughtUp()).isFalse();

        // when the entries come, it has
        cluster.network().lose((to, what) -> false);
        cluster.await(() -> cluster.node(frozen).status().caughtUp());
        assertThat(cluster.value(frozen, "a")).isEqualTo("missed");
    }
}
