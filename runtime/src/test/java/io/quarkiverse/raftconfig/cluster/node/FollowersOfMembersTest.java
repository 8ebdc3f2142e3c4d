package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.CheckingValues;
import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** Followers are connected to one member, and counted through each. */
class FollowersOfMembersTest {
    private final VirtualCluster cluster = VirtualCluster.running(3, 1);
    private final List<NodeId> members = List.copyOf(cluster.running());
    private final List<ApplicationBuild> asked = new ArrayList<>();

    @Test
    void aMemberWaitsForTheFollowersOfAllMembers() {
        // given two members with followers, of which one is behind
        cluster.fleet(members.get(0)).serves(followers(new FeedResponse.Awaited(3, 1, 0)));
        cluster.fleet(members.get(1)).serves(followers(new FeedResponse.Awaited(20, 0, 2)));

        // then each member counts all of them
        for (NodeId member : members) {
            assertThat(await(member)).isEqualTo(new FeedResponse.Awaited(23, 1, 2));
        }

        // when one of the members is gone, then only the others are counted
        cluster.crash(members.get(0));
        assertThat(await(members.get(2))).isEqualTo(new FeedResponse.Awaited(20, 0, 2));
    }

    @Test
    void aMemberThatDoesNotAnswerDelaysTheOthersUntilTheTimeout() {
        cluster.fleet(members.get(0)).serves(followers(new CompletableFuture<>()));
        cluster.fleet(members.get(1)).serves(followers(new FeedResponse.Awaited(20, 0, 2)));
        long begunAt = cluster.time().nowMillis();
        assertThat(await(members.get(1))).isEqualTo(new FeedResponse.Awaited(20, 0, 2));
        assertThat(cluster.time().nowMillis() - begunAt).isBetween(500L, 600L);
    }

    @Test
    void everyMemberKnowsAFailedStartAlsoAfterItsRestart() {
        // given a member that is down
        cluster.crash(members.get(2));

        // when another one learns of a failed start, and the first comes back
        InstanceStart failed = new InstanceStart(1, new ApplicationBuild("orders", "1"), "orders-1", 20,
                cluster.node(members.getFirst()).clock().wallClockMillis(), 1, InstanceStart.Outcome.FAILED);
        var _ = cluster.fleet(members.getFirst()).reportStart(failed);
        cluster.time().passMillis(1_000);
        cluster.crash(members.getFirst());
        cluster.start(members.get(2));
        cluster.start(members.getFirst());
        cluster.time().passMillis(10_000);

        // then all give the same answer
        assertThat(members).allSatisfy(member -> assertThat(cluster.fleet(member).applications().starts().failures())
                .containsExactly(new FailedStarts(null, List.of(failed))));
    }

    @Test
    void aMemberAsksTheOtherApplicationsAboutNewValues() {
        // given a member with another build of the application than the others, and a follower of that member
        runs(members.get(0), new ApplicationBuild("shop", "1"));
        runs(members.get(1), new ApplicationBuild("shop", "1"));
        runs(members.get(2), new ApplicationBuild("shop", "2"));
        cluster.fleet(members.get(2)).serves(new Following(new ApplicationBuild("orders", "1")));
        cluster.time().passMillis(100);

        // then each of the others asks one instance of both
        CombinedCheckResults checked = check(members.get(0));
        assertThat(checked.unchecked()).isEmpty();
        assertThat(checked.violations()).extracting(CodedViolation::message).containsExactly(
                "can't be used by the application orders: it is asked as a follower",
                "can't be used by the application shop (build 2): it is asked as a member");
        assertThat(asked).containsExactlyInAnyOrder(new ApplicationBuild("shop", "2"), new ApplicationBuild("orders", "1"));

        // when that member is gone, then there is nobody to ask
        cluster.crash(members.get(2));
        cluster.time().passMillis(5_000);
        assertThat(check(members.get(0))).isEqualTo(CombinedCheckResults.NOT_ASKED);

        // when it comes back, but its application has not started yet, then there is still nobody to ask
        cluster.start(members.get(2));
        cluster.time().passMillis(5_000);
        assertThat(check(members.get(0))).isEqualTo(CombinedCheckResults.NOT_ASKED);
    }

    @Test
    void aNewMemberAndTheOthersGetToKnowTheirApplications() {
        // given members whose applications run
        ApplicationBuild build = new ApplicationBuild("shop", "1");
        members.forEach(member -> runs(member, build));

        // when a node joins, and its application starts
        NodeId joiner = new NodeId("n4");
        cluster.with(base -> TestSettings.with(base, new MembershipSettings(true, List.of("n1:7420"), null, 3, 0, 0)));
        cluster.startJoiner(joiner);
        cluster.time().passMillis(10_000);
        assertThat(check(members.getFirst()).unchecked()).isEmpty();
        runs(joiner, build);
        cluster.time().passMillis(100);

        // then all know that there is only one build
        assertThat(check(members.getFirst())).isEqualTo(CombinedCheckResults.NOT_ASKED);
        assertThat(check(joiner)).isEqualTo(CombinedCheckResults.NOT_ASKED);
    }

    @Test
    void checksOfManyBuildsLeaveRoomForReads() {
        // given 1,024 builds on and behind another member, whose followers don't answer
        members.forEach(member -> runs(member, new ApplicationBuild("shop", "1")));
        SortedSet<ApplicationBuild> builds = new TreeSet<>();
        for (int i = 0; i < 1_023; i++) {
            builds.add(new ApplicationBuild("app-" + i, "1"));
        }
        cluster.fleet(members.get(1)).serves(new ConnectedFollowers() {
            @Override
            public SortedSet<ApplicationBuild> builds() {
                return builds;
            }

            @Override
            public CompletionStage<FeedResponse> ask(FeedRequest.Check request, long timeoutMillis) {
                asked.add(request.build());
                return new CompletableFuture<>();
            }
        });
        runs(members.get(1), new ApplicationBuild("shop", "1"));
        cluster.time().passMillis(100);

        // when two writes wait for them
        MemberFleet fleet = cluster.fleet(members.get(0));
        Transaction values = new Transaction("", null, null, List.of(new Change("limit", "5", Expectation.none())));
        List<CompletionStage<CombinedCheckResults>> checks = List.of(
                fleet.applications().check(() -> CheckRequest.of(CheckRequest.Topic.TYPES, 0, values.changes()), false, false,
                        5_000),
                fleet.applications().check(() -> CheckRequest.of(CheckRequest.Topic.TYPES, 0, values.changes()), false, false,
                        5_000));
        cluster.time().passMillis(100);

        // then a read is answered
        assertThat(asked).isNotEmpty();
        assertThat(fleet.node().readsInProgress()).isZero();
        cluster.get(fleet.node().readLinearizable(500));
        checks.forEach(check -> assertThat(cluster.get(check).unchecked()).hasSize(1_023));
    }

    private CombinedCheckResults check(NodeId through) {
        Transaction values = new Transaction("", null, null, List.of(new Change("limit", "5", Expectation.none())));
        return cluster
                .get(cluster.fleet(through).applications().check(
                        () -> CheckRequest.of(CheckRequest.Topic.TYPES, 0, values.changes()), false, false,
                        5_000));
    }

    private void runs(NodeId member, ApplicationBuild build) {
        cluster.fleet(member).runs(new CheckingValues() {
            @Override
            public ApplicationBuild build() {
                return build;
            }

            @Override
            public CompletionStage<List<CodedViolation>> problems(Transaction values) {
                asked.add(build);
                return CompletableFuture
                        .completedFuture(List.of(ReasonCode.INVALID_VALUE.of("is asked as a member").at("limit")));
            }
        });
    }

    /** One application that follows a member. */
    private final class Following implements ConnectedFollowers {
        private final ApplicationBuild build;

        Following(ApplicationBuild build) {
            this.build = build;
        }

        @Override
        public FeedFrame.Report total() {
            return FeedFrame.Report.NONE;
        }

        @Override
        public CompletionStage<FeedResponse.Awaited> await(long revision, long timeoutMillis) {
            return CompletableFuture.completedFuture(FeedResponse.Awaited.NOBODY);
        }

        @Override
        public SortedSet<ApplicationBuild> builds() {
            return new TreeSet<>(List.of(build));
        }

        @Override
        public CompletionStage<FeedResponse> ask(FeedRequest.Check request, long timeoutMillis) {
            asked.add(request.build());
            return CompletableFuture
                    .completedFuture(
                            new FeedResponse.Checked(List.of(ReasonCode.UNSPECIFIED.of("is asked as a follower").at("limit"))));
        }

        @Override
        public void onNewBuilds(Runnable listener) {
            listener.run();
        }
    }

    private FeedResponse.Awaited await(NodeId through) {
        return cluster.get(cluster.fleet(through).awaitOnFollowers(1, 500));
    }

    private static ConnectedFollowers followers(FeedResponse.Awaited awaited) {
        return followers(CompletableFuture.completedFuture(awaited));
    }

    private static ConnectedFollowers followers(CompletionStage<FeedResponse.Awaited> awaited) {
        return new ConnectedFollowers() {
            @Override
            public FeedFrame.Report total() {
                return FeedFrame.Report.NONE;
            }

            @Override
            public CompletionStage<FeedResponse.Awaited> await(long revision, long timeoutMillis) {
                return awaited;
            }
        };
    }
}
