package io.quarkiverse.raftconfig.fleet.followers.following;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.ReturnAddress;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects.Reason;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.fleet.followers.serving.FollowerCensus;
import io.quarkiverse.raftconfig.fleet.followers.serving.FollowerFeed;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.DeltaEncoder;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Which sources a follower accepts, and when it leaves them. */
class FollowerProtocolTest {
    private static final ClusterId OURS = new ClusterId(1, 1);
    private static final ClusterId OTHER = new ClusterId(1, 2);
    private static final FollowInput NOTHING = new FollowInput.TimePassed();

    private final FeedProtocol feedProtocol = new FeedProtocol(5, null);
    private FollowerProtocol followerProtocol = started();
    private final ConfigState source = new ConfigState();
    private long now = 1_000;

    @Test
    void dialsAndTakesTheStateOfTheFirstThatAcceptsIt() {
        // given a follower that has just started
        assertThat(step(NOTHING).dial()).containsExactly(new FollowEffects.Dial(1, "members:1", false));

        // when its source answers
        assertThat(step(new FollowInput.Connected(1, "members:1")).send()).extracting(FollowEffects.Send::frame)
                .allSatisfy(frame -> assertThat(frame).isInstanceOf(FeedFrame.Follow.class));
        assertThat(step(received(1, alive(OURS, 0))).send())
                .contains(new FollowEffects.Send(1, new FeedFrame.Resume(OURS, null)));
        write();
        step(received(1, wholeState()));

        // then it shows the state
        assertThat(feedStatus().cluster()).isEqualTo(OURS);
        assertThat(feedStatus().state().revision()).isEqualTo(1);
    }

    @Test
    void dialsEverySecondHoweverLongTheStoreIsDown() {
        // given a follower that has lost its source
        follow(OURS);
        step(new FollowInput.Closed(lastDialled));

        // when nothing listens, then the delay does not grow
        for (int i = 0; i < 50; i++) {
            long before = lastDialled;
            now += FeedTiming.QUICK_REDIAL_MILLIS_MAX;
            step(NOTHING);
            assertThat(lastDialled).isGreaterThan(before);
            step(new FollowInput.Unreachable(lastDialled));
        }
    }

    @Test
    void dialsEveryTwoSecondsHoweverLongTheStoreHasNoMajority() {
        // given a follower that has lost its source
        follow(OURS);
        step(new FollowInput.Closed(lastDialled));

        // when the members that it meets have no majority, then the delay does not grow
        for (int i = 0; i < 50; i++) {
            long before = now;
            assertThat(meet(alive(OURS, 60_000)).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.AGED);
            assertThat(now - before).isLessThan(2_100);
        }
    }

    @Test
    void keepsTheLeadershipOfItsSourceUntilThatIsLost() {
        // given a follower whose source has named a leader once
        follow(OURS);
        Leadership leadership = new Leadership(new NodeId("a"), 2, 3, 3);
        step(received(1, new FeedFrame.Alive(OURS, 1, hash(), 1, 0, List.of(), List.of(), leadership, 0)));
        step(received(1, alive(OURS, 0)));
        assertThat(feedStatus().leadership()).isEqualTo(leadership);

        // when it loses the source, then it knows none
        step(new FollowInput.Closed(1));
        assertThat(feedStatus().leadership()).isEqualTo(Leadership.UNKNOWN);

        // and a source that knows none does not bring the old one back
        meet(alive(OURS, 0));
        assertThat(followerProtocol.hasSource()).isTrue();
        assertThat(feedStatus().leadership()).isEqualTo(Leadership.UNKNOWN);
    }

    @Test
    void leavesASourceThatFollowsIt() {
        // given a follower
        follow(OURS);
        long self = feedStatus().path().getFirst();

        // when it turns out that its source gets the state from the follower itself
        FollowEffects effects = step(
                received(1, new FeedFrame.Alive(OURS, 1, hash(), 1, 0, List.of(7L, self), List.of())));

        // then it leaves
        assertThat(effects.close()).containsExactly(new FollowEffects.Close(1, Reason.RING));
        assertThat(feedStatus().path()).containsExactly(self);
    }

    @Test
    void leavesASourceWhoseStateNobodyConfirms() {
        // given a follower whose source was current at first
        follow(OURS);

        // when the age of the source's state grows, though it is alive
        now += 9_000;
        assertThat(step(received(1, alive(OURS, 9_000))).close()).isEmpty();
        now += 1_500;
        assertThat(step(received(1, alive(OURS, 10_500))).close()).containsExactly(new FollowEffects.Close(1, Reason.AGED));

        // then it keeps the state, and looks for another source
        assertThat(feedStatus().state().revision()).isEqualTo(1);
        now += 1_000;
        assertThat(step(NOTHING).dial()).hasSize(1);
    }

    @Test
    void takesAStateThatNobodyConfirmsIfItFindsNoOtherAtItsStart() {
        // given a follower without a state, and a member without a majority
        write();
        FeedFrame.Alive aged = alive(OURS, 60_000);

        // when it meets that member, then it first looks for a better one
        assertThat(meet(aged).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.AGED);
        long firstMet = now;
        while (!meet(aged).close().isEmpty()) {
            assertThat(now - firstMet).isLessThan(FeedTiming.START_MILLIS);
        }
        assertThat(now - firstMet).isBetween(FeedTiming.START_MILLIS,
                FeedTiming.START_MILLIS + FeedTiming.QUICK_REDIAL_MILLIS_MAX + 20);

        // and when it has the state, then it knows its age, and goes on looking
        assertThat(step(received(lastDialled, wholeState())).close()).extracting(FollowEffects.Close::reason)
                .containsExactly(Reason.AGED);
        assertThat(feedStatus().state().revision()).isEqualTo(1);
        assertThat(now - feedStatus().confirmedAtMillis()).isEqualTo(60_000);
        assertThat(meet(aged).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.AGED);
    }

    @Test
    void takesALaterStateThatNobodyConfirmsButNotThatOfAnotherCluster() {
        // given a follower that has lost its source, and has missed a change
        follow(OURS);
        step(new FollowInput.Closed(1));
        now += 60_000;
        write();

        // when it meets members without a majority, then it takes the state of its own cluster
        assertThat(meet(alive(OTHER, 30_000)).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.AGED);
        assertThat(meet(alive(OURS, 30_000)).close()).isEmpty();
        step(received(lastDialled, wholeState()));
        assertThat(feedStatus().state().revision()).isEqualTo(2);
    }

    @Test
    void leavesASourceThatFallsSilentBeforeItHasSentItsState() {
        // given a follower that waits for the state of a member without a majority
        follow(OURS);
        step(new FollowInput.Closed(1));
        write();
        assertThat(meet(alive(OURS, 30_000)).close()).isEmpty();

        // when nothing arrives, then it leaves
        for (long waited = 0; waited < FeedTiming.AGE_MILLIS_MAX; waited += FeedTiming.TICK_MILLIS) {
            now += FeedTiming.TICK_MILLIS;
            assertThat(step(NOTHING).close()).isEmpty();
        }
        now++;
        assertThat(step(NOTHING).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.AGED);
    }

    @Test
    void acceptsAnotherClusterOnlyWhenItsOwnIsSilentAndNeverReturns() {
        // given a follower that has lost its source
        follow(OURS);
        step(new FollowInput.Closed(1));

        // when it meets a source of another cluster, then it refuses as long as its own cluster may be alive
        assertThat(meet(alive(OTHER, 0)).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.OTHER_CLUSTER);
        now += FeedTiming.AGE_MILLIS_MAX + 1;

        // and as long as the other one is empty, because a restore may follow
        FeedFrame.Alive empty = new FeedFrame.Alive(OTHER, 0, 0, 1, 0, List.of(), List.of());
        assertThat(meet(empty).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.OTHER_CLUSTER);
        assertThat(meet(alive(OTHER, 0)).close()).isEmpty();

        // and when it has the state of the other cluster, then it never returns
        step(received(lastDialled, wholeState()));
        assertThat(feedStatus().cluster()).isEqualTo(OTHER);
        assertThat(feedStatus().state().repairs()).isEqualTo(1);
        step(new FollowInput.Closed(lastDialled));
        now += 10 * FeedTiming.AGE_MILLIS_MAX;
        assertThat(meet(alive(OURS, 0)).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.FORMER_CLUSTER);

        // not even after a restart with the state that it has kept
        followerProtocol = started();
        lastDialled = 0;
        assertThat(meet(alive(OURS, 0)).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.FORMER_CLUSTER);
    }

    @Test
    void leavesAFormerClusterForTheOneThatHasReplacedIt() {
        // given a follower that has chosen the former one of two clusters
        follow(OURS);

        // when it meets the other one, which knows that it has replaced the first
        FeedFrame.Alive other = new FeedFrame.Alive(OTHER, 1, hash(), 1, 0, List.of(), List.of(OURS));
        now += 3_600_000;
        step(received(lastDialled, alive(OURS, 0)));

        // then it changes, though its own cluster is alive
        assertThat(meet(other).close()).extracting(FollowEffects.Close::reason).containsExactly(Reason.REPLACED);
        step(received(lastDialled, wholeState()));
        assertThat(feedStatus().cluster()).isEqualTo(OTHER);
    }

    @Test
    void doesNotDialItselfWhenItsSourceRefersItToOthers() {
        // given a follower that serves others
        follow(OURS);

        // when its source refers it to the follower itself
        step(received(lastDialled, new FeedFrame.Refer(List.of("me:1"))));
        now += FeedTiming.REDIAL_MILLIS;

        // then it dials an address of its settings
        assertThat(step(NOTHING).dial()).extracting(FollowEffects.Dial::address).containsExactly("members:1");
    }

    @Test
    void dialsAgainSoonAfterAFullMemberButNotForEver() {
        // given a follower that has lost its source
        follow(OURS);
        step(new FollowInput.Closed(lastDialled));

        // when it meets a member that is full, and knows nobody with room, then it soon tries again
        for (int i = 0; i < 10; i++) {
            long before = lastDialled;
            now += FeedTiming.REDIAL_MILLIS;
            step(NOTHING);
            assertThat(lastDialled).isGreaterThan(before);
            step(received(lastDialled, new FeedFrame.Refer(List.of())));
        }

        // when all stay full for a minute, then it has dialled less than once in two seconds
        long before = lastDialled;
        for (long end = now + 60_000; now < end; now += FeedTiming.REDIAL_MILLIS) {
            step(NOTHING).dial().forEach(dial -> step(received(dial.link(), new FeedFrame.Refer(List.of()))));
        }
        assertThat(lastDialled - before).isBetween(6L, 29L);
    }

    @Test
    void movesOverItsStandbyLinkWithoutDialling() {
        // given a follower with a silent link to the other address of the name
        follow(OURS);
        long standby = dialStandby();
        assertThat(step(new FollowInput.Connected(standby, "10.0.0.2:1")).send()).noneMatch(it -> it.link() == standby);

        // when it loses its source, then it asks there at once
        FollowEffects effects = step(new FollowInput.Closed(1));
        assertThat(effects.dial()).isEmpty();
        assertThat(effects.send()).singleElement()
                .matches(it -> it.link() == standby && it.frame() instanceof FeedFrame.Follow);
    }

    @Test
    void leavesASourceThatStopsAlsoDuringATrialAndForOneThatIsBehind() {
        follow(OURS);
        long standby = dialStandby();
        step(new FollowInput.Connected(standby, "10.0.0.2:1"));
        FeedFrame.Alive earlier = alive(OURS, 0);
        write();
        step(received(1, wholeState()));
        step(new FollowInput.TrialInProgress());

        assertThat(step(received(1, new FeedFrame.Refer(List.of()))).close()).isEmpty();

        assertThat(step(received(standby, earlier)).close()).containsExactly(new FollowEffects.Close(1, Reason.REPLACED));
    }

    @Test
    void takesItsFollowersAlongWhenItMoves() {
        FollowerCensus above = followWithOneBelow();

        // when it moves by itself
        now += 3_600_000;
        step(received(1, alive(OURS, 0)));
        FollowEffects effects = meet(alive(OURS, 0));
        assertThat(effects.close()).containsExactly(new FollowEffects.Close(1, Reason.REPLACED));
        effects.send().stream().filter(it -> it.link() == 1).forEach(it -> above.received(now, 1, it.frame(), true));

        // then the former source misses nobody
        above.orphanBelow(now, 1);
        above.remove(1);
        assertThat(above.orphans(now)).isZero();
    }

    @Test
    void reportsTheEndOfItsHandOverAtOnce() {
        followWithOneBelow();
        feedProtocol.closed(now, 1);

        assertThat(step(new FollowInput.HandedOver()).send()).contains(new FollowEffects.Send(1, new FeedFrame.Report(1, 1)));
    }

    @Test
    void aHandOverWithNowhereToGoDoesNotLengthenTheDelayAfterIt() {
        // given the only member, which has asked in vain to move
        follow(OURS);
        for (int i = 0; i < 10; i++) {
            step(received(1, alive(OURS, 0)));
            step(received(1, new FeedFrame.Refer(List.of())));
            now += FeedTiming.REDIAL_MILLIS;
            step(NOTHING);
            step(new FollowInput.Unreachable(lastDialled));
        }

        // when it stops, and the first handshake after that fails, then the next one follows soon
        step(new FollowInput.Closed(1));
        now += FeedTiming.REDIAL_MILLIS;
        assertThat(step(NOTHING).dial()).hasSize(1);
        step(new FollowInput.Closed(lastDialled));
        now += FeedTiming.REDIAL_MILLIS;
        assertThat(step(NOTHING).dial()).hasSize(1);
    }

    @Test
    void announcesANewBuildBelowItSoonAfterTheLastOne() {
        followWithOneBelow();
        step(new FollowInput.ApplicationRuns(new ApplicationBuild("orders", "2"), null));
        now += FeedTiming.REPORT_MILLIS_MIN;
        step(new FollowInput.ApplicationRuns(new ApplicationBuild("orders", "3"), null));

        feedProtocol.received(now, 1, new FeedFrame.Builds(List.of(new ApplicationBuild("billing", "1"))),
                FollowerIdentity.PEER);

        assertThat(step(NOTHING).wakeAtMillis()).isEqualTo(now + FeedTiming.REPORT_MILLIS_MIN);
    }

    /** The name of the settings has the address of the source, and one more. */
    private long dialStandby() {
        List<String> names = List.of();
        while (names.isEmpty()) {
            now += FeedTiming.TICK_MILLIS;
            names = step(received(1, alive(OURS, 0))).resolve();
        }
        assertThat(step(new FollowInput.Resolved(names, List.of("10.0.0.1:1", "10.0.0.2:1"))).dial())
                .containsExactly(new FollowEffects.Dial(2, "10.0.0.2:1", true));
        return 2;
    }

    @Test
    void asksTheNextSourceWhatTheLastOneHasNotAnswered() {
        // given a write on its way
        follow(OURS);
        ReturnAddress returnAddress = new ReturnAddress(ReturnAddress.OWN, 1);
        FeedRequest write = new FeedRequest.Write(OURS, Bytes.EMPTY);
        assertThat(step(new FollowInput.Ask(returnAddress, 60_000, write)).send()).contains(
                new FollowEffects.Send(1, new FeedFrame.Ask(1, 60_000, write)));

        // when the source is lost, and another one found, then the write is sent again
        step(new FollowInput.Closed(1));
        assertThat(meet(alive(OURS, 0)).send()).extracting(FollowEffects.Send::frame)
                .anySatisfy(frame -> assertThat(frame).isInstanceOf(FeedFrame.Ask.class));

        // and when it is answered, then the caller has to wait until the follower shows it
        FeedResponse response = new FeedResponse.Written(new ClusterRevision(OURS, 2), Bytes.EMPTY,
                CombinedCheckResults.NOT_ASKED);
        assertThat(step(received(lastDialled, new FeedFrame.Answer(1, response))).answers()).isEmpty();
        write();
        assertThat(step(received(lastDialled, wholeState())).answers())
                .containsExactly(new FollowEffects.Answered(returnAddress, response));
    }

    @Test
    void aWriteWithoutAnAnswerHasAnUnknownOutcome() {
        follow(OURS);
        step(new FollowInput.Ask(new ReturnAddress(ReturnAddress.OWN, 1), 100, new FeedRequest.Write(OURS, Bytes.EMPTY)));
        step(new FollowInput.Ask(new ReturnAddress(ReturnAddress.OWN, 2), 100, new FeedRequest.Read(null)));
        now += 100;
        assertThat(step(NOTHING).answers()).extracting(answered -> ((FeedResponse.Failed) answered.response()).kind())
                .containsExactly(FeedResponse.FailureCause.OUTCOME_UNKNOWN, FeedResponse.FailureCause.UNAVAILABLE);
    }

    @Test
    void aWriteThatReachesAllNeedsNoNewCensus() {
        FollowerCensus above = followWithOneBelow();

        for (long revision = 2; revision < 6; revision++) {
            // when the one below gets each write a second later than this node
            write();
            step(received(lastDialled, wholeState()));
            assertThat(passASecond(above)).isEmpty();
            feedProtocol.received(now, 1, new FeedFrame.Report(1, revision), FollowerIdentity.PEER);
            assertThat(passASecond(above)).isEmpty();

            // then the source knows that from the reports alone
            assertThat(revisionsIn(above)).containsExactly(revision, revision);
        }
    }

    @Test
    void aCensusShowsWhichBuildStaysBehind() {
        FollowerCensus above = followWithOneBelow();

        // when the one below does not get a write
        write();
        step(received(lastDialled, wholeState()));
        passASecond(above);

        // then one census follows
        assertThat(passASecond(above)).hasSize(1);
        assertThat(revisionsIn(above)).containsExactly(1L, 2L);
        assertThat(passASecond(above)).isEmpty();
    }

    @Test
    void aCensusLowersARevisionThatReportsHaveRaised() {
        // given a source that knows from a report that all have the revision 2
        FollowerCensus above = followWithOneBelow();
        write();
        step(received(lastDialled, wholeState()));
        feedProtocol.received(now, 1, new FeedFrame.Report(1, 2), FollowerIdentity.PEER);
        passASecond(above);
        assertThat(revisionsIn(above)).containsExactly(2L, 2L);

        // when an instance with an earlier one takes the place of the one below
        feedProtocol.closed(now, 1);
        acceptBilling(2);
        passASecond(above);

        // then
        assertThat(revisionsIn(above)).containsExactly(1L, 2L);
    }

    /** Only then can a write that waits for this node ask it. */
    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void reportsALaterRevisionLessOftenOnceTheApplicationRuns(boolean runs) {
        follow(OURS);
        step(new FollowInput.ApplicationRuns(new ApplicationBuild("orders", "1", List.of()),
                runs ? new BuildConstraints(new TreeMap<>(), new TreeSet<>()) : null));
        passASecond(new FollowerCensus());
        long reportedAtMillis = now;
        write();

        FollowEffects effects = step(received(lastDialled, wholeState()));
        while (!effects.send().contains(new FollowEffects.Send(lastDialled, new FeedFrame.Report(1, 2)))
                && now - reportedAtMillis < FeedTiming.ALIVE_MILLIS) {
            now += 50;
            effects = step(NOTHING);
        }

        assertThat(now - reportedAtMillis).isEqualTo(runs ? FeedTiming.TICK_MILLIS : FeedTiming.REPORT_MILLIS_MIN);
    }

    @Test
    void anApplicationIsCountedAsSoonAsItCanBeAsked() {
        // given a node that has reported its revision, before its application runs
        follow(OURS);
        now += FeedTiming.REPORT_MILLIS_MIN;
        step(NOTHING);

        ApplicationBuild orders = new ApplicationBuild("orders", "1", List.of());
        FollowEffects effects = step(new FollowInput.ApplicationRuns(orders, null));

        assertThat(effects.send()).extracting(FollowEffects.Send::frame).satisfiesExactly(
                frame -> assertThat(((FeedFrame.Builds) frame).builds()).containsExactly(orders),
                frame -> assertThat(((FeedFrame.Census) frame).builds()).containsOnlyKeys(orders));
    }

    @Test
    void aNewBuildBelowDoesNotDelayTheNextCensus() {
        // given a census, and just before the next one is due an instance below that announces its build
        followWithOneBelow();
        long dueAtMillis = now + FeedTiming.TICK_MILLIS;
        now = dueAtMillis - 100;
        ApplicationBuild next = new ApplicationBuild("billing", "2", List.of());
        feedProtocol.received(now, 1, new FeedFrame.Builds(List.of(next)), FollowerIdentity.PEER);
        feedProtocol.received(now, 1, FeedFrame.Census.of(next, BuildInstances.of(1, 1)), FollowerIdentity.PEER);
        assertThat(step(NOTHING).send()).extracting(FollowEffects.Send::frame)
                .hasExactlyElementsOfTypes(FeedFrame.Builds.class);

        now = dueAtMillis;

        assertThat(step(NOTHING).send()).extracting(FollowEffects.Send::frame)
                .hasExactlyElementsOfTypes(FeedFrame.Census.class);
    }

    @Test
    void aReportDoesNotRaiseTheRevisionOfAnInstanceThatHasLeft() {
        // given one below that has missed a write
        FollowerCensus above = followWithOneBelow();
        write();
        step(received(lastDialled, wholeState()));

        // when its link ends, and the source gets the next report before the next census is due
        feedProtocol.closed(now, 1);
        now += FeedTiming.REPORT_MILLIS_MIN;
        List<FeedFrame> sent = step(NOTHING).send().stream().map(FollowEffects.Send::frame).toList();
        assertThat(sent).contains(new FeedFrame.Report(1, 2)).noneMatch(FeedFrame.Census.class::isInstance);
        sent.forEach(frame -> above.received(now, 1, frame, true));

        // then the source never shows it as current
        assertThat(revisionsIn(above)).containsExactly(1L, 1L);
        passASecond(above);
        assertThat(revisionsIn(above)).containsExactly(2L);
    }

    /** After a restore, a follower may still report the revision of the former cluster in its first census. */
    @Test
    void aCensusLowersARevisionThatIsAboveThatOfThisNode() {
        // given a source whose census has a later revision than this node
        FollowerCensus above = followWithOneBelow();

        feedProtocol.received(now, 1, censusOfBilling(2, 1_000),
                FollowerIdentity.PEER);
        passASecond(above);
        assertThat(revisionsIn(above)).containsExactly(1_000L, 1L);

        // when those below have the state of this node
        feedProtocol.received(now, 1, censusOfBilling(2, 1),
                FollowerIdentity.PEER);
        passASecond(above);

        // then
        assertThat(revisionsIn(above)).containsExactly(1L, 1L);
    }

    /** This node runs orders, and serves billing. Both have the revision 1. Returns what the source knows of them. */
    private FollowerCensus followWithOneBelow() {
        follow(OURS);
        acceptBilling(1);
        step(new FollowInput.ApplicationRuns(new ApplicationBuild("orders", "1", List.of()), null));
        FollowerCensus above = new FollowerCensus();
        above.add(new FollowerFeed(now, 1, new FeedFrame.Follow(1, "me:1"), FollowerIdentity.PEER));
        assertThat(passASecond(above)).hasSize(1);
        return above;
    }

    /** Its instance has the revision 1. */
    private void acceptBilling(long link) {
        for (FeedFrame frame : List.of(new FeedFrame.Follow(link, null), new FeedFrame.Report(1, 1), censusOfBilling(1, 1))) {
            feedProtocol.received(now, link, frame, FollowerIdentity.PEER);
        }
    }

    private static FeedFrame.Census censusOfBilling(long instances, long revision) {
        return FeedFrame.Census.of(new ApplicationBuild("billing", "1", List.of()), BuildInstances.of(instances, revision));
    }

    /** Gives the frames of this node to {@code above}, and returns the censuses among them. */
    private List<FeedFrame.Census> passASecond(FollowerCensus above) {
        now += FeedTiming.TICK_MILLIS;
        List<FeedFrame> sent = step(received(lastDialled, alive(OURS, 0))).send().stream().map(FollowEffects.Send::frame)
                .toList();
        sent.forEach(frame -> above.received(now, 1, frame, true));
        return sent.stream().filter(FeedFrame.Census.class::isInstance).map(FeedFrame.Census.class::cast).toList();
    }

    /** Those of billing and of orders. */
    private static List<Long> revisionsIn(FollowerCensus census) {
        return census.instances().builds().values().stream().map(BuildInstances::lowestRevision).toList();
    }

    private long lastDialled;

    /** With the state that {@link #feedProtocol} has. */
    private FollowerProtocol started() {
        return new FollowerProtocol(FollowSettings.of(List.of("members:1"), "me:1"), feedProtocol, new SplittableRandom(1));
    }

    private FollowEffects step(FollowInput input) {
        FollowEffects effects = followerProtocol.step(now, input);
        effects.dial().forEach(dial -> lastDialled = dial.link());
        return effects;
    }

    /** It dials the next source, which accepts it. */
    private FollowEffects meet(FeedFrame.Alive alive) {
        for (long before = lastDialled; lastDialled == before; now += 10) {
            step(NOTHING);
        }
        step(new FollowInput.Connected(lastDialled, "10.0.0.1:1"));
        return step(received(lastDialled, alive));
    }

    private void follow(ClusterId cluster) {
        write();
        meet(alive(cluster, 0));
        step(received(lastDialled, wholeState()));
    }

    private static FollowInput received(long link, FeedFrame frame) {
        return new FollowInput.Received(link, frame);
    }

    private FeedFrame.Alive alive(ClusterId cluster, long ageMillis) {
        return new FeedFrame.Alive(cluster, source.published().revision(), hash(), source.published().lastApplied(), ageMillis,
                List.of(), List.of());
    }

    private long hash() {
        return source.published().propertiesHash();
    }

    private FeedFrame wholeState() {
        DeltaEncoder encoder = new DeltaEncoder();
        encoder.begin(source.published());
        return new FeedFrame.Part(true, Bytes.wrap(encoder.next(10_000)));
    }

    private void write() {
        Transaction change = new Transaction("ann", null, null,
                List.of(new Transaction.Change("a", "1", Expectation.none())));
        source.apply(source.published().lastApplied() + 1, CommandCodec.encode(change));
        source.publish();
    }

    private FeedStatus feedStatus() {
        return Objects.requireNonNull(followerProtocol.feedStatus());
    }
}
