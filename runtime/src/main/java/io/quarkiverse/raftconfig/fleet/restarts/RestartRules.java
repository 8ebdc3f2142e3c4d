package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.restarts.Departure.Stage;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder.Kind;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Health;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Support;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress.Away;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress.Before;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep.Failure;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep.State;

/**
 * Decides one step of a restart, as a function of a roll call and of the progress so far.
 * <p>
 * An instance first claims its departure. It leaves the load balancer only if a roll call that began after that claim allows
 * it, and exits only if a later one still does. Of two instances that claim at once, at least one is therefore seen by the
 * roll call for the other. So callers need no lock, and a change of the leader does not matter.
 */
public final class RestartRules {

    /** The progress lists them, and must fit into a request. */
    private static final int AT_ONCE_MAX = 20;
    /** How long the successor of a follower is expected, in times of a good start: five minutes. */
    private static final int EXPECTED_GOOD_STARTS = 10;

    /** Of two departures that exclude each other, the first one goes on. */
    private static final Comparator<Instance> PRECEDENCE = Comparator.comparing(Instance::stage).reversed()
            .thenComparingLong(Instance::process);

    /** @param deadlineMillis how long the restart may make no progress */
    public record Terms(boolean acceptsDowntime, long deadlineMillis, long goodStartMillis) {
    }

    private final RestartGroup group;
    private final Terms terms;
    private final long now;
    private final RestartProgress earlier;
    private final StoreKnowledge store;
    private final Probation probation;
    private final StartEvidence evidence;
    /** The instances that have left for this restart, as far as it still remembers them. */
    private final List<Away> ended;
    private final List<Away> returned;
    private RestartProgress progress;

    private RestartRules(RestartGroup group, StoreKnowledge store, RestartProgress earlier, Terms terms, long now) {
        this.group = group;
        this.store = store;
        this.terms = terms;
        this.now = now;
        this.earlier = earlier;
        RestartProgress seen = earlier.seeing(group.instances(), now);
        Before before = seen.before() == null ? countBefore() : seen.before();
        this.ended = Stream.concat(Stream.ofNullable(seen.first()), seen.away().stream())
                .filter(away -> group.select(it -> it.process() == away.process() && it.stage() != Stage.EXITING).isEmpty())
                .distinct().toList();
        this.probation = new Probation(group, store, before, ended.isEmpty() ? null : ended.getFirst());
        this.evidence = new StartEvidence(group, store, probation, ended);
        this.returned = returned(seen);
        List<Away> away = seen.away().stream().filter(it -> !returned.contains(it)).map(this::judged).toList();
        Away first = ended.stream().filter(it -> !probation.isPassedFor(it.build(), it.origin())).findFirst().orElse(null);
        boolean hasAdvanced = !returned.isEmpty() || (first == null && seen.first() != null) || awaitsLiveness(away);
        this.progress = new RestartProgress(seen.cluster(), seen.revision(), before,
                earlier.away().isEmpty() || away.isEmpty() ? updated() : seen.updated() + returned.size(), away, first,
                hasAdvanced ? now : seen.progressAtMillis());
    }

    /**
     * A step whose progress has not counted the instances yet gives no orders. So the first one is a preview.
     *
     * @param now since 1970
     */
    public static RestartStep step(RestartGroup group, StoreKnowledge store, RestartProgress progress, Terms terms, long now) {
        return new RestartRules(group, store, progress, terms, now).decide();
    }

    private @Nullable Before countBefore() {
        return !group.unknown().isEmpty() ? null
                : new Before(group.instances().size(), group.select(it -> it.isAtLeast(Health.READY)).size(),
                        group.missingMembers().isEmpty(), group.waitingNames(), group.beansFailedEverywhere());
    }

    /** The checks of an instance that is stopping say nothing about it. */
    private Away judged(Away away) {
        return group
                .select(it -> it.process() == away.process() && it.isAtLeast(Health.NOT_READY) && it.stage() != Stage.EXITING)
                .stream().findFirst()
                .map(it -> away.judged(evidence.isWriteOnlySuspect(it), evidence.untriedNames(it))).orElse(away);
    }

    /** The deadline pauses while a new process may still become live. The pause has a limit, because a check may flap. */
    private boolean awaitsLiveness(List<Away> away) {
        long patienceMillis = LivenessHistory.patienceMillis(terms.goodStartMillis());
        return away.stream().anyMatch(it -> now - it.sinceMillis() <= patienceMillis)
                && probation.unhealthy().stream().anyMatch(it -> !it.isLive() && !probation.hasLasted(it));
    }

    private int updated() {
        return group.select(it -> it.serves() && probation.isHealthy(it) && !it.needsRestart()).size();
    }

    /** Counts decide how many are back, because a new process may have another name. Names only choose among them. */
    private List<Away> returned(RestartProgress seen) {
        Before before = seen.before();
        int staying = group.select(it -> !it.isLeaving() && it.support() != Support.SILENT).size();
        int missing = before == null ? 0 : Math.max(0, before.instances() - staying);
        int back = Math.min(updated() - seen.updated(), seen.away().size() - missing);
        return seen.away().stream().filter(away -> !group.hasAnswered(away.process()))
                .sorted(Comparator
                        .comparing(away -> group.select(it -> it.serves() && it.node().equals(away.node())).isEmpty()))
                .limit(Math.max(0, back)).toList();
    }

    private RestartStep decide() {
        if (!progress.cluster().equals(store.cluster())) {
            return overtaken("The store was restored during the restart.");
        }
        Instance broken = probation.broken();
        InstanceStart failure = evidence.failure(progress.first());
        if (broken != null) {
            return failed(broken.node() + " has started with the values, but " + String.join(", and ", probation.faults(broken))
                    + ".", new Failure(failure, broken.node(), evidence.blamesWrite(broken, progress.first())));
        } else if (failure != null) {
            return failed(failure, evidence.blamesWrite(failure, progress.first()));
        }
        List<String> rewritten = rewritten();
        if (!rewritten.isEmpty()) {
            return overtaken("After revision " + group.revision() + ", a write has changed " + RestartGroup.listed(rewritten)
                    + ".");
        }
        for (Away away : ended) {
            if (!group.select(it -> isOtherRelease(it, away)).isEmpty()) {
                return stop(State.INCOMPLETE, away.node() + " has come back as another release, so no other instance is "
                        + "restarted. Its image or its files have changed since its last start. Roll out one release to all "
                        + "instances, which also gives them the values.", null);
            }
        }
        return goOn();
    }

    private RestartStep failed(InstanceStart start, boolean blamesWrite) {
        String running = group.select(it -> it.node().equals(start.node()) && !probation.faults(it).isEmpty()).stream()
                .map(Instance::node).findFirst().orElse(null);
        return failed(start.node() + " has failed to start with revision " + start.revision()
                + ", so no other instance is restarted.", new Failure(start, running, blamesWrite));
    }

    private RestartStep failed(String detail, Failure failure) {
        return stop(State.FAILED, detail, failure);
    }

    /** The properties of this restart whose values are no longer those of its revision. Nobody has asked for the later ones. */
    private List<String> rewritten() {
        Before before = progress.before();
        List<String> names = Stream.concat(group.waitingNames().stream(),
                before == null ? Stream.empty() : before.names().stream()).toList();
        return group.instances().stream().map(Instance::build).distinct()
                .flatMap(it -> store.differingFrom(group.revision(), it).stream()).filter(names::contains).distinct().toList();
    }

    private RestartStep overtaken(String cause) {
        List<String> differing = group.outdated().stream().map(Instance::node).toList();
        return stop(State.INCOMPLETE, cause + (differing.isEmpty() ? ""
                : " These instances differ from the stored values: " + RestartGroup.listed(differing) + ".")
                + " To give all instances the present values, ask for the restart again.", null);
    }

    private static boolean isOtherRelease(Instance instance, Away predecessor) {
        return instance.isAtLeast(Health.NOT_READY) && !instance.needsRestart() && predecessor.hasSlotOf(instance.origin())
                && !Probation.isSameRelease(predecessor.origin(), instance.origin());
    }

    private RestartStep goOn() {
        List<Instance> leaving = group.select(it -> it.isLeaving() && it.stage() != Stage.EXITING);
        if (!leaving.isEmpty()) {
            return advance(leaving);
        }
        String awaited = awaited();
        if (awaited != null) {
            return waitBecause(awaited);
        }
        List<Instance> candidates = group.outdated().stream().filter(it -> group.whyByHand(it) == null).sorted(order())
                .toList();
        if (candidates.isEmpty()) {
            String unproven = unproven();
            return unproven == null ? finishUnlessUndecided() : waitBecause(unproven);
        }
        InstanceStart failure = earlierFailure(candidates.getFirst());
        if (failure != null) {
            return awaitRetry(failure);
        }
        for (Instance candidate : candidates) {
            if (group.causesDowntime(candidate) && !terms.acceptsDowntime()) {
                return end(State.NEEDS_DOWNTIME, candidate.node() + " is the only "
                        + (candidate.isMember() ? "voter or instance" : "instance") + ", so its restart causes downtime.");
            }
        }
        return claim(candidates);
    }

    /** An instance that is not healthy has nothing to lose, and may need the restart for its repair. */
    private @Nullable InstanceStart earlierFailure(Instance next) {
        return probation.isHealthy(next) && !probation.isPassedFor(next) ? evidence.earlierFailure(next) : null;
    }

    private RestartStep awaitRetry(InstanceStart failure) {
        String reason = failure.node() + " has failed to start with a value that the other instances would get, "
                + "and has not started since";
        return !isLate() ? waitBecause(reason)
                : failed(reason + ". Undo or correct the value, or start one instance by hand to test it.",
                        new Failure(failure, null, false));
    }

    /** Why the values are still being tried; null if they are not. */
    private @Nullable String unproven() {
        List<String> trying = probation.trying().stream().map(Instance::node).toList();
        if (!trying.isEmpty()) {
            return RestartGroup.listed(trying) + " must first run for " + terms.goodStartMillis() / 1000
                    + " seconds with the new values";
        }
        Away first = progress.first();
        return first == null || isReplacedByRollout(first) ? null
                : "no new process in place of " + first.node() + " has stayed healthy for long enough";
    }

    /** Whether all instances are there, and none has the release of {@code first} any more. */
    private boolean isReplacedByRollout(Away first) {
        Before before = progress.before();
        return before != null && group.instances().size() >= before.instances() && group
                .select(it -> it.build().equals(first.build()) && Probation.isSameRelease(it.origin(), first.origin()))
                .isEmpty();
    }

    /**
     * An instance that is not healthy goes first, and then one whose failure would be evidence. The caller's
     * connection may end with its member.
     */
    private Comparator<Instance> order() {
        return Comparator.<Instance, Boolean> comparing(it -> it.isAtLeast(Health.READY)).thenComparing(probation::isHealthy)
                .thenComparing(Instance::lacksDetails)
                .thenComparing(it -> it.isMember() && it.node().equals(group.members().self()))
                .thenComparing(Instance::node, Comparator.reverseOrder()).thenComparingLong(Instance::process);
    }

    /** What must happen before another instance leaves, or the restart is done; null if nothing. */
    private @Nullable String awaited() {
        Before before = progress.before();
        if (!progress.away().isEmpty()) {
            return "these instances are not back yet: "
                    + RestartGroup.listed(progress.away().stream().map(Away::node).toList());
        } else if (before == null || !group.unknown().isEmpty()) {
            return "the values of " + RestartGroup.listed(group.unknown()) + " are not known";
        } else if (group.instances().size() < before.instances()) {
            return "only " + group.instances().size() + " of " + before.instances() + " instances are connected";
        }
        List<String> expected = expectedFromOtherRestarts();
        if (!expected.isEmpty()) {
            return "an earlier restart has ended " + RestartGroup.listed(expected) + ", and no new process runs in its place";
        }
        List<String> unhealthy = probation.unhealthy().stream().map(Instance::node).toList();
        return unhealthy.isEmpty() ? null
                : "these have the new values, but are not healthy: " + RestartGroup.listed(unhealthy);
    }

    /** They may be trying the values. The wait has a limit, because they may have been removed since. */
    private List<String> expectedFromOtherRestarts() {
        return store.expectedStarts().stream()
                .filter(it -> it.build().application().equals(group.application())
                        && now - it.beganAtMillis() < EXPECTED_GOOD_STARTS * terms.goodStartMillis()
                        && ended.stream().noneMatch(away -> away.hasSlotOf(it.origin()))
                        && group.select(instance -> isInSlotOf(it, instance)).isEmpty())
                .map(InstanceStart::node).toList();
    }

    private static boolean isInSlotOf(InstanceStart start, Instance instance) {
        return start.origin() != null && instance.origin() != null && start.origin().slot() == instance.origin().slot();
    }

    private RestartStep claim(List<Instance> candidates) {
        Before before = Objects.requireNonNull(progress.before());
        Instance first = candidates.getFirst();
        int serving = group.select(Instance::serves).size();
        String obstacle = obstacle(group, first);
        if (serving < before.ready()) {
            return waitBecause("only " + serving + " instances are ready, and " + before.ready() + " were before");
        } else if (obstacle != null || isLate()) {
            return waitBecause(Objects.requireNonNullElse(obstacle, first.node() + " has not left"));
        }
        List<Instance> chosen = candidates.stream()
                .filter(it -> it.isMember() == first.isMember() && it.build().equals(first.build())
                        && Probation.isSameRelease(it.origin(), first.origin()))
                .limit(atOnce(first)).toList();
        return running("Next: " + RestartGroup.listed(chosen.stream().map(Instance::node).toList()) + ".",
                chosen.stream().map(it -> ExitOrder.to(it, Kind.CLAIM)).toList());
    }

    /** One member, or one follower until the values have passed their probation. Then a quarter. */
    private int atOnce(Instance first) {
        List<Instance> ofBuild = group.select(it -> it.build().equals(first.build()) && it.serves());
        return first.isMember() || !probation.isPassedFor(first) ? 1 : Math.clamp(ofBuild.size() / 4, 1, AT_ONCE_MAX);
    }

    private RestartStep advance(List<Instance> leaving) {
        List<ExitOrder> orders = new ArrayList<>();
        for (Instance instance : leaving) {
            Kind kind = nextOrder(instance);
            if (kind != null) {
                orders.add(ExitOrder.to(instance, kind));
            }
        }
        if (earlier.before() != null && orders.stream().anyMatch(it -> it.kind() == Kind.EXIT)) {
            progress = progress.advancedAt(now);
        }
        return running("Leaving the load balancer: " + RestartGroup.listed(leaving.stream().map(Instance::node).toList()) + ".",
                orders);
    }

    /**
     * Why {@code instance} may not leave the load balancer now; null if it may.
     *
     * @param answers the group, perhaps as if some instances were staying
     */
    private @Nullable String obstacle(RestartGroup answers, Instance instance) {
        String obstacle = answers.obstacle(instance, terms.acceptsDowntime());
        if (obstacle != null || probation.isPassedFor(instance)) {
            return obstacle;
        } else if (!answers.select(it -> it.isLeaving() && it.process() != instance.process()).isEmpty()
                || !group.unknown().isEmpty() || earlierFailure(instance) != null) {
            return "another instance tries the values first";
        }
        return probation.allowsEarlyDrain(instance) ? null : unproven();
    }

    private @Nullable Kind nextOrder(Instance instance) {
        if (obstacle(group, instance) != null) {
            RestartGroup afterYielding = group
                    .ifStaying(it -> it.stage() == Stage.CLAIMED && PRECEDENCE.compare(instance, it) < 0);
            return obstacle(afterYielding, instance) == null ? null : Kind.STAY;
        } else if (!earlier.knows(instance)) {
            // This roll call may have asked the others before the claim.
            return null;
        }
        return switch (instance.stage()) {
            case CLAIMED -> Kind.DRAIN;
            case DRAINED -> mayExit(instance) ? Kind.EXIT : null;
            case STAYING, DRAINING, EXITING -> null;
        };
    }

    /** The caller must already have what is known about the first instance, because the response to this step may be lost. */
    private boolean mayExit(Instance drained) {
        return probation.isPassedFor(drained) || (unproven() == null && earlier.away().containsAll(progress.away()));
    }

    /** A process that has started with other values needs a restart too, if it turns out to be a replica. */
    private RestartStep finishUnlessUndecided() {
        List<String> undecided = group.undecided().stream()
                .filter(it -> !store.differingFrom(it.startRevision(), it.build()).isEmpty())
                .map(Instance::node).toList();
        return undecided.isEmpty() ? finish()
                : waitBecause("it is not known yet whether these are jobs: " + RestartGroup.listed(undecided));
    }

    private RestartStep finish() {
        List<String> sentences = group.leftOut(Objects.requireNonNull(progress.before()).isComplete());
        if (!sentences.isEmpty()) {
            return end(State.INCOMPLETE, String.join(" ", sentences));
        }
        int count = group.instances().size();
        return end(State.DONE,
                (count == 1 ? "The instance uses" : "All " + count + " instances use") + " revision " + group.revision() + ".");
    }

    /** The time of a good start does not count, because no deadline can shorten it. */
    private boolean isLate() {
        boolean isOnProbation = progress.away().isEmpty() && !probation.trying().isEmpty();
        return now - progress.progressAtMillis() > terms.deadlineMillis() + (isOnProbation ? terms.goodStartMillis() : 0);
    }

    private RestartStep waitBecause(String reason) {
        return !isLate()
                ? new RestartStep(State.RUNNING, "Waiting, because " + reason + ".", progress, returned, List.of(), true, null)
                : end(State.TIMED_OUT, "The restart has stopped at its deadline, because " + reason + ". No failed start was "
                        + "reported. If an instance was removed on purpose, ask for the restart again.");
    }

    private RestartStep running(String detail, List<ExitOrder> orders) {
        return new RestartStep(State.RUNNING, detail, progress, returned, earlier.before() == null ? List.of() : orders, false,
                null);
    }

    private RestartStep end(State state, String detail) {
        return new RestartStep(state, detail, progress, returned, List.of(), false, null);
    }

    /** Ends the restart, and returns the instances that are leaving to the load balancer. */
    private RestartStep stop(State state, String detail, @Nullable Failure failure) {
        List<ExitOrder> recalls = earlier.before() == null ? List.of()
                : group.select(Instance::isLeaving).stream().map(it -> ExitOrder.to(it, Kind.STAY)).toList();
        return new RestartStep(state, detail, progress, returned, recalls, false, failure);
    }
}
