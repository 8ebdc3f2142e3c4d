package io.quarkiverse.raftconfig.fleet.followers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;

/** Links that are slow, or that a proxy has dropped without a sign, in virtual time. */
class BadLinksTest {
    private static final HistoryLimits LONG_HISTORY = new HistoryLimits(1_000, Long.MAX_VALUE, Long.MAX_VALUE);

    private final Tree tree = new Tree(1, new Tree.Options(1, 0, 0, 10, 1L << 40));
    private final Follower follower = tree.followers.getFirst();

    private void start() {
        tree.change();
        follower.start();
        tree.time.passMillis(FeedTiming.STANDBY_MILLIS + FeedTiming.FOLLOW_MILLIS_MAX + 2 * FeedTiming.TICK_MILLIS);
        assertThat(follower.hasStandby()).isTrue();
    }

    @Test
    void aFollowerBehindASlowLinkKnowsItsAgeAndSkipsAhead() {
        // given links that carry a fifth of the changes, and whose buffers hold a minute of them
        start();
        tree.every(10, () -> tree.members.forEach(it -> it.followers.values().forEach(link -> link.bytesPerMilli = 1)));
        long first = tree.truth.living().newest().revision();

        // when a value of 500 bytes changes ten times a second
        for (int i = 1; i <= 600; i++) {
            var change = new Transaction.Change("a", String.valueOf(i).repeat(500).substring(0, 500), Expectation.none());
            tree.truth.apply(new Transaction("ann", null, null, List.of(change)), tree.now(), LONG_HISTORY);
            tree.committed();
            tree.time.passMillis(100);

            // then the follower is never older than it says, and never far behind
            FeedStatus status = Objects.requireNonNull(follower.feedStatus());
            long lagMillis = 100 * (first + i - status.state().revision() - 1);
            assertThat(tree.now() - status.confirmedAtMillis()).as("the age").isGreaterThanOrEqualTo(lagMillis - 200);
            assertThat(lagMillis).as("the lag").isLessThan(FeedTiming.AGE_MILLIS_MAX);
        }
        assertThat(tree.counts).containsKeys("SLOW", "merged steps");
    }

    @Test
    void aFollowerWithADeadStandbyLinkHasASourceWithinTwoSecondsOfAKill() {
        // given
        start();
        Node source = Objects.requireNonNull(follower.source());
        tree.members.stream().filter(it -> it != source)
                .forEach(it -> it.followers.values().forEach(link -> link.isDead = true));

        // when
        source.kill();
        tree.time.passMillis(1_700);

        // then
        assertThat(follower.hasSource()).isTrue();
    }
}
