package io.quarkiverse.raftconfig.fleet.followers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.sim.NewSeed;

/**
 * Runs followers with their sources in one thread and virtual time. {@link Checks} checks every state that a follower shows.
 * <p>
 * {@code -Dfollow.first} chooses other seeds, {@code -Dfollow.seeds} how many, and {@code -Dfollow.changes} the number of
 * changes for ten thousand followers.
 */
@Tag("core")
class FollowersTest {
    private static final int SEEDS = 10;
    private static final int CHANGES = 8;
    private static final Tree.Options FEW = new Tree.Options(50, 12, 5, 5, 15_000);
    private static final Tree.Options MANY = new Tree.Options(10_000, 1_000, 50, 50, 3_600_000);

    @Test
    void followersShowOnlyWhatWasAndAllOfItInTheEnd() {
        // given members that fail, are cut off, lag, and found other clusters, and followers that do as they like
        long first = Long.getLong("follow.first", 1);
        long count = Long.getLong("follow.seeds", SEEDS);

        // when followers write, read and look for sources all the time
        SortedMap<String, Long> counts = new TreeMap<>();
        for (long seed = first; seed < first + count; seed++) {
            run(new Tree(seed, FEW)).forEach((what, times) -> counts.merge(what, times, Long::sum));
        }

        // then no check has failed, and together the runs have seen everything
        System.out.println(count + " seeds: " + counts);
        assertThat(counts)
                .containsKeys("merged steps", "resumes", "sources behind", "rings broken", "clusters changed", "writes",
                        "reads", "dry runs", "checks")
                .doesNotContainKeys("MALFORMED", "DIFFERENT");
    }

    @Test
    void holdersOfTokensGetTheirScopeAndNothingElse() {
        // given the same faults, and followers of two applications with tokens of their own
        long first = Long.getLong("follow.first", 1);
        long count = Long.getLong("follow.seeds", SEEDS);

        // when people write, plan, propose, approve, roll back, try values, change keys and withdraw tokens
        SortedMap<String, Long> counts = new TreeMap<>();
        for (long seed = first; seed < first + count; seed++) {
            run(new Tree(seed, FEW, Company::new)).forEach((what, times) -> counts.merge(what, times, Long::sum));
        }

        // then no holder has got a marked byte or a wrong state, and together the runs have seen everything
        System.out.println(count + " seeds with holders: " + counts);
        assertThat(counts).containsKeys("steps of holders", "empty steps", "trials of holders", "rollbacks", "keys changed",
                "clusters changed", "merged steps", "resumes", "REJECTED").doesNotContainKeys("MALFORMED", "DIFFERENT");
    }

    @Test
    void noFollowerEndsWithOtherValuesThanARestoredStore() {
        // given the same faults, and also restored volumes and links that are dropped without a sign
        long first = Long.getLong("follow.first", 1);
        SortedMap<String, Long> counts = new TreeMap<>();
        for (long seed = first; seed < first + Long.getLong("follow.seeds", SEEDS); seed++) {
            runWithRestores(seed).forEach((what, times) -> counts.merge(what, times, Long::sum));
        }

        // then no check has failed, and followers have gone back
        System.out.println("With restored volumes: " + counts);
        assertThat(counts).containsKeys("volumes restored", "RESTORED").doesNotContainKey("MALFORMED");
    }

    /** The last restore ends before, at or after the revision of the followers, and no change follows it. */
    private static SortedMap<String, Long> runWithRestores(long seed) {
        Tree tree = seed % 4 == 0 ? new Tree(seed, FEW, Company::new) : new Tree(seed, FEW);
        tree.restoresVolumes = true;
        tree.followers.forEach(Follower::start);
        tree.runFaulty(60_000);
        tree.heal();
        tree.time.passMillis(30_000);
        tree.restoreVolumes(3, 2 + (int) (seed % 3));
        tree.heal();
        tree.time.passMillis(30_000);
        tree.checks.healed(60_000);
        tree.checks.allHaveTheValuesOfTheStore();
        return tree.counts;
    }

    @Test
    void theSameHoldsWithNewSeeds(@NewSeed int first) {
        for (long seed = first; seed < first + SEEDS; seed++) {
            assertThat(run(new Tree(seed, FEW))).as("seed %d", seed).doesNotContainKeys("MALFORMED", "DIFFERENT");
            assertThat(run(new Tree(seed, FEW, Company::new))).as("seed %d with holders", seed)
                    .doesNotContainKeys("MALFORMED", "DIFFERENT");
            assertThat(runWithRestores(seed)).as("seed %d with restores", seed).doesNotContainKey("MALFORMED");
        }
    }

    private static SortedMap<String, Long> run(Tree tree) {
        tree.followers.forEach(Follower::start);
        tree.runFaulty(60_000);
        tree.heal();
        tree.time.passMillis(10_000);
        tree.change();
        tree.checks.healed(60_000);
        tree.checks.allHaveTheValuesOfTheStore();
        tree.checks.allBuildsAreCurrent(10_000);
        tree.checks.allApplicationsAnswer();
        return tree.counts;
    }

    @Test
    void tenThousandFollowersAreServedByThreeMembers() {
        // given three members, and followers of which each tenth serves
        Tree tree = new Tree(1, MANY);
        tree.followers.forEach(follower -> tree.time.schedule(tree.random.nextInt(3_000_000), follower::start));
        tree.time.passMillis(6_000);
        long sentBefore = tree.members.stream().mapToLong(member -> member.bytesSent).sum();
        long sentToAllBefore = tree.followers.stream().mapToLong(follower -> follower.bytesSent).sum() + sentBefore;

        // when there are changes, while inner nodes die, and another member leads
        long sentByLeaders = 0;
        int changes = Integer.getInteger("follow.changes", CHANGES);
        for (int i = 0; i < changes; i++) {
            Member leader = tree.leader;
            long leaderBefore = leader.bytesSent;
            Follower inner = tree.followers.get(i);
            if (i % 4 == 1) {
                inner.kill();
            } else if (i == changes / 2) {
                tree.lead(tree.members.get(1));
            } else if (i == changes * 3 / 4) {
                tree.leader.kill();
                tree.lead(tree.members.get(2));
            }
            tree.change();
            tree.time.passMillis(250);
            if (i % 4 == 1) {
                inner.start();
            }
            sentByLeaders += leader.bytesSent - leaderBefore;
        }
        tree.time.passMillis(3_000);

        // then each follower has each change, soon, and the leader has sent no more than for its direct followers
        long sentToAll = tree.followers.stream().mapToLong(follower -> follower.bytesSent).sum()
                + tree.members.stream().mapToLong(member -> member.bytesSent).sum() - sentToAllBefore;
        long[] toTheLast = tree.checks.latencies.toTheLast();
        System.out.println("10,000 followers: p50 " + tree.checks.latencies.percentile(50) + " ms, p99 "
                + tree.checks.latencies.percentile(99) + " ms, to the last " + Arrays.toString(toTheLast)
                + " ms; bytes of leaders " + sentByLeaders + ", to each follower " + sentToAll / MANY.followers() + "; "
                + tree.counts);
        tree.checks.healed(5_000);
        assertThat(toTheLast).hasSizeGreaterThan(changes / 2);
        assertThat(toTheLast[(toTheLast.length - 1) * 99 / 100]).isLessThan(1_000);
        assertThat(sentByLeaders).isLessThan(2L * MANY.followersOfMember() * sentToAll / MANY.followers());
    }
}
