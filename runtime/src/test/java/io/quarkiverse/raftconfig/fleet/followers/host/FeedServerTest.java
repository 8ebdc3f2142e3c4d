package io.quarkiverse.raftconfig.fleet.followers.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.fleet.previous.OldLinks;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** What a node announces about its followers, and what it holds for them. */
class FeedServerTest {
    private final VirtualTime time = new VirtualTime();
    private final SimLoop loop = new SimLoop(time);
    private final FeedProtocol feedProtocol = new FeedProtocol(2, null);
    private final List<FollowInput.Ask> requests = new ArrayList<>();
    private final FeedServer server = new FeedServer(loop, feedProtocol, (link, ask) -> requests.add(ask));

    @Test
    void theBuildOfTheLastFollowerIsWithdrawnWhenThatFollowerHangs() {
        // given a node with one follower
        List<Set<ApplicationBuild>> announced = new ArrayList<>();
        server.onNewBuilds(() -> announced.add(server.builds()));
        feedProtocol.publish(
                new FeedStatus(new ClusterId(1, 1), new ConfigState().published(), loop.nowMillis(), List.of(), List.of()));
        ScriptedLink link = new ScriptedLink();
        server.accept(link);
        link.receive(new FeedFrame.Follow(1, null));
        link.receive(new FeedFrame.Builds(List.of(ApplicationBuild.UNKNOWN)));

        // when the follower is silent until the node closes its link
        time.passUntil(() -> link.isClosed, 2 * FeedTiming.AGE_MILLIS_MAX);

        // then
        assertThat(link.isClosed).isTrue();
        assertThat(announced).containsExactly(Set.of(), Set.of(ApplicationBuild.UNKNOWN), Set.of());
    }

    @Test
    void aFollowerAnnouncesOnlyTheConstraintsOfItsOwnBuild() {
        ApplicationBuild own = new ApplicationBuild("orders", "1");
        BuildConstraints constraints = new BuildConstraints(new TreeMap<>(Map.of("x", "Pool")), new TreeSet<>());

        follower().receive(new FeedFrame.Builds(List.of(own),
                new TreeMap<>(Map.of(own, constraints, new ApplicationBuild("billing", "1"), constraints))));

        assertThat(feedProtocol.census().buildConstraints()).containsOnlyKeys(own);
    }

    @Test
    void aStandbyLinkTakesNoPartInTrialsAndEndsWithAHandOver() {
        follower();
        ScriptedLink standby = new ScriptedLink();
        server.accept(standby);
        time.passMillis(5_000);
        assertThat(server.links()).hasSize(1);
        assertThat(standby.isClosed).isFalse();

        feedProtocol.handOver(loop.nowMillis());
        server.serveAll();

        assertThat(standby.isClosed).isTrue();
        assertThat(standby.lastSent).isNull();
    }

    @Test
    void aWriteWaitsForTheBeansOfAFollowerEvenIfAnotherLinkIsJustClosed() {
        // given a follower that has reported the revision, and a link that the next round closes
        ApplicationBuild orders = new ApplicationBuild("orders", "1");
        ScriptedLink follower = follower();
        follower.receive(new FeedFrame.Builds(List.of(orders),
                new TreeMap<>(Map.of(orders, new BuildConstraints(new TreeMap<>(Map.of("x", "Pool")), new TreeSet<>())))));
        follower.receive(new FeedFrame.Report(1, 0));
        ScriptedLink standby = new ScriptedLink();
        server.accept(standby);
        feedProtocol.handOver(loop.nowMillis());

        // when a write waits for that revision
        var awaited = server.await(0, 1_000).toCompletableFuture();
        time.passMillis(1);

        // then the report is not enough
        assertThat(standby.isClosed).isTrue();
        assertThat(awaited).isNotDone();
    }

    @Test
    void aSecondInstanceIsAskedIfTheFirstOneHangs() {
        // given two instances, of which the one that was heard last hangs
        ApplicationBuild orders = new ApplicationBuild("orders", "1");
        List<ScriptedLink> instances = List.of(follower(), follower());
        for (ScriptedLink instance : instances) {
            time.passMillis(1);
            instance.receive(new FeedFrame.Builds(List.of(orders)));
        }

        // when the application is asked
        var answer = server.ask(new FeedRequest.Check(orders, null), 1_000).toCompletableFuture();
        time.passMillis(100);
        assertThat(instances).extracting(it -> it.lastSent instanceof FeedFrame.Ask).containsExactly(false, true);
        time.passMillis(400);

        // then the other one answers in time
        FeedResponse checked = new FeedResponse.Checked(List.of());
        FeedFrame.Ask second = (FeedFrame.Ask) Objects.requireNonNull(instances.getFirst().lastSent);
        instances.getFirst().receive(new FeedFrame.Answer(second.id(), checked));
        assertThat(answer).isCompletedWithValue(checked);
    }

    @Test
    void theRequestsOfOneTokenAreLimitedOverAllItsLinks() {
        // given a follower that waits for as many revisions as it may, and then leaves
        ScriptedLink first = follower();
        for (int id = 1; id <= 1_000; id++) {
            first.receive(await(id));
        }
        assertThat(requests).hasSize(80);
        Objects.requireNonNull(first.listener).ended("it closed the connection");

        // when it asks again through another link, then the request is rejected
        ScriptedLink second = follower();
        second.receive(await(1));
        assertThat(second.lastSent).isInstanceOfSatisfying(FeedFrame.Answer.class, it -> assertThat(it.response())
                .extracting("kind").isEqualTo(FeedResponse.FailureCause.TOO_MANY_REQUESTS));

        // until an earlier one has ended. Each answer that is sent makes room for the next request
        for (int id = 2; id <= 1_000; id++) {
            server.answer(requests.removeLast().returnAddress(), FeedResponse.Awaited.NOBODY);
            second.receive(await(id));
            assertThat(requests).hasSize(80);
        }
    }

    @Test
    void aFollowerThatAsksAndDoesNotReadLosesItsLink() {
        ScriptedLink link = follower();
        link.isFull = true;

        for (int id = 1; id <= 2_000 && !link.isClosed; id++) {
            link.receive(await(id));
            requests.forEach(it -> server.answer(it.returnAddress(), FeedResponse.Awaited.NOBODY));
            requests.clear();
        }

        assertThat(link.isClosed).isTrue();
        follower().receive(await(1));
        assertThat(requests).hasSize(1);
    }

    @Test
    void incompleteFramesCountOverAllLinks() {
        // given the beginning of a frame of 12 MiB
        List<byte[]> packets = new FrameFragmenter().packets(new FeedFrame.Part(true, Bytes.wrap(new byte[12 << 20])))
                .subList(0, 48);
        ScriptedLink first = follower();
        first.receive(packets);

        // when another one arrives with the same token
        ScriptedLink second = follower();
        second.receive(packets);

        // then
        assertThat(first.isClosed).isFalse();
        assertThat(second.isClosed).isTrue();
    }

    @Test
    void aCheckHasFailedIfASecondInstanceFailsToo() {
        ApplicationBuild orders = new ApplicationBuild("orders", "1");
        List<ScriptedLink> instances = List.of(follower(), follower());
        instances.forEach(it -> it.receive(new FeedFrame.Builds(List.of(orders))));
        var answer = server.ask(new FeedRequest.Check(orders, null), 1_000).toCompletableFuture();
        time.passMillis(1);

        // when both can't check the values
        for (ScriptedLink instance : instances) {
            assertThat(answer).isNotDone();
            FeedFrame.Ask ask = (FeedFrame.Ask) Objects.requireNonNull(instance.lastSent);
            instance.receive(new FeedFrame.Answer(ask.id(), QueryableApplication.NOT_CHECKED));
        }

        // then it does not look like a lost link
        assertThat(answer).isCompletedWithValue(QueryableApplication.CHECK_FAILED);
    }

    @Test
    void aFrameOfAFollowerWithATokenHasLimitsOfItsOwn() {
        for (FeedFrame frame : List.of(new FeedFrame.Part(true, Bytes.wrap(new byte[16 << 20])),
                new FeedFrame.Refer(Collections.nCopies(250_001, "")))) {
            ScriptedLink link = follower();

            link.receive(frame);

            assertThat(link.isClosed).isTrue();
        }
    }

    @Test
    void aTokenHasRoomWhateverOthersHold() {
        FollowerBudget budget = new FollowerBudget();
        assertThat(budget.claim(FollowerIdentity.ofToken("a")).add(FollowerBudget.SHARED_BYTES / 2)).isTrue();
        assertThat(budget.claim(FollowerIdentity.ofToken("b")).add(FollowerBudget.SHARED_BYTES / 2)).isTrue();

        FollowerBudget.Claim third = budget.claim(FollowerIdentity.ofToken("c"));

        assertThat(third.add(FollowerBudget.ASSURED_BYTES)).isTrue();
        assertThat(third.add(1)).isFalse();
        assertThat(budget.claim(FollowerIdentity.PEER).add(FollowerBudget.SHARED_BYTES)).isTrue();
    }

    @Test
    void aFollowerThatIsTooOldGetsNoValuesAndLearnsWhy() {
        try (Logged log = Logged.forOperators()) {
            // given two followers, when they resume as releases before eccc771b do
            List<ScriptedLink> old = List.of(follower(OldLinks.end()), follower(OldLinks.end()));
            old.forEach(it -> it.receive(
                    List.of(HexFormat.of().parseHex("00030200000013" + "0000000000000001".repeat(2) + "000100"))));
            ScriptedLink link = old.getFirst();
            link.lastSent = null;
            link.receive(new FeedFrame.Builds(List.of(new ApplicationBuild("orders", "1"))));
            time.passMillis(FeedTiming.AGE_MILLIS_MAX);

            // then they are neither served nor counted, and have no reason to dial again at once
            assertThat(link.lastSent).isNull();
            assertThat(link.isClosed).isFalse();
            assertThat(server.links()).isEmpty();
            assertThat(server.builds()).isEmpty();
            assertThat(server.total().followers()).isZero();
            assertThat(log.messages()).singleElement().asString().contains("orders-1", "too old", "Update the extension");

            // and a request fails with the way out
            link.receive(new FeedFrame.Ask(1, 1_000, new FeedRequest.Read(null)));
            assertThat(requests).isEmpty();
            assertThat(link.lastSent).asString().contains("REFUSED", "too old", "Update the extension");
        }
    }

    /** With the shared token. */
    private ScriptedLink follower() {
        return follower(new FrameFragmenter());
    }

    private ScriptedLink follower(FrameFragmenter frames) {
        feedProtocol.publish(
                new FeedStatus(new ClusterId(1, 1), new ConfigState().published(), loop.nowMillis(), List.of(), List.of()));
        ScriptedLink link = new ScriptedLink();
        link.frames = frames;
        server.accept(link);
        link.receive(new FeedFrame.Follow(1, null));
        return link;
    }

    private static FeedFrame await(int id) {
        return new FeedFrame.Ask(id, 86_400_000, new FeedRequest.Await(Long.MAX_VALUE));
    }
}
