package io.quarkiverse.raftconfig.fleet.followers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;

/** What the members learn about instances that have just started, in a tree where some follow through others. */
class FollowerStartsTest {
    private static final int SERVING = 4;
    private static final long LONG_MILLIS = 60_000;

    private final Tree tree = new Tree(1, new Tree.Options(16, SERVING, 5, 3, 3_600_000));
    private final List<Follower> leaves = tree.followers.subList(SERVING, tree.followers.size());
    /** What the members have passed on to each other. */
    private final StartTable store = new StartTable();

    @BeforeEach
    void startAll() {
        tree.members.forEach(Member::publish);
        tree.followers.forEach(Follower::start);
        tree.every(500, () -> tree.members.stream().filter(member -> member.isUp)
                .forEach(member -> member.feedProtocol.census().starts().since(0).forEach(it -> store.add(tree.now(), it))));
        tree.time.passMillis(LONG_MILLIS);
        tree.followers.forEach(follower -> report(follower, Outcome.OPEN));
        tree.time.passMillis(3_000);
        assertThat(store.since(0)).hasSameSizeAs(tree.followers);
        assertThat(leaves).anyMatch(leaf -> leaf.source() instanceof Follower);
    }

    @Test
    void aFailureArrivesFromAnyDepth() {
        leaves.forEach(leaf -> end(leaf, Outcome.FAILED));

        assertThat(failures()).hasSameSizeAs(leaves).containsOnly(Outcome.FAILED);
    }

    @Test
    void aKilledInstanceCounts() {
        leaves.forEach(Follower::kill);

        assertThat(failures()).hasSameSizeAs(leaves).containsOnly(Outcome.LOST);
    }

    @Test
    void thoseBelowAKilledInstanceDoNotCount() {
        leaves.stream().map(Follower::source).filter(Follower.class::isInstance).findFirst().orElseThrow().kill();

        assertThat(failures()).containsExactly(Outcome.LOST);
    }

    @Test
    void anOrderlyStopDoesNotCount() {
        leaves.forEach(leaf -> end(leaf, Outcome.STOPPED));

        assertThat(failures()).isEmpty();
    }

    @Test
    void aKillAfterAGoodStartDoesNotCount() {
        leaves.forEach(leaf -> end(leaf, Outcome.GOOD));

        assertThat(failures()).isEmpty();
    }

    @Test
    void aBrokenConnectionDoesNotCount() {
        tree.followers.forEach(Follower::resetLinks);

        assertThat(failures()).isEmpty();
    }

    @Test
    void aNetworkThatStaysDownDoesNotCount() {
        leaves.forEach(leaf -> leaf.isCut = true);

        assertThat(failures()).isEmpty();
    }

    @Test
    void aLostMajorityDoesNotCount() {
        tree.members.forEach(member -> member.isLost = true);

        assertThat(failures()).isEmpty();
    }

    @Test
    void restartedMembersLearnTheGoodStartsAgainAndSeeNoFailure() {
        report(leaves.getFirst(), Outcome.GOOD);
        tree.members.forEach(Member::kill);
        store.clear();
        tree.time.passMillis(20_000);
        tree.members.forEach(Member::restart);

        assertThat(failures()).isEmpty();
        assertThat(store.since(0)).filteredOn(it -> it.outcome() == Outcome.GOOD).hasSize(1);
    }

    private void report(Follower follower, Outcome outcome) {
        int id = tree.followers.indexOf(follower);
        follower.reportStart(new InstanceStart(id, new ApplicationBuild("application-" + id, "1"), "n", 0, 0, 0, outcome));
    }

    private void end(Follower follower, Outcome outcome) {
        report(follower, outcome);
        tree.time.passMillis(50);
        follower.kill();
    }

    /** Those of the next minute. None of them may be a passing false alarm. */
    private List<Outcome> failures() {
        List<InstanceStart> failures = List.of();
        for (long end = tree.now() + LONG_MILLIS; tree.now() < end; tree.time.passMillis(500)) {
            List<InstanceStart> before = failures;
            failures = store.failures(tree.now(), true).stream().map(FailedStarts::latest).toList();
            assertThat(failures.containsAll(before)).as("%s is among %s", before, failures).isTrue();
        }
        return failures.stream().map(InstanceStart::outcome).toList();
    }
}
