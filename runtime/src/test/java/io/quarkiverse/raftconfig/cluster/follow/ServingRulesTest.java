package io.quarkiverse.raftconfig.cluster.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;

/** Whom a node serves, and whom it refers to others. */
class ServingRulesTest {
    private static final ClusterId CLUSTER = new ClusterId(1, 1);

    private final Serving serving = new Serving(2, null);
    private long now = 1_000;

    @Test
    void aFullNodeRefersOthersToItsFollowersThatServe() {
        // given a node with two followers, one of which serves
        publish();
        follow(1, "one:1");
        follow(2, null);

        // when a third one comes, then it is referred to that one, and gets nothing else
        follow(3, null);
        assertThat(frames(3)).containsExactly(new Frame.Refer(List.of("one:1")));
        assertThat(serving.census().total().followers()).isEqualTo(2);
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
        assertThat(frames(3)).singleElement().isInstanceOf(Frame.Alive.class);
        assertThat(frames(1)).containsExactly(new Frame.Refer(List.of("three:1")));
        now += Timing.ALIVE_MILLIS;
        publish();
        assertThat(frames(1)).singleElement().isInstanceOf(Frame.Alive.class);
        assertThat(serving.over(now)).isEmpty();
        now += Timing.LEAVE_MILLIS_MAX;
        assertThat(serving.over(now)).containsExactly(1L);
    }

    @Test
    void aLeaderSendsItsFollowersToTheOtherMembers() {
        publish();
        follow(1, "one:1");
        frames(1);
        serving.limit(now, 0, List.of("b:1", "c:1"));
        assertThat(frames(1)).containsExactly(new Frame.Refer(List.of("b:1", "c:1")));
        follow(2, "two:1");
        assertThat(frames(2)).containsExactly(new Frame.Refer(List.of("b:1", "c:1")));
    }

    @Test
    void whoMayNotServeIsNoAddressForOthers() {
        publish();
        serving.received(now, 1, new Frame.Follow(1, "forged:1"), Proof.SHARED_TOKEN);
        follow(2, null);
        follow(3, null);
        assertThat(frames(3)).containsExactly(new Frame.Refer(List.of()));
    }

    @Test
    void countsWhoHasARevisionAndWhoWasLost() {
        // given two followers, with 10 and 20 more below them
        publish();
        follow(1, null);
        follow(2, null);
        frames(1);
        frames(2);
        report(1, new Frame.Report(11, 7));
        report(2, new Frame.Report(21, 5));
        assertThat(serving.census().total()).isEqualTo(new Frame.Report(32, 5));

        // when somebody waits for revision 7, and one is lost before it has it
        SortedMap<Long, Frame.Report> asked = serving.belowByLink();
        assertThat(serving.awaited(7, asked)).isEqualTo(new Reply.Awaited(32, 21, 0));
        serving.closed(2);

        // then it is reported as lost
        assertThat(serving.awaited(7, asked)).isEqualTo(new Reply.Awaited(32, 0, 21));
    }

    @Test
    void aSilentFollowerIsGivenUp() {
        publish();
        follow(1, null);
        follow(2, null);
        now += Timing.AGE_MILLIS_MAX;
        report(2, new Frame.Report(1, 0));
        now += 1;
        assertThat(serving.over(now)).containsExactly(1L);
    }

    @Test
    void asksTheInstanceThatWasHeardLast() {
        // given two instances of an application, the first of which hangs
        Build orders = new Build("orders", "1");
        publish();
        follow(1, null);
        follow(2, null);
        serving.received(now, 1, new Frame.Builds(List.of(orders)), Proof.SHARED_TOKEN);
        serving.received(now, 2, new Frame.Builds(List.of(orders)), Proof.SHARED_TOKEN);
        now += Timing.ALIVE_MILLIS;
        report(2, new Frame.Report(1, 0));

        // when the application is asked, then the other one gets the question
        assertThat(serving.ask(1, 1_000, new Question.Check(orders, Bytes.EMPTY, null))).isEqualTo(2);
    }

    @Test
    void hundredsOfBuildsAreKnownAndPassedOn() {
        Build own = new Build("shop", "1");
        publish();
        follow(1, "one:1");

        serving.received(now, 1, new Frame.Builds(builds("a", 400)), Proof.PEER);

        assertThat(Build.announced(serving.census().builds(), own)).hasSize(401).contains(own).doesNotContain(Build.UNKNOWN);
        assertThat(serving.ask(1, 1_000, new Question.Check(new Build("a399", "1"), Bytes.EMPTY, null))).isEqualTo(1);
    }

    @Test
    void buildsBeyondTheLimitAreReportedAsUnknown() {
        // given as many builds as a node announces
        Build own = new Build("zoo", "1");
        publish();
        follow(1, "one:1");
        serving.received(now, 1, new Frame.Builds(builds("a", 1_024)), Proof.PEER);
        assertThat(serving.census().builds()).hasSize(1_024).doesNotContain(Build.UNKNOWN);

        // when there is one more: on this node, on another follower, or on the same one
        assertThat(Build.announced(serving.census().builds(), own)).hasSize(1_024).contains(own, Build.UNKNOWN);
        follow(2, "two:1");
        serving.received(now, 2, new Frame.Builds(builds("b", 1)), Proof.PEER);
        assertThat(serving.census().builds()).hasSize(1_024).contains(Build.UNKNOWN);
        serving.closed(2);
        serving.received(now, 1, new Frame.Builds(builds("a", 1_025)), Proof.PEER);
        assertThat(serving.census().builds()).hasSize(1_024).contains(Build.UNKNOWN);
    }

    private static List<Build> builds(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> new Build(prefix + i, "1")).toList();
    }

    private void publish() {
        serving.publish(new FeedStatus(CLUSTER, new ConfigState().published(), now, List.of(), List.of()));
    }

    private void follow(long link, @Nullable String address) {
        serving.received(now, link, new Frame.Follow(link, address), Proof.PEER);
    }

    private void report(long link, Frame.Report below) {
        serving.received(now, link, below, Proof.PEER);
    }

    private List<Frame> frames(long link) {
        List<Frame> frames = new ArrayList<>();
        for (Frame frame = serving.next(now, link); frame != null; frame = serving.next(now, link)) {
            frames.add(frame);
        }
        return frames;
    }
}
