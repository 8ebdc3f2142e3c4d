package io.quarkiverse.raftconfig.fleet.restarts;

import static io.quarkiverse.raftconfig.fleet.restarts.SimulatedStore.SIGN;
import static io.quarkiverse.raftconfig.fleet.restarts.SimulatedStore.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin.Role;
import io.quarkiverse.raftconfig.fleet.restarts.Departure.Stage;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder.Kind;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Health;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Support;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep.Failure;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep.State;

/** The rules of docs/design/restarts.md, one step at a time. */
class RestartRulesTest {

    private static final ApplicationBuild BUILD = new ApplicationBuild("kiosk", "s", List.of("prod"));
    private static final long DEADLINE = 60_000;
    private static final long DRAIN = 9_000;

    private final List<Instance> instances = new ArrayList<>();
    private final SimulatedStore store = new SimulatedStore();
    private RestartProgress progress = RestartProgress.begin(store.cluster(), 4, 0);
    private List<String> voters = List.of();
    private boolean acceptsDowntime;
    private long now;

    @BeforeEach
    void revisionFourNeedsARestart() {
        List.of("1", "2", "3", "4").forEach(it -> store.write(ZONE, it));
    }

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

        assertThat(step()).returns(State.TIMED_OUT, RestartStep::state).returns(null, RestartStep::failure);
    }

    @Test
    void aSecondRunDoesNotCallAnInstanceDoneThatIsNotReadyWithTheValues() {
        instances.add(instance("a", false, Support.SUPERVISED, Health.NOT_READY, 4, Stage.STAYING));

        assertThat(step()).returns(State.RUNNING, RestartStep::state).extracting(RestartStep::detail).asString()
                .contains("not healthy: a");
    }

    @Test
    void theSecondInstanceDrainsWhileTheFirstIsTriedAndExitsAfterItsGoodStart() {
        // given a first instance that is back
        followers("abc");
        exit("c");
        successor(30_000, List.of(), List.of());
        assertThat(step()).returns(true, RestartStep::isWaiting).extracting(RestartStep::returned).asInstanceOf(LIST)
                .hasSize(1);

        // when the rest of its time is as short as a drain, then the second one begins
        successor(DRAIN, List.of(), List.of());
        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.CLAIM));
        change("b", Health.ESTABLISHED, 3, Stage.DRAINED);
        step();
        assertThat(step().orders()).isEmpty();

        // and it exits only after that time
        successor(0, List.of(), List.of());
        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.EXIT));
    }

    @Test
    void theSecondInstanceReturnsIfTheFirstVanishesWithoutAReport() {
        followers("abc");
        exit("c");
        successor(DRAIN, List.of(), List.of());
        change("b", Health.ESTABLISHED, 3, Stage.DRAINED);
        step();

        instances.removeIf(it -> it.node().equals("x"));

        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.STAY));
    }

    @Test
    void theOnlyOtherInstanceServesUntilTheFirstHasHadAGoodStart() {
        followers("ac");
        exit("c");

        successor(1, List.of(), List.of());

        assertThat(step().orders()).isEmpty();
    }

    @Test
    void aSingleInstanceIsDoneOnlyAfterAGoodStartAlsoWithAShortDeadline() {
        acceptsDowntime = true;
        followers("c");
        exit("c");
        successor(30_000, List.of(), List.of());
        step();

        now += DEADLINE + 1;
        assertThat(step().state()).isEqualTo(State.RUNNING);
        successor(0, List.of(), List.of());

        assertThat(step().state()).isEqualTo(State.DONE);
    }

    @Test
    void anInstanceThatHasReadTheValueAfterItsStartProvesNothing() {
        followers("abcdefghijkl");
        instances.add(instance("x", false, Support.SUPERVISED, Health.ESTABLISHED, 3, Stage.STAYING, List.of()));
        step();

        assertThat(step().orders()).hasSize(1);
    }

    @Test
    void aLivenessCheckThatIsStillDownAfterTheTimeIsAFailure() {
        followers("abc");
        exit("c");
        successor(1, List.of("conveyor"), List.of());
        assertThat(step()).returns(State.RUNNING, RestartStep::state).returns(List.of(), RestartStep::returned);

        successor(0, List.of("conveyor"), List.of());

        assertThat(step()).returns(new Failure(null, "x", true), RestartStep::failure).extracting(RestartStep::detail)
                .asString().contains("liveness check conveyor");
    }

    @Test
    void aLiveBeanCountsUnlessNoInstanceCouldCreateItBefore() {
        followers("abc");
        instances.replaceAll(it -> it.with(details(it.process(), 1, 0, List.of(), List.of("Unused"))));
        exit("c");
        successor(0, List.of(), List.of("Unused"));
        RestartProgress before = progress;
        assertThat(step().orders()).hasSize(1);

        progress = before;
        successor(0, List.of(), List.of("Printer", "Unused"));

        assertThat(step().detail()).endsWith("but it can't create Printer.");
    }

    @Test
    void anotherReleaseStopsTheRestart() {
        followers("abc");
        exit("c");

        instances.add(instance("x", false, Support.SUPERVISED, Health.READY, 4, Stage.STAYING)
                .with(details('c', 2, 30_000, List.of(), List.of())));

        assertThat(step()).returns(State.INCOMPLETE, RestartStep::state).extracting(RestartStep::detail).asString()
                .startsWith("c has come back as another release");
    }

    @Test
    void theFailureOfTheSuccessorIsEvidenceEvenIfItLooksLikeAJob() {
        followers("abc");
        exit("c");

        fails(4, new ProcessOrigin('c', 1, Role.JOB), Outcome.EXITED);

        assertThat(blamesWrite()).isTrue();
    }

    @Test
    void aJobInTheSameSlotIsNotTheSuccessor() {
        // given a job that has failed before the restart
        followers("abc");
        fails(4, new ProcessOrigin('c', 1, Role.JOB), Outcome.EXITED);
        now += 1_000;
        exit("c");
        assertThat(step().state()).isEqualTo(State.RUNNING);

        // when it fails again while the successor runs
        successor(10_000, List.of(), List.of());
        fails(4, new ProcessOrigin('c', 1, Role.JOB), Outcome.EXITED);

        assertThat(step().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void aNewRestartWaitsForTheFollowerThatAnEarlierOneHasEnded() {
        // given a follower that has left for a restart whose caller is gone
        followers("ab");
        store.report(InstanceStart.expected('c', BUILD, "c", 4, now, new ProcessOrigin('c', 1, Role.REPLICA)));

        // then no other one leaves
        step();
        assertThat(step().orders()).isEmpty();
        assertThat(step().detail()).contains("an earlier restart has ended c");

        // and the failure of its successor stops the restart, even if it looks like that of a job
        fails(4, new ProcessOrigin('c', 1, Role.JOB), Outcome.EXITED);
        assertThat(blamesWrite()).isFalse();
    }

    @Test
    void aFollowerThatNeverComesBackDelaysRestartsOnlyForFiveMinutes() {
        followers("ab");
        store.report(InstanceStart.expected('c', BUILD, "c", 4, now, new ProcessOrigin('c', 1, Role.REPLICA)));

        now += 300_000;
        progress = RestartProgress.begin(store.cluster(), 4, now);

        step();
        assertThat(step().orders()).hasSize(1);
    }

    @Test
    void otherFailuresStopTheRestartButAreNotEvidence() {
        followers("abc");
        exit("c");

        fails(4, new ProcessOrigin('z', 1, Role.REPLICA), Outcome.FAILED);
        assertThat(blamesWrite()).as("of another instance").isFalse();
        fails(4, new ProcessOrigin('c', 2, Role.REPLICA), Outcome.FAILED);
        assertThat(blamesWrite()).as("of another release").isFalse();
        fails(4, new ProcessOrigin('c', 1, Role.REPLICA), Outcome.LOST);
        assertThat(blamesWrite()).as("of a killed process").isFalse();
    }

    @Test
    void aJobThatFailsDoesNotStopTheRestart() {
        followers("abc");
        exit("c");

        fails(4, new ProcessOrigin('z', 1, Role.JOB), Outcome.EXITED);

        assertThat(step().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void aFailureBeforeTheWriteIsAnotherCause() {
        fails(3, new ProcessOrigin('z', 1, Role.REPLICA), Outcome.FAILED);
        followers("abc");
        exit("c");

        fails(4, new ProcessOrigin('c', 1, Role.REPLICA), Outcome.FAILED);

        assertThat(blamesWrite()).isFalse();
    }

    @Test
    void aLiveValueWithWhichNoInstanceHasStartedIsAnotherCause() {
        followers("abc");
        instances.replaceAll(it -> it
                .with(new InstanceDetails(Objects.requireNonNull(it.origin()), 0, DRAIN, List.of(SIGN), List.of(), List.of(),
                        false)));
        exit("c");

        fails(4, new ProcessOrigin('c', 1, Role.REPLICA), Outcome.FAILED);

        assertThat(blamesWrite()).isFalse();
        RestartProgress sent = Objects.requireNonNull(RestartCodec.progress(RestartCodec.text(progress)));
        assertThat(Objects.requireNonNull(sent.first()).untriedNames()).containsExactly(SIGN);
    }

    @Test
    void aFailureBeforeTheRunMethodStopsTheRestartButIsEvidenceOnlyFromTheSuccessor() {
        followers("abc");
        exit("c");

        fails(4, new ProcessOrigin('z', 1, Role.UNDECIDED), Outcome.FAILED);
        assertThat(blamesWrite()).isFalse();
        assertThat(store.failedStarts()).noneMatch(InstanceStart::isOfReplica);

        fails(4, new ProcessOrigin('c', 1, Role.UNDECIDED), Outcome.FAILED);
        assertThat(blamesWrite()).isTrue();
    }

    @Test
    void aFailureBeforeTheRunMethodAndBeforeTheWriteIsAnotherCause() {
        fails(3, new ProcessOrigin('z', 1, Role.UNDECIDED), Outcome.FAILED);
        followers("abc");
        exit("c");

        fails(4, new ProcessOrigin('c', 1, Role.UNDECIDED), Outcome.FAILED);

        assertThat(blamesWrite()).isFalse();
    }

    @Test
    void aRestartIsNotDoneWhileAFollowerWarmsUpWithAnOldValue() {
        instances.add(instance("a", false, Support.SUPERVISED, Health.ESTABLISHED, 4, Stage.STAYING));
        instances.add(warmingUp("b", 3));
        assertThat(step()).returns(true, RestartStep::isWaiting).extracting(RestartStep::detail).asString()
                .contains("whether these are jobs: b");

        instances.set(1, instance("b", false, Support.SUPERVISED, Health.READY, 3, Stage.STAYING));

        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.CLAIM));
    }

    @Test
    void aYoungJobWithTheValuesDoesNotCountAndDelaysNothing() {
        instances.add(instance("a", false, Support.SUPERVISED, Health.ESTABLISHED, 4, Stage.STAYING));
        instances.add(warmingUp("b", 4));

        assertThat(step()).returns(State.DONE, RestartStep::state).returns("The instance uses revision 4.",
                RestartStep::detail);
    }

    @Test
    void aMemberWhoseRunMethodBlocksIsToldToWaitForTheExit() {
        voters = List.of("c");
        instances.add(instance("c", true, Support.UNSUPERVISED, Health.ESTABLISHED, 3, Stage.STAYING).with(ofJob()));

        assertThat(step().detail()).contains("Quarkus.waitForExit()").doesNotContain("restart.supervised");
    }

    @Test
    void aReadyInstanceWithOpenChecksNeedsASubstitute() {
        followers("ab");
        change("a", Health.NOT_READY, 3, Stage.STAYING);
        instances.set(1, withOpenChecks(instances.get(1)));
        step();
        assertThat(step().orders()).containsExactly(new ExitOrder('a', 0, Kind.CLAIM));

        change("b", Health.ESTABLISHED, 3, Stage.CLAIMED);

        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.STAY));
    }

    @Test
    void aSuccessorWithOpenChecksIsNeitherBackNorBroken() {
        followers("abc");
        exit("c");
        successor(0, List.of(), List.of());
        instances.set(2, withOpenChecks(instances.get(2)));

        assertThat(step()).returns(true, RestartStep::isWaiting).returns(List.of(), RestartStep::returned);
    }

    @Test
    void afterAnUnrelatedWriteNoHealthyInstanceGetsTheValueOfAFailedStart() {
        // given
        followers("ab");
        fails(4, new ProcessOrigin('c', 1, Role.REPLICA), Outcome.FAILED);
        store.write(SIGN, "unrelated");
        progress = RestartProgress.begin(store.cluster(), 5, now);

        // when, then it waits for the failed instance to try again, and ends if that does not happen
        step();
        assertThat(step()).returns(true, RestartStep::isWaiting).returns(List.of(), RestartStep::orders);
        now += DEADLINE + 1;
        assertThat(blamesWrite()).isFalse();

        // but another value may be tried
        store.write(ZONE, "repaired");
        progress = RestartProgress.begin(store.cluster(), 6, now);
        step();
        assertThat(step().orders()).hasSize(1);
    }

    @Test
    void instancesWithoutDetailsWaitForTheReportOfAGoodStart() {
        followers("abc");
        instances.replaceAll(it -> it.with(null));
        instances.set(2, instance("c", false, Support.SUPERVISED, Health.ESTABLISHED, 4, Stage.STAYING).with(null));
        step();
        assertThat(step().orders()).isEmpty();

        store.report(new InstanceStart(1, BUILD, "c", 4, now, 0, Outcome.GOOD));

        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.CLAIM));
    }

    @Test
    void membersAreRestartedByHandWhileOneCannotMakeTheSteps() {
        members("a", "b", "c");
        instances.set(0, instances.getFirst().with(null));

        assertThat(step()).returns(State.INCOMPLETE, RestartStep::state).extracting(RestartStep::detail).asString()
                .contains("Finish its update");
    }

    @Test
    void whatCannotBeRestartedIsNamedWithTheWayOut() {
        instances.add(instance("a", false, Support.UNSUPERVISED, Health.READY, 3, Stage.STAYING));
        instances.add(instance("b", false, Support.PINNED, Health.READY, 4, Stage.STAYING));

        assertThat(step()).returns(State.INCOMPLETE, RestartStep::state).extracting(RestartStep::detail).asString().contains(
                "a, because quarkus.raft-config.restart.supervised", "b, because quarkus.raft-config.startup.values",
                "kubectl rollout restart");
    }

    @Test
    void aWriteDuringTheRestartEndsItAndNamesTheInstancesThatDiffer() {
        followers("abc");
        exit("c");
        successor(0, List.of(), List.of());
        step();

        // The earlier value is back.
        store.write(ZONE, "3");
        instances.replaceAll(it -> instance(it.node(), false, it.support(), it.health(), it.startRevision(), it.stage(),
                it.needsRestart() ? List.of() : List.of(ZONE)));

        assertThat(step()).returns(State.INCOMPLETE, RestartStep::state).extracting(RestartStep::detail).asString()
                .contains("has changed kiosk.zone", "differ from the stored values: x.");
    }

    @Test
    void anInstanceThatHasStartedBeforeARestoreIsRestarted() {
        Stream.of("a", "b").forEach(it -> instances
                .add(instance(it, false, Support.SUPERVISED, Health.ESTABLISHED, 22, Stage.STAYING, List.of(ZONE))));
        step();

        assertThat(step().orders()).containsExactly(new ExitOrder('b', 0, Kind.CLAIM));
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
        return instance(node, isMember, support, health, start, stage, start < 4 ? List.of(ZONE) : List.of());
    }

    /** It has lasted the time of a good start. */
    private static Instance instance(String node, boolean isMember, Support support, Health health, long start, Stage stage,
            List<String> oldValues) {
        return new Instance(node.charAt(0), node, BUILD, isMember, support, health, start, oldValues, stage, 0,
                details(node.charAt(0), 1, 0, List.of(), List.of()));
    }

    private static InstanceDetails details(long slot, long release, long probation, List<String> checks, List<String> beans) {
        return new InstanceDetails(new ProcessOrigin(slot, release, Role.REPLICA), probation, DRAIN, List.of(), checks, beans,
                false);
    }

    private static Instance warmingUp(String node, long start) {
        return instance(node, false, Support.UNSUPERVISED, Health.UNKNOWN, start, Stage.STAYING, List.of()).with(ofJob());
    }

    private static InstanceDetails ofJob() {
        return new InstanceDetails(new ProcessOrigin('z', 1, Role.JOB), 0, DRAIN, List.of(), List.of(), List.of(), false);
    }

    private static Instance withOpenChecks(Instance instance) {
        return instance.with(
                new InstanceDetails(Objects.requireNonNull(instance.origin()), 0, DRAIN, List.of(), List.of(), List.of(),
                        true));
    }

    /** The process x runs in place of c. */
    private void successor(long probationMillis, List<String> downChecks, List<String> failedBeans) {
        instances.removeIf(it -> it.node().equals("x"));
        instances.add(instance("x", false, Support.SUPERVISED, Health.ESTABLISHED, 4, Stage.STAYING)
                .with(details('c', 1, probationMillis, downChecks, failedBeans)));
    }

    private void change(String node, Health health, long start, Stage stage) {
        instances.replaceAll(
                it -> it.node().equals(node)
                        ? instance(node, it.isMember(), it.support(), health, start, stage).with(it.details())
                        : it);
    }

    private void exit(String node) {
        step();
        change(node, Health.ESTABLISHED, 3, Stage.DRAINED);
        step();
        change(node, Health.NOT_READY, 3, Stage.EXITING);
        step();
        instances.removeIf(it -> it.node().equals(node));
    }

    private void fails(long revision, ProcessOrigin origin, Outcome outcome) {
        now++;
        store.report(new InstanceStart(now, BUILD, "x", revision, now, 0, outcome).withOrigin(origin));
    }

    private boolean blamesWrite() {
        RestartStep step = step();
        assertThat(step.state()).isEqualTo(State.FAILED);
        return Objects.requireNonNull(step.failure()).blamesWrite();
    }

    private RestartStep step() {
        var members = new RestartGroup.Members("c", new TreeSet<>(voters), new TreeSet<>(voters), true);
        RestartStep step = RestartRules.step(new RestartGroup("kiosk", progress.revision(), members, List.copyOf(instances)),
                store, progress, new RestartRules.Terms(acceptsDowntime, DEADLINE, 30_000), now);
        progress = step.progress();
        return step;
    }
}
