package io.quarkiverse.raftconfig.fleet.followers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects.Reason;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowSettings;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowerProtocol;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.NodeId;

/** A follower that has too little CPU keeps its links, and begins few handshakes. */
class BusyFollowerTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 1);
    private static final PublishedState STATE = new ConfigState().published();
    private static final FeedFrame.Alive ALIVE = new FeedFrame.Alive(CLUSTER, 0, STATE.propertiesHash(), 0, 0,
            List.of(), List.of(), new Leadership(new NodeId("a"), 2, 3, 3), 0);
    private static final List<String> ADDRESSES = IntStream.rangeClosed(1, 30).mapToObj(i -> "10.0.0." + i + ":1").toList();
    private static final long SOURCE = 1;
    private static final long STANDBY = 2;
    /** After this time, a source ends a handshake. */
    private static final long HANDSHAKE_MILLIS = 3_000;

    private final FeedProtocol feedProtocol = new FeedProtocol(0, null);
    private final FollowerProtocol follower = new FollowerProtocol(FollowSettings.of(List.of("members:1"), null), feedProtocol,
            new SplittableRandom(1));
    private final List<FollowEffects.Close> closed = new ArrayList<>();
    private final List<Long> askedToFollow = new ArrayList<>();
    private boolean isSourceAlive = true;
    private long lastDialled;
    private long wakeAtMillis;
    private long now;

    @BeforeEach
    void follow() {
        feedProtocol.publish(new FeedStatus(CLUSTER, STATE, now, List.of(), List.of()));
        step(new FollowInput.TimePassed());
        step(new FollowInput.Connected(SOURCE, ADDRESSES.getFirst()));
        step(new FollowInput.Received(SOURCE, ALIVE));
    }

    @ParameterizedTest
    @ValueSource(longs = { FeedTiming.SILENCE_MILLIS + 1, FeedTiming.AGE_MILLIS_MAX + 1 })
    void keepsItsSourceAfterItsOwnPause(long millis) {
        connectStandby();

        pause(millis);
        run(FeedTiming.AGE_MILLIS_MAX);

        assertThat(closed).isEmpty();
        assertThat(askedToFollow).containsExactly(SOURCE);
    }

    @Test
    void leavesASourceThatIsStillSilentASecondAfterThePause() {
        connectStandby();
        isSourceAlive = false;

        pause(FeedTiming.SILENCE_MILLIS + 1);

        assertThat(millisUntil(() -> askedToFollow.contains(STANDBY))).isEqualTo(FeedTiming.TICK_MILLIS);
    }

    @Test
    void waitsASecondLongerForACandidateAfterThePause() {
        connectStandby();
        loseSource();

        pause(2 * FeedTiming.ACCEPT_MILLIS_MAX);

        assertThat(wakeAtMillis).isEqualTo(now + FeedTiming.TICK_MILLIS);
        assertThat(millisUntil(() -> !closed.isEmpty())).isEqualTo(FeedTiming.TICK_MILLIS);
        assertThat(closed).containsExactly(new FollowEffects.Close(STANDBY, Reason.SILENT));
    }

    @Test
    void dialsAgainSoonAfterOneTimeoutButNotAfterSeveral() {
        loseSource();
        millisUntilDial();

        assertThat(delayAfterTimeout()).isLessThanOrEqualTo(FeedTiming.REDIAL_MILLIS);
        List<Long> delays = IntStream.range(0, 4).mapToObj(i -> delayAfterTimeout()).toList();

        assertThat(delays).allMatch(it -> it <= 10_000);
        assertThat(delays.stream().mapToLong(it -> it).sum()).isGreaterThan(3 * HANDSHAKE_MILLIS);
    }

    @Test
    void dialsAgainSoonHoweverLongTheStoreHangs() {
        loseSource();
        millisUntilDial();

        for (int i = 0; i < 20; i++) {
            assertThat(millisUntilDial()).isLessThanOrEqualTo(FeedTiming.ACCEPT_MILLIS_MAX + 1 + FeedTiming.REDIAL_MILLIS);
        }

        // and also when the store is killed during an attempt
        assertThat(delayAfterTimeout()).isLessThanOrEqualTo(FeedTiming.REDIAL_MILLIS);
    }

    @Test
    void finishesTheHandshakeOfAStandbyLinkAfterThePause() {
        millisUntilDial();

        pause(FeedTiming.ACCEPT_MILLIS_MAX + 1);
        step(new FollowInput.Connected(STANDBY, ADDRESSES.get(1)));

        assertThat(follower.hasStandby()).isTrue();
    }

    @Test
    void waitsAfterEachTimeoutOfAStandbyLink() {
        millisUntilDial();

        assertThat(IntStream.range(0, 3).mapToObj(i -> delayAfterTimeout())).containsOnly(3 * HANDSHAKE_MILLIS);
    }

    @Test
    void soonTriesTheNextAddressForAStandbyLinkIfANodeIsDown() {
        millisUntilDial();

        for (int i = 0; i < 20; i++) {
            assertThat(delayAfterFailure(2)).isLessThanOrEqualTo(FeedTiming.TICK_MILLIS);
        }
    }

    private void connectStandby() {
        millisUntilDial();
        step(new FollowInput.Connected(STANDBY, ADDRESSES.get(1)));
        assertThat(follower.hasStandby()).isTrue();
    }

    private void loseSource() {
        isSourceAlive = false;
        step(new FollowInput.Closed(SOURCE));
    }

    private long delayAfterTimeout() {
        return delayAfterFailure(HANDSHAKE_MILLIS);
    }

    private long delayAfterFailure(long attemptMillis) {
        long link = lastDialled;
        run(attemptMillis);
        step(new FollowInput.Closed(link));
        return millisUntil(() -> lastDialled > link);
    }

    /** After the pause, the timer runs before the frames are read. */
    private void pause(long millis) {
        now += millis;
        step(new FollowInput.TimePassed());
    }

    private void run(long millis) {
        long end = now + millis;
        millisUntil(() -> now >= end);
    }

    private long millisUntilDial() {
        long before = lastDialled;
        return millisUntil(() -> lastDialled > before);
    }

    private long millisUntil(BooleanSupplier condition) {
        long begun = now;
        while (!condition.getAsBoolean()) {
            assertThat(++now - begun).as("the time that has passed").isLessThan(60_000);
            if (now >= wakeAtMillis) {
                step(isSourceAlive ? new FollowInput.Received(SOURCE, ALIVE) : new FollowInput.TimePassed());
            }
        }
        return now - begun;
    }

    private void step(FollowInput input) {
        FollowEffects effects = follower.step(now, input);
        wakeAtMillis = effects.wakeAtMillis();
        closed.addAll(effects.close());
        effects.dial().forEach(dial -> lastDialled = dial.link());
        effects.send().stream().filter(it -> it.frame() instanceof FeedFrame.Follow)
                .forEach(it -> askedToFollow.add(it.link()));
        if (!effects.resolve().isEmpty()) {
            step(new FollowInput.Resolved(effects.resolve(), ADDRESSES));
        }
    }
}
