package io.quarkiverse.raftconfig.fleet.followers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BooleanSupplier;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.sim.NewSeed;

/**
 * What followers notice when their sources stop, are killed and come back. Each source has one core, and a handshake takes 8 ms
 * of it. {@code -Dfollow.first} and {@code -Dfollow.seeds} choose other seeds for the rolling restarts.
 */
@Tag("slow")
class RestartsTest {
    /** The default of {@code followers.max}. */
    private static final int SERVED_MAX = 1_000;
    private static final long NEVER_MILLIS = 1L << 40;
    /** Until a member that has restarted has its share. */
    private static final long RETURN_MILLIS = 90_000;

    @Test
    void noFollowerIsEverWithoutASourceUnderRollingRestarts() {
        restartMembers(Long.getLong("follow.first", 1), Long.getLong("follow.seeds", 2));
    }

    @Test
    @Tag("core")
    void theSameHoldsWithNewSeeds(@NewSeed int first) {
        restartMembers(first, 4);
    }

    private static void restartMembers(long first, long count) {
        for (long seed = first; seed < first + count; seed++) {
            // given followers, a third of them without a standby link, and a change each second
            Tree tree = new Tree(seed, new Tree.Options(330, 0, 0, SERVED_MAX, NEVER_MILLIS));
            tree.areMembersPods = seed % 2 == 0;
            tree.followers.subList(0, 110).forEach(follower -> follower.lacksStandby = true);
            start(tree);
            tree.every(1_000, tree::change);

            // when all members restart twice, the next one soon after the last one is back
            for (int i = 0; i < 6; i++) {
                Member member = tree.members.get(i % 3);
                tree.lead(tree.members.get((i + 1) % 3));
                long begun = tree.now();
                member.stop();
                assertThat(tree.now() - begun).as("seed %d: the time of a hand-over", seed).isLessThan(4_000);
                tree.time.passMillis(1_000 + tree.random.nextInt(8_000));
                member.restart();
                member.join(tree.truth.living());
                tree.time.passMillis(tree.random.nextInt(6_000));
            }

            // then
            assertThat(tree.counts.get(Follower.SOURCE_LOST)).as("seed %d: followers were without a source", seed).isNull();
            assertThat(tree.checks.latencies.toTheLast()).as("seed %d: the delays of changes", seed).isNotEmpty();
            assertThat(tree.checks.latencies.percentile(99)).isLessThan(200);
        }
    }

    @Test
    void noFollowerIsWithoutASourceWhileThoseThatServeRestart() {
        // given members that are full, and four followers that serve the rest
        Tree tree = new Tree(1, new Tree.Options(154, 4, 50, 10, NEVER_MILLIS));
        start(tree);
        List<Follower> serving = tree.followers.subList(0, 4);
        assertThat(tree.followers).filteredOn(it -> it.source() instanceof Follower).hasSizeGreaterThan(100);

        // when each of the four restarts
        for (Follower follower : serving) {
            follower.stop();
            tree.time.passMillis(2_000);
            follower.start();
            tree.time.passMillis(15_000);
        }

        // then
        assertThat(tree.counts.get(Follower.SOURCE_LOST)).as("followers were without a source").isNull();
        tree.checks.healed(5_000);
    }

    @Test
    void aMemberThatHasRestartedGetsItsShareAgain() {
        for (boolean arePods : List.of(false, true)) {
            Tree tree = new Tree(1, new Tree.Options(150, 0, 0, SERVED_MAX, NEVER_MILLIS));
            tree.areMembersPods = arePods;
            start(tree);

            for (Member member : tree.members) {
                member.stop();
                tree.time.passMillis(10_000);
                member.restart();
                tree.time.passMillis(5_000);
            }
            tree.time.passMillis(RETURN_MILLIS);

            assertThat(tree.members).allSatisfy(it -> assertThat(it.feedProtocol.census().total().followers())
                    .as("the share of %s", it).isBetween(33L, 67L));
            assertThat(tree.followers).allMatch(Follower::hasStandby);

            // and then nothing moves any more
            long handshakes = tree.counts.getOrDefault("handshakes", 0L);
            tree.time.passMillis(60_000);
            assertThat(tree.counts).containsEntry("handshakes", handshakes);
        }
    }

    @Test
    void aThousandFollowersHaveASourceWithinASecondOfAKill() {
        Tree tree = new Tree(1, new Tree.Options(1_000, 0, 0, SERVED_MAX, NEVER_MILLIS));
        start(tree);

        assertThat(millisAfterKill(tree, tree.members.get(1))).as("the time without a source").isLessThan(1_000);
    }

    @Test
    void membersThatAreFullServeThoseThatComeOverStandbyLinks() {
        Tree tree = new Tree(1, new Tree.Options(120, 0, 0, 40, NEVER_MILLIS));
        start(tree);

        assertThat(millisAfterKill(tree, tree.members.get(1))).isLessThan(1_000);
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void followersThatAreReferredToOneAddressHaveNoStandbyLinkButFindAnotherSource() {
        // given members that are full, and one of them has only one follower that serves
        Tree tree = new Tree(1, new Tree.Options(154, 4, 150, 10, NEVER_MILLIS));
        start(tree);
        List<Follower> serving = tree.followers.subList(0, 4);
        List<Follower> alone = serving.stream()
                .filter(it -> serving.stream().filter(other -> other.source() == it.source()).count() == 1).toList();
        assertThat(tree.followers).filteredOn(it -> !it.hasStandby()).isNotEmpty()
                .allMatch(it -> alone.contains(it.source()));

        // when
        alone.getFirst().kill();
        tree.change();

        // then only the killed follower lacks the change
        assertThat(millisUntil(tree, () -> tree.checks.lost() == 1)).isLessThan(5_000);
    }

    @Test
    @Tag("core")
    void tenThousandFollowersHaveASourceWithinTwoSecondsOfAKill() {
        // given one follower that serves for each thousand, as the manual says
        Tree tree = new Tree(1, new Tree.Options(10_010, 10, SERVED_MAX, SERVED_MAX, NEVER_MILLIS));
        start(tree);

        assertThat(millisAfterKill(tree, tree.members.get(1))).isLessThan(2_000);
        assertThat(tree.counts.get(Follower.SOURCE_LOST)).isGreaterThan(900);
    }

    @Test
    void followersLeaveAMemberThatHangsBeforeTheirValuesCountAsOld() {
        Tree tree = new Tree(1, new Tree.Options(30, 0, 0, SERVED_MAX, NEVER_MILLIS));
        start(tree);

        tree.members.get(1).isCut = true;
        tree.change();

        assertThat(millisUntil(tree, () -> tree.checks.lost() == 0)).isLessThan(7_000);
        assertThat(tree.counts).doesNotContainKey(Follower.SOURCE_LOST);
    }

    /** Handshakes cost nothing until all followers have their links, because that would only take more virtual time. */
    private static void start(Tree tree) {
        tree.change();
        tree.followers.forEach(follower -> tree.time.schedule(
                follower.address.isEmpty() ? 1_000_000 + tree.random.nextInt(2_000_000) : 1_000_000, follower::start));
        tree.checks.healed(30_000);
        tree.time.passMillis(FeedTiming.STANDBY_MILLIS + FeedTiming.FOLLOW_MILLIS_MAX + 2 * FeedTiming.TICK_MILLIS);
        tree.costs = Tree.Costs.MEASURED;
        tree.counts.clear();
    }

    /** Until all followers have a change that was made at the moment of the kill, and a way to a member. */
    private static long millisAfterKill(Tree tree, Member member) {
        long direct = tree.followers.stream().filter(it -> it.source() == member).count();
        member.kill();
        tree.change();
        long millis = millisUntil(tree, () -> tree.checks.lost() == 0);
        System.out.println(tree.followers.size() + " followers, " + direct + " of them lose their member: "
                + "all have a change after " + millis + " ms");
        return millis;
    }

    private static long millisUntil(Tree tree, BooleanSupplier condition) {
        long begun = tree.now();
        do {
            tree.time.passMillis(100);
        } while (!condition.getAsBoolean() && tree.now() - begun < 30_000);
        return tree.now() - begun;
    }
}
