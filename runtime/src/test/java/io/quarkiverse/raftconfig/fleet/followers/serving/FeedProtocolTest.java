package io.quarkiverse.raftconfig.fleet.followers.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.followers.Company;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.TestTokens;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Whom a node serves, and whom it refers to others. */
class FeedProtocolTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 1);

    private FeedProtocol feedProtocol = new FeedProtocol(2, null);
    private long now = 1_000;

    @Test
    void aFullNodeRefersOthersToItsFollowersThatServe() {
        // given a node with two followers, one of which serves
        publish();
        follow(1, "one:1");
        follow(2, null);

        // when a third one comes, then it is referred to that one, and gets nothing else
        follow(3, null);
        assertThat(frames(3)).containsExactly(new FeedFrame.Refer(List.of("one:1")));
        assertThat(feedProtocol.census().total().followers()).isEqualTo(2);
    }

    @Test
    void theLeadershipIsSentAtFirstAndAtOnceWhenItChanges() {
        // given a node that knows a leader, then a new follower gets it
        Leadership first = new Leadership(new NodeId("a"), 1, 3, 3);
        publish(first);
        follow(1, null);
        assertThat(leadershipInOnlyFrame(1)).isEqualTo(first);

        // when it stays, then the next sign of life does not repeat it
        now += FeedTiming.ALIVE_MILLIS;
        publish(first);
        assertThat(leadershipInOnlyFrame(1)).isNull();

        // when it changes, then the follower does not wait for the next one
        Leadership second = new Leadership(new NodeId("b"), 2, 3, 2);
        publish(second);
        assertThat(leadershipInOnlyFrame(1)).isEqualTo(second);
    }

    @Test
    void frequentWritesCauseNoMoreSignsOfLife() {
        publish();
        follow(1, null);
        frames(1);

        int frames = 0;
        for (long end = now + 20 * FeedTiming.ALIVE_MILLIS; now < end; now += 100) {
            publish();
            frames += frames(1).size();
        }

        assertThat(frames).isEqualTo(20);
    }

    private @Nullable Leadership leadershipInOnlyFrame(long link) {
        List<FeedFrame> frames = frames(link);
        assertThat(frames).hasSize(1);
        return ((FeedFrame.Alive) frames.getFirst()).leadership();
    }

    @Test
    void oneApplicationCanNotHoldAllLinks() {
        // given a node whose eight links are all held by instances of orders
        var encryption = new SecretEncryption("", new Keyring(null, List.of()), NameRules.DEFAULTS, Map::of);
        FeedProtocol full = new FeedProtocol(8, new TestTokens(encryption));
        ConfigState state = new ConfigState();
        state.apply(1, CommandCodec.encode(new Transaction("admin", null, null,
                Company.SCOPES.stream().map(scope -> StoredToken.granting(Company.keyOf(scope), scope)).toList())));
        state.publish();
        full.publish(new FeedStatus(CLUSTER, state.published(), now, List.of(), List.of()));
        for (int link = 1; link <= 8; link++) {
            assertThat(firstFrame(full, link, Company.SCOPES.get(0))).isInstanceOf(FeedFrame.Alive.class);
        }

        // then orders gets no more, but billing gets the reserve
        assertThat(firstFrame(full, 9, Company.SCOPES.get(0))).isInstanceOf(FeedFrame.Refer.class);
        assertThat(firstFrame(full, 10, Company.SCOPES.get(1))).isInstanceOf(FeedFrame.Alive.class);
        assertThat(firstFrame(full, 11, Company.SCOPES.get(1))).isInstanceOf(FeedFrame.Alive.class);
        assertThat(firstFrame(full, 12, Company.SCOPES.get(1))).isInstanceOf(FeedFrame.Refer.class);

        // and the same holds for the 24 places that followers share with standby links
        for (int link = 21; link <= 36; link++) {
            full.opened(now, link, FollowerIdentity.ofToken(Company.keyOf(Company.SCOPES.get(link < 36 ? 0 : 1))));
        }
        now += FeedTiming.FOLLOW_MILLIS_MAX;
        assertThat(full.checkTimes(now)).containsExactly(35L);
    }

    @Test
    void theRevisionOfAHolderIsThatOfItsLastReport() {
        // given a holder of orders, whose census has the revision of its last change
        TokenScope orders = Company.SCOPES.getFirst();
        FeedProtocol source = new FeedProtocol(8,
                new TestTokens(new SecretEncryption("", new Keyring(null, List.of()), NameRules.DEFAULTS, Map::of)));
        ConfigState state = new ConfigState();
        for (Change change : List.of(StoredToken.granting(Company.keyOf(orders), orders),
                new Change("%billing.a", "1", Expectation.none()), new Change("%billing.b", "1", Expectation.none()))) {
            state.apply(state.published().lastApplied() + 1, CommandCodec.encode(new Transaction(
                    Transaction.Stamp.NONE.keeping(HistoryLimits.NOTHING), "admin", null, null, List.of(change))));
            state.publish();
        }
        source.publish(new FeedStatus(CLUSTER, state.published(), now, List.of(), List.of()));
        firstFrame(source, 1, orders);
        FollowerIdentity holder = FollowerIdentity.ofToken(Company.keyOf(orders));
        source.received(now, 1, FeedFrame.Census.of(Company.buildOf(orders), BuildInstances.of(1, 1)), holder);

        // when it reports a later revision, and the history of the source no longer has the earlier one
        source.received(now, 1, new FeedFrame.Report(1, 3), holder);

        // then it does not count as behind
        assertThat(source.census().instances().builds().values()).extracting(BuildInstances::lowestRevision)
                .containsExactly(3L);
    }

    private @Nullable FeedFrame firstFrame(FeedProtocol source, long link, TokenScope scope) {
        source.received(now, link, new FeedFrame.Follow(link, null), FollowerIdentity.ofToken(Company.keyOf(scope)));
        return source.next(now, link);
    }

    @Test
    void whoServesTakesThePlaceOfWhoDoesNot() {
        // given a node with two followers that don't serve
        publish();
        follow(1, null);
        follow(2, null);
        frames(1);

        // when one comes that does
        follow(3, "three:1");

        // then it is served, and another one is sent there, but served until it has left
        assertThat(frames(3)).singleElement().isInstanceOf(FeedFrame.Alive.class);
        assertThat(feedProtocol.checkTimes(now)).isEmpty();
        assertThat(frames(1)).containsExactly(new FeedFrame.Refer(List.of("three:1")));
        now += FeedTiming.LEAVE_MILLIS_MAX + 1;
        publish();
        assertThat(feedProtocol.checkTimes(now)).isEmpty();
        assertThat(frames(1)).singleElement().isInstanceOf(FeedFrame.Alive.class);
    }

    @Test
    void aFullNodeFirstServesAFollowerThatComesOverItsStandbyLink() {
        // given a full node with a standby link
        publish();
        follow(1, "one:1");
        follow(2, null);
        feedProtocol.opened(now, 3, FollowerIdentity.PEER);
        now += FeedTiming.FOLLOW_MILLIS_MAX;
        assertThat(feedProtocol.checkTimes(now)).isEmpty();
        assertThat(frames(3)).isEmpty();

        // when that link asks to follow, then it is served, and asked to move on
        follow(3, null);
        feedProtocol.checkTimes(now);
        assertThat(frames(3)).hasExactlyElementsOfTypes(FeedFrame.Alive.class, FeedFrame.Refer.class);
        assertThat(feedProtocol.census().total().followers()).isEqualTo(3);
    }

    @Test
    void aNodeThatStopsRefersSomeFollowersAtATimeAndServesThemUntilTheyLeave() {
        // given a node with 250 followers
        feedProtocol = new FeedProtocol(1_000, null);
        publish();
        LongStream.rangeClosed(1, 250).forEach(link -> follow(link, null));
        assertThat(referred()).isEmpty();

        // when it is about to stop, then it asks the first ones to move, and accepts nobody
        feedProtocol.handOver(now);
        assertThat(referred()).hasSize(100).startsWith(1L);
        assertThat(referred()).isEmpty();
        follow(251, null);
        assertThat(frames(251)).containsExactly(new FeedFrame.Refer(List.of()));

        // and each one that leaves makes room for another
        LongStream.rangeClosed(2, 100).forEach(link -> feedProtocol.closed(now, link));
        assertThat(referred()).hasSize(99).startsWith(101L);

        // and one that stays is asked again after the others
        LongStream.rangeClosed(101, 199).forEach(link -> feedProtocol.closed(now, link));
        now += Referrals.MOVE_MILLIS;
        assertThat(referred()).hasSize(52).startsWith(1L, 200L);
        LongStream.rangeClosed(200, 250).forEach(link -> feedProtocol.closed(now, link));
        assertThat(feedProtocol.hasHandedOver(now)).isFalse();
        feedProtocol.closed(now, 1);
        assertThat(feedProtocol.hasHandedOver(now)).isTrue();
    }

    @Test
    void aHandOverEndsWhenNobodyMovesAnyMore() {
        publish();
        follow(1, null);
        follow(2, null);
        feedProtocol.handOver(now);
        now += FeedTiming.LEAVE_MILLIS_MAX;
        feedProtocol.closed(now, 1);

        assertThat(feedProtocol.hasHandedOver(now + FeedTiming.LEAVE_MILLIS_MAX)).isFalse();
        assertThat(feedProtocol.hasHandedOver(now + FeedTiming.LEAVE_MILLIS_MAX + 1)).isTrue();
        assertThat(feedProtocol.leaving()).isEqualTo(1);
    }

    /** The links that get a referral now. */
    private List<Long> referred() {
        assertThat(feedProtocol.checkTimes(now)).isEmpty();
        return LongStream.rangeClosed(1, 250).filter(link -> frames(link).contains(new FeedFrame.Refer(List.of()))).boxed()
                .toList();
    }

    @Test
    void whoMayNotServeIsNoAddressForOthers() {
        publish();
        feedProtocol.received(now, 1, new FeedFrame.Follow(1, "forged:1"), FollowerIdentity.SHARED_TOKEN);
        follow(2, null);
        follow(3, null);
        assertThat(frames(3)).containsExactly(new FeedFrame.Refer(List.of()));
    }

    @Test
    void countsWhoHasARevisionAndWhoWasLost() {
        // given two followers, with 10 and 20 more below them
        publish();
        follow(1, null);
        follow(2, null);
        frames(1);
        frames(2);
        report(1, new FeedFrame.Report(11, 7));
        report(2, new FeedFrame.Report(21, 5));
        assertThat(feedProtocol.census().total()).isEqualTo(new FeedFrame.Report(32, 5));

        // when somebody waits for revision 7, and one is lost before it has it
        SortedMap<Long, FeedFrame.Report> asked = feedProtocol.belowByLink();
        assertThat(feedProtocol.awaited(7, asked)).isEqualTo(new FeedResponse.Awaited(32, 21, 0));
        feedProtocol.closed(0, 2);

        // then it is reported as lost
        assertThat(feedProtocol.awaited(7, asked)).isEqualTo(new FeedResponse.Awaited(32, 0, 21));
    }

    @Test
    void theFollowersBelowALostOneAreUnknownUntilTheyAreBack() {
        // given a follower with 10 below it, and one without any
        publish();
        follow(1, "relay:7431");
        follow(2, null);
        report(1, new FeedFrame.Report(11, 7));
        report(2, new FeedFrame.Report(1, 7));

        // when both die
        feedProtocol.closed(now, 1);
        feedProtocol.closed(now, 2);
        assertThat(feedProtocol.census().orphans(now)).isEqualTo(10);

        // and the first one restarts, and gets 7 of them back
        follow(3, "relay:7431");
        report(3, new FeedFrame.Report(8, 7));
        assertThat(feedProtocol.census().orphans(now)).isEqualTo(3);

        // then the others are forgotten in the end
        assertThat(feedProtocol.census().orphans(now + FollowerCensus.ORPHANED_MILLIS)).isZero();
    }

    @Test
    void soAreThoseBelowOneThatHangs() {
        publish();
        follow(1, "relay:7431");
        report(1, new FeedFrame.Report(11, 7));
        now += FeedTiming.AGE_MILLIS_MAX + 1;
        publish();

        feedProtocol.closed(now, 1);

        assertThat(feedProtocol.census().orphans(now)).isEqualTo(10);
    }

    @Test
    void aSilentFollowerIsGivenUp() {
        publish();
        follow(1, null);
        follow(2, null);
        now += FeedTiming.AGE_MILLIS_MAX;
        report(2, new FeedFrame.Report(1, 0));
        now += 1;
        assertThat(feedProtocol.checkTimes(now)).containsExactly(1L);
    }

    @Test
    void aNodeThatHasPausedReadsItsLinksBeforeItGivesUpAFollower() {
        publish();
        follow(1, null);
        follow(2, null);
        assertThat(feedProtocol.checkTimes(now)).isEmpty();

        // when this node pauses, and then its timer runs first
        now += FeedTiming.AGE_MILLIS_MAX + 1;
        assertThat(feedProtocol.checkTimes(now)).isEmpty();
        report(2, new FeedFrame.Report(1, 0));

        // then it gives up only the follower that has sent nothing
        now += FeedTiming.TICK_MILLIS;
        assertThat(feedProtocol.checkTimes(now)).containsExactly(1L);
    }

    @Test
    void asksTheInstanceThatWasHeardLast() {
        // given two instances of an application, the first of which hangs
        ApplicationBuild orders = new ApplicationBuild("orders", "1");
        publish();
        follow(1, null);
        follow(2, null);
        feedProtocol.received(now, 1, new FeedFrame.Builds(List.of(orders)), FollowerIdentity.SHARED_TOKEN);
        feedProtocol.received(now, 2, new FeedFrame.Builds(List.of(orders)), FollowerIdentity.SHARED_TOKEN);
        now += FeedTiming.ALIVE_MILLIS;
        report(2, new FeedFrame.Report(1, 0));

        // when the application is asked, then the other one gets the question
        assertThat(feedProtocol.ask(1, 1_000, new FeedRequest.Check(orders, null))).isEqualTo(2);
    }

    @Test
    void hundredsOfBuildsAreKnownAndPassedOn() {
        ApplicationBuild own = new ApplicationBuild("shop", "1");
        publish();
        follow(1, "one:1");

        feedProtocol.received(now, 1, new FeedFrame.Builds(builds("a", 400)), FollowerIdentity.PEER);

        assertThat(ApplicationBuild.announced(feedProtocol.census().builds(), own)).hasSize(401).contains(own)
                .doesNotContain(ApplicationBuild.UNKNOWN);
        assertThat(feedProtocol.ask(1, 1_000, new FeedRequest.Check(new ApplicationBuild("a399", "1"), null)))
                .isEqualTo(1);
    }

    @Test
    void buildsBeyondTheLimitAreReportedAsUnknown() {
        // given as many builds as a node announces
        ApplicationBuild own = new ApplicationBuild("zoo", "1");
        publish();
        follow(1, "one:1");
        feedProtocol.received(now, 1, new FeedFrame.Builds(builds("a", 1_024)), FollowerIdentity.PEER);
        assertThat(feedProtocol.census().builds()).hasSize(1_024).doesNotContain(ApplicationBuild.UNKNOWN);

        // when there is one more: on this node, on another follower, or on the same one
        assertThat(ApplicationBuild.announced(feedProtocol.census().builds(), own)).hasSize(1_024).contains(own,
                ApplicationBuild.UNKNOWN);
        follow(2, "two:1");
        feedProtocol.received(now, 2, new FeedFrame.Builds(builds("b", 1)), FollowerIdentity.PEER);
        assertThat(feedProtocol.census().builds()).hasSize(1_024).contains(ApplicationBuild.UNKNOWN);
        feedProtocol.closed(0, 2);
        feedProtocol.received(now, 1, new FeedFrame.Builds(builds("a", 1_025)), FollowerIdentity.PEER);
        assertThat(feedProtocol.census().builds()).hasSize(1_024).contains(ApplicationBuild.UNKNOWN);
    }

    private static List<ApplicationBuild> builds(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> new ApplicationBuild(prefix + i, "1")).toList();
    }

    private void publish() {
        publish(Leadership.UNKNOWN);
    }

    private void publish(Leadership leadership) {
        feedProtocol.publish(new FeedStatus(CLUSTER, new ConfigState().published(), now, List.of(), List.of(), leadership));
    }

    private void follow(long link, @Nullable String address) {
        feedProtocol.received(now, link, new FeedFrame.Follow(link, address), FollowerIdentity.PEER);
    }

    private void report(long link, FeedFrame.Report below) {
        feedProtocol.received(now, link, below, FollowerIdentity.PEER);
    }

    private List<FeedFrame> frames(long link) {
        List<FeedFrame> frames = new ArrayList<>();
        for (FeedFrame frame = feedProtocol.next(now, link); frame != null; frame = feedProtocol.next(now, link)) {
            frames.add(frame);
        }
        return frames;
    }
}
