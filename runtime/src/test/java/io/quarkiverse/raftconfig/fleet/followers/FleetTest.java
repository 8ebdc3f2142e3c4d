package io.quarkiverse.raftconfig.fleet.followers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;

/**
 * Counts what a write and the restart of a member send through a tree of many applications, each with 50 followers. The tests
 * print the figures of {@code docs/reference/performance.md}.
 */
@Tag("slow")
class FleetTest {

    /** The default of {@code followers.max}. */
    private static final int SERVED_MAX = 1_000;
    /** Long enough for a change to reach all followers, and for their reports to reach the members. */
    private static final long SETTLE_MILLIS = 4_000;
    private static final long NEVER_MILLIS = 1L << 40;

    @Test
    void threeMembersServeAHundredFollowers() {
        new Run(2, 0).checkAll();
    }

    @Test
    void threeMembersServeAThousandFollowers() {
        new Run(20, 0).checkAll();
    }

    @Test
    @Tag("core")
    void threeMembersAndTenFollowersServeTenThousand() {
        new Run(200, 10).checkAll();
    }

    private static final class Run {

        private final Tree tree;
        private final Fleet fleet;
        private final int holders;
        private final int serving;

        Run(int applications, int serving) {
            this.holders = applications * Fleet.INSTANCES;
            this.serving = serving;
            this.tree = new Tree(1,
                    new Tree.Options(holders + serving, serving, SERVED_MAX, SERVED_MAX, NEVER_MILLIS),
                    it -> new Fleet(it, applications));
            this.fleet = (Fleet) tree.holders();
        }

        void checkAll() {
            tree.followers.forEach(follower -> tree.time.schedule(tree.random.nextInt(3_000_000), follower::start));
            tree.checks.healed(30_000);
            tree.time.passMillis(FeedTiming.STANDBY_MILLIS + SETTLE_MILLIS);
            print("followers by hops", hops());

            checkIdleLinks();
            checkWrite("an own write", Fleet.OWN_NAME, Fleet.INSTANCES);
            checkWrite("a shared write", Fleet.SHARED_NAME, holders);
            checkManyOwnWrites();
            checkRestart();
            checkNewLeader();
        }

        /** A link has two signs of life and one report in six seconds, whether or not another application writes. */
        private void checkIdleLinks() {
            int seconds = 12;
            Traffic idle = count("nothing happens for " + seconds + " s", () -> tree.time.passMillis(seconds * 1_000L));
            assertThat(idle.frames()).isLessThanOrEqualTo(all() * seconds / 2);

            Traffic busy = count("an own write each second, for " + seconds + " s", () -> {
                for (int i = 0; i < seconds; i++) {
                    fleet.write(Fleet.OWN_NAME);
                    tree.committed();
                    tree.time.passMillis(1_000);
                }
            });
            // Each reader gets a part, and reports it. A follower that serves also reports for its readers.
            assertThat(busy.frames()).isLessThanOrEqualTo(idle.frames() + seconds * (2L * Fleet.INSTANCES + 3L * serving));
            tree.time.passMillis(SETTLE_MILLIS);
        }

        /** The value goes to its readers and to the followers that serve. The others only learn the new revision. */
        private void checkWrite(String what, String name, int readers) {
            List<ApplicationBuild> builds = fleet.readersOf(name);
            Traffic traffic = count(what, () -> {
                builds.forEach(this::ask);
                fleet.write(name);
                tree.committed();
            });

            assertThat(traffic.frames("Part")).isEqualTo(readers + serving);
            assertThat(traffic.frames("Skip")).isEqualTo(holders - readers);
            assertThat(traffic.frames(Traffic.EMPTY_STEP)).isZero();
            assertThat(traffic.frames("Ask")).isBetween((long) builds.size(), (long) builds.size() * mostHops());
            assertThat(traffic.frames("Answer")).isEqualTo(traffic.frames("Ask"));
            assertThat(traffic.frames("Census")).isZero();
            tree.checks.healed(0);
            assertThat(tree.members.stream().flatMap(it -> it.feedProtocol.census().instances().builds().values().stream()))
                    .as("each build counts as current, also without a new census")
                    .allMatch(it -> it.lowestRevision() == tree.truth.living().newest().revision());
        }

        private void ask(ApplicationBuild build) {
            tree.checks.askApplication(tree.members.stream().filter(it -> it.feedProtocol.census().builds().contains(build))
                    .findFirst().orElseThrow(), build);
        }

        /** The others learn the revision with a sign of life, however many writes there were. */
        private void checkManyOwnWrites() {
            int writes = 20;
            Traffic traffic = count(writes + " own writes in a second", () -> {
                for (int i = 0; i < writes; i++) {
                    fleet.write(Fleet.OWN_NAME);
                    tree.committed();
                    tree.time.passMillis(1_000 / writes);
                }
            });

            assertThat(traffic.frames("Part")).isEqualTo((long) writes * (Fleet.INSTANCES + serving));
            assertThat(traffic.frames("Census")).isZero();
            assertThat(traffic.frames(Traffic.EMPTY_STEP)).isZero();
            assertThat(traffic.frames("Skip")).isLessThanOrEqualTo(2L * holders);
        }

        /** Only the direct followers of the member look for another source, and they get no property again. */
        private void checkRestart() {
            Member member = tree.members.get(1);
            long direct = tree.followers.stream().filter(it -> it.source() == member).count();
            long begun = tree.now();
            tree.traffic = new Traffic();

            member.kill();
            do {
                tree.time.passMillis(100);
            } while (tree.checks.lost() > 0 && tree.now() - begun < 20_000);
            assertThat(tree.checks.lost()).isZero();
            assertThat(tree.now() - begun).isLessThan(FeedTiming.AGE_MILLIS_MAX);
            print("a member with " + direct + " followers is killed",
                    "all have a source after " + (tree.now() - begun) + " ms; " + tree.traffic);
            member.restart();
            tree.time.passMillis(SETTLE_MILLIS);
            tree.checks.healed(SETTLE_MILLIS);
            print("and is back, after " + (tree.now() - begun) + " ms", tree.traffic);
            print("followers by hops", hops());

            assertThat(tree.traffic.frames("Resume")).isBetween(direct, 3 * direct);
            assertThat(tree.traffic.frames("Follow")).isLessThan(8L * direct);
            assertThat(tree.traffic.frames("Part")).isZero();
            assertThat(mostHops()).isLessThanOrEqualTo(2);
        }

        /** A change of the leader leaves all followers with a source. */
        private void checkNewLeader() {
            tree.traffic = new Traffic();
            long begun = tree.now();

            Long lostBefore = tree.counts.get(Follower.SOURCE_LOST);
            tree.lead(tree.members.get(2));
            tree.time.passMillis(FeedTiming.LEAVE_MILLIS_MAX + 1_000);
            tree.checks.healed(20_000);
            print("another member leads, after " + (tree.now() - begun) + " ms", tree.traffic);

            assertThat(tree.counts.get(Follower.SOURCE_LOST)).isEqualTo(lostBefore);
            assertThat(mostHops()).isLessThanOrEqualTo(2);
        }

        /** From the beginning of {@code action}, for at least {@link #SETTLE_MILLIS}. */
        private Traffic count(String what, Runnable action) {
            long end = tree.now() + SETTLE_MILLIS;
            tree.traffic = new Traffic();
            action.run();
            tree.time.passMillis(Math.max(0, end - tree.now()));
            print(what, tree.traffic);
            return tree.traffic;
        }

        private long all() {
            return tree.followers.size();
        }

        /** How many followers are so many links away from a member. */
        private Map<Integer, Long> hops() {
            return tree.followers.stream()
                    .collect(Collectors.groupingBy(it -> it.path().size() - 1, TreeMap::new, Collectors.counting()));
        }

        private int mostHops() {
            return hops().keySet().stream().max(Integer::compare).orElseThrow();
        }

        private void print(String what, Object figures) {
            System.out.printf(Locale.ROOT, "%,d followers, %s: %s%n", holders, what, figures);
        }
    }
}
