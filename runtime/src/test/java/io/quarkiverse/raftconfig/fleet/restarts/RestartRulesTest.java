package io.quarkiverse.raftconfig.fleet.restarts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.restarts.Departure.Stage;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder.Kind;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Health;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Support;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep.State;

/** The rules of docs/design/restarts.md, one step at a time. */
class RestartRulesTest {

    private static final ApplicationBuild BUILD = new ApplicationBuild("kiosk", "s", List.of("prod"));
    private static final long DEADLINE = 60_000;

    private final List<Instance> instances = new ArrayList<>();
    private RestartProgress progress = RestartProgress.begin(4, 0);
    private List<String> voters = List.of();
    private boolean acceptsDowntime;
    private @Nullable InstanceStart failedStart;
    private long now;

    @Test
    void theFirstStepOnlyShowsTheInstancesAndTheMemberOfTheCallerGoesLast() {
        members("a", "b", "c");

        assertThat(step().orders()).isEmpty();
        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.CLAIM));
    }

    @Test
    void aClaimCountsOnlyInARollCallThatBeganAfterIt() {
        members("a", "b", "c");
        step();
        change("b", Health.ESTABLISHED, 3, Stage.CLAIMED);

        assertThat(step().orders()).isEmpty();
        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.DRAIN));
    }

    @Test
    void aMemberReturnsToTheLoadBalancerIfAnotherVoterFailsMeanwhile() {
        members("a", "b", "c");
        change("b", Health.ESTABLISHED, 3, Stage.DRAINED);
        step();
        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.EXIT));

        instances.removeIf(it -> it.node().equals("a"));

        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.STAY));
    }

    @Test
    void aStoreOfTwoVotersIsNeverRestarted() {
        members("b", "c");
        acceptsDowntime = true;

        assertThat(step()).returns(State.INCOMPLETE, RestartStep::state).extracting(RestartStep::detail).asString()
                .contains("b, c", "two voters", "by hand");
    }

    @Test
    void aSingleInstanceNeedsTheConsentToItsDowntime() {
        members("c");
        assertThat(step().state()).isEqualTo(State.NEEDS_DOWNTIME);

        acceptsDowntime = true;

        assertThat(step().orders()).containsExactly(new ExitOrder('c', 0, Kind.CLAIM));
    }

    @Test
    void oneFollowerTriesTheValuesAndThenAQuarterGoAtOnce() {
        followers("abcdefghijkl");
        step();
        assertThat(step().orders()).hasSize(1);

        change("l", Health.READY, 4, Stage.STAYING);

        assertThat(step().orders()).hasSize(3);
    }

    @Test
    void theLastEstablishedInstanceWaitsForTheOther() {
        followers("ab");
        change("b", Health.READY, 4, Stage.STAYING);
        step();
        assertThat(step().orders()).isEmpty();

        change("b", Health.ESTABLISHED, 4, Stage.STAYING);

        assertThat(step().orders()).containsExactly(new ExitOrder('a', 0, Kind.CLAIM));
    }

    @Test
    void instancesThatAreAllNotReadyCanGetTheirRepair() {
        members("a", "b", "c");
        voters.forEach(it -> change(it, Health.NOT_READY, 3, Stage.STAYING));
        step();

        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.CLAIM));
    }

    @Test
    void anInstanceThatStartsButIsNotReadyEndsTheRestartAtTheDeadline() {
        followers("abc");
        exit("c");
        instances.add(instance("x", false, Support.SUPERVISED, Health.NOT_READY, 4, Stage.STAYING));
        assertThat(step().orders()).isEmpty();

        now += DEADLINE + 1;

        assertThat(step()).returns(State.TIMED_OUT, RestartStep::state).returns(false, RestartStep::isFirstFailure);
    }

    @Test
    void aSecondRunDoesNotCallAnInstanceDoneThatIsNotReadyWithTheValues() {
        instances.add(instance("a", false, Support.SUPERVISED, Health.NOT_READY, 4, Stage.STAYING));

        assertThat(step()).returns(State.RUNNING, RestartStep::state).extracting(RestartStep::detail).asString()
                .contains("not ready: a");
    }

    @Test
    void onlyAReportedFailureOfTheSameBuildIsEvidenceAgainstTheValues() {
        followers("abc");
        exit("c");

        assertThat(stepAfter(BUILD, InstanceStart.Outcome.FAILED).isFirstFailure()).isTrue();
        assertThat(stepAfter(BUILD, InstanceStart.Outcome.LOST).isFirstFailure()).isFalse();
        assertThat(stepAfter(new ApplicationBuild("kiosk", "next", List.of("prod")), InstanceStart.Outcome.FAILED))
                .returns(State.FAILED, RestartStep::state).returns(false, RestartStep::isFirstFailure);
        change("a", Health.READY, 4, Stage.STAYING);
        assertThat(stepAfter(BUILD, InstanceStart.Outcome.FAILED).isFirstFailure()).isFalse();
    }

    @Test
    void whatCannotBeRestartedIsNamedWithTheWayOut() {
        instances.add(instance("a", false, Support.UNSUPERVISED, Health.READY, 3, Stage.STAYING));
        instances.add(instance("b", false, Support.PINNED, Health.READY, 4, Stage.STAYING));
        instances.add(Instance.absent("", BUILD, false, Support.EARLIER_VERSION));

        assertThat(step()).returns(State.INCOMPLETE, RestartStep::state).extracting(RestartStep::detail).asString().contains(
                "a, because quarkus.raft-config.restart.supervised", "b, because quarkus.raft-config.startup.values",
                "1 instance, because an earlier version", "kubectl rollout restart");
    }

    @Test
    void aProcessThatHasStartedWithTheRevisionStaysAfterALaterWrite() {
        instances.add(new Instance(1, "a", BUILD, false, Support.SUPERVISED, Health.READY, 4, List.of("x"), Stage.STAYING, 0));

        assertThat(step().state()).isEqualTo(State.DONE);
    }

    @Test
    void theFollowersOfAMemberThatNeverAnsweredAreNotCalledDone() {
        voters = List.of("m");
        instances.add(instance("a", false, Support.SUPERVISED, Health.READY, 4, Stage.STAYING));

        assertThat(step().state()).isEqualTo(State.INCOMPLETE);
    }

    private void members(String... names) {
        voters = List.of(names);
        voters.forEach(it -> instances.add(instance(it, true, Support.SUPERVISED, Health.ESTABLISHED, 3, Stage.STAYING)));
    }

    private void followers(String letters) {
        letters.chars().forEach(it -> instances
                .add(instance(Character.toString(it), false, Support.SUPERVISED, Health.ESTABLISHED, 3, Stage.STAYING)));
    }

    private static Instance instance(String node, boolean isMember, Support support, Health health, long start, Stage stage) {
        return new Instance(node.charAt(0), node, BUILD, isMember, support, health, start,
                start < 4 ? List.of("kiosk.zone") : List.of(), stage, 0);
    }

    private void change(String node, Health health, long start, Stage stage) {
        instances.replaceAll(
                it -> it.node().equals(node) ? instance(node, it.isMember(), it.support(), health, start, stage) : it);
    }

    private void exit(String node) {
        step();
        change(node, Health.ESTABLISHED, 3, Stage.EXITING);
        step();
        instances.removeIf(it -> it.node().equals(node));
    }

    private RestartStep stepAfter(ApplicationBuild build, InstanceStart.Outcome outcome) {
        failedStart = new InstanceStart(1, build, "x", 4, now, 0, outcome);
        return step();
    }

    private RestartStep step() {
        var members = new RestartGroup.Members("c", new TreeSet<>(voters), new TreeSet<>(voters), true);
        RestartStep step = RestartRules.step(new RestartGroup("kiosk", 4, members, List.copyOf(instances)), failedStart,
                progress,
                new RestartRules.Terms(acceptsDowntime, DEADLINE), now);
        progress = step.progress();
        return step;
    }
}
