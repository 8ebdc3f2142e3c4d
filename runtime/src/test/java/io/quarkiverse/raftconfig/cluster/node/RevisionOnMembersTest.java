package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.checks.CheckingValues;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/** On which members a revision is visible. */
class RevisionOnMembersTest {
    private final VirtualCluster cluster = VirtualCluster.running(3, 1);
    private final NodeId leader = cluster.leader();
    private final NodeId writer = cluster.follower();
    private final NodeId other = cluster.running().stream().filter(it -> !it.equals(leader) && !it.equals(writer)).findFirst()
            .orElseThrow();

    @BeforeEach
    void writeWhatOneFollowerDoesNotHearOf() {
        cluster.network().lose((to, what) -> to.equals(other)
                && (what instanceof Message.AppendEntries || what instanceof Message.CommitAdvanced));
        cluster.get(cluster.put(writer, "a", "1"));
        assertThat(cluster.value(other, "a")).isNull();
    }

    @Test
    void aMemberThatIsBehindIsWaitedFor() {
        // given a caller that waits for all of them
        CompletionStage<SortedMap<NodeId, List<RejectedValues>>> seen = cluster.node(writer).awaitOnMembers(1, 5_000);
        cluster.time().passMillis(50);
        assertThat(seen.toCompletableFuture()).isNotDone();

        // when the last one has caught up, then all show it
        cluster.network().lose((to, what) -> false);
        assertThat(cluster.get(seen)).isEqualTo(Map.of(leader, List.of(), writer, List.of(), other, List.of()));
        assertThat(cluster.value(other, "a")).isEqualTo("1");
    }

    @Test
    void whoIsStillBehindWhenTheTimeIsOverIsTold() {
        long begunAt = cluster.time().nowMillis();
        assertThat(cluster.get(cluster.node(leader).awaitOnMembers(1, 300)))
                .containsOnlyKeys(leader, writer);
        assertThat(cluster.time().nowMillis() - begunAt).isBetween(300L, 400L);
    }

    @Test
    void whoIsNotThereIsNotWaitedFor() {
        cluster.crash(other);
        cluster.time().passMillis(10);
        long begunAt = cluster.time().nowMillis();
        assertThat(cluster.get(cluster.node(writer).awaitOnMembers(1, 5_000)))
                .containsOnlyKeys(leader, writer);
        assertThat(cluster.time().nowMillis() - begunAt).isLessThan(100);
    }

    @Test
    void aNodeThatIsCutOffTellsOfItselfOnly() {
        cluster.network().isolate(Set.of(writer));
        assertThat(cluster.get(cluster.node(writer).awaitOnMembers(1, 300)))
                .containsOnlyKeys(writer);
    }

    @Test
    void theApplicationOfEachMemberIsWaitedFor() {
        // given an application that is still creating its beans
        cluster.network().lose((to, what) -> false);
        CompletableFuture<List<RejectedValues>> beans = new CompletableFuture<>();
        cluster.fleet(other).runs(new WithBeans(beans));
        CompletionStage<SortedMap<NodeId, List<RejectedValues>>> seen = cluster.node(writer).awaitOnMembers(1, 5_000);
        cluster.time().passMillis(1_000);
        assertThat(cluster.value(other, "a")).isEqualTo("1");
        assertThat(seen.toCompletableFuture()).isNotDone();

        // when one of them fails
        List<RejectedValues> rejected = List.of(new RejectedValues("Bean", "Exception", List.of("a")));
        beans.complete(rejected);

        // then the writer learns that
        assertThat(cluster.get(seen)).isEqualTo(Map.of(leader, List.of(), writer, List.of(), other, rejected));
    }

    @Test
    void anApplicationThatHangsDoesNotHideTheOtherMembers() {
        cluster.network().lose((to, what) -> false);
        cluster.fleet(writer).runs(new WithBeans(new CompletableFuture<>()));

        assertThat(cluster.get(cluster.node(writer).awaitOnMembers(1, 1_000))).containsOnlyKeys(leader, other);
    }

    private record WithBeans(CompletableFuture<List<RejectedValues>> beans) implements CheckingValues {
        @Override
        public ApplicationBuild build() {
            return new ApplicationBuild("shop", "1");
        }

        @Override
        public CompletionStage<List<CodedViolation>> problems(Transaction values) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<List<RejectedValues>> catchUpWith(long revision) {
            return beans;
        }
    }
}
