package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.restarts.Departure.Stage;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder.Kind;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Health;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Support;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress.Away;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress.Before;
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

    private static final String BY_HAND = "To restart by hand, stop and start one instance at a time, such as with "
            + "kubectl rollout restart.";

    /** Of two departures that exclude each other, the first one goes on. */
    private static final Comparator<Instance> PRECEDENCE = Comparator.comparing(Instance::stage).reversed()
            .thenComparingLong(Instance::process);

    /** @param deadlineMillis how long the restart may make no progress */
    public record Terms(boolean acceptsDowntime, long deadlineMillis) {
    }

    private final RestartGroup group;
    private final Terms terms;
    private final long now;
    private final RestartProgress earlier;
    private final List<Away> returned;
    private RestartProgress progress;

    private RestartRules(RestartGroup group, RestartProgress earlier, Terms terms, long now) {
        this.group = group;
        this.terms = terms;
        this.now = now;
        this.earlier = earlier;
        RestartProgress seen = earlier.seeing(group.instances(), now);
        this.returned = returned(seen);
        List<Away> away = seen.away().stream().filter(it -> !returned.contains(it)).toList();
        this.progress = new RestartProgress(seen.revision(), seen.before() == null ? countBefore() : seen.before(),
                earlier.away().isEmpty() || away.isEmpty() ? updated() : seen.updated() + returned.size(), away,
                returned.isEmpty() ? seen.progressAtMillis() : now);
    }

    /**
     * A step whose progress has not counted the instances yet gives no orders. So the first one is a preview.
     *
     * @param failedStart the latest of the application, if it had the values of the revision or later ones
     * @param now since 1970
     */
    public static RestartStep step(RestartGroup group, @Nullable InstanceStart failedStart, RestartProgress progress,
            Terms terms, long now) {
        RestartRules rules = new RestartRules(group, progress, terms, now);
        return failedStart == null ? rules.goOn() : rules.failed(failedStart);
    }

    private @Nullable Before countBefore() {
        return !group.unknown().isEmpty() ? null
                : new Before(group.instances().size(), group.select(it -> it.isAtLeast(Health.READY)).size(),
                        group.missingMembers().isEmpty());
    }

    private int updated() {
        return group.select(it -> it.serves() && !it.needsRestart(group.revision())).size();
    }

    /** Counts decide how many are back, because a new process may have another name. Names only choose among them. */
    private List<Away> returned(RestartProgress seen) {
        Before before = seen.before();
        int staying = group.select(it -> !it.isLeaving() && it.support() != Support.SILENT).size();
        int missing = before == null ? 0 : Math.max(0, before.instances() - staying);
        int back = Math.min(updated() - seen.updated(), seen.away().size() - missing);
        return seen.away().stream().filter(away -> group.select(it -> it.process() == away.process()).isEmpty())
                .sorted(Comparator
                        .comparing(away -> group.select(it -> it.serves() && it.node().equals(away.node())).isEmpty()))
                .limit(Math.max(0, back)).toList();
    }

    private RestartStep failed(InstanceStart start) {
        boolean hasWaited = Stream
                .concat(progress.away().stream().map(Away::build), group.outdated().stream().map(Instance::build))
                .anyMatch(start.build()::equals);
        boolean isReported = start.outcome() != InstanceStart.Outcome.LOST;
        boolean isFirst = hasWaited && isReported && group.select(this::hasStartedWithRevision).isEmpty();
        return new RestartStep(State.FAILED, start.node() + " has failed to start with revision " + start.revision()
                + ", so no other instance is restarted.", progress, returned, recalls(), isFirst);
    }

    private boolean hasStartedWithRevision(Instance instance) {
        return instance.startRevision() >= group.revision() && instance.isAtLeast(Health.READY);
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
            return finish();
        }
        for (Instance candidate : candidates) {
            if (group.causesDowntime(candidate) && !terms.acceptsDowntime()) {
                return end(State.NEEDS_DOWNTIME, candidate.node() + " is the only "
                        + (candidate.isMember() ? "voter or instance" : "instance") + ", so its restart causes downtime.");
            }
        }
        return claim(candidates);
    }

    /** An instance that is not ready takes no requests with it. The caller's connection may end with its member. */
    private Comparator<Instance> order() {
        return Comparator.<Instance, Boolean> comparing(it -> it.isAtLeast(Health.READY))
                .thenComparing(it -> it.isMember() && it.node().equals(group.members().self()))
                .thenComparing(Instance::node, Comparator.reverseOrder()).thenComparingLong(Instance::process);
    }

    /** What must happen before another instance leaves, or the restart is done; null if nothing. */
    private @Nullable String awaited() {
        Before before = progress.before();
        if (!progress.away().isEmpty()) {
            return "no new process is ready in place of "
                    + RestartGroup.listed(progress.away().stream().map(Away::node).toList());
        } else if (before == null || !group.unknown().isEmpty()) {
            return "the values of " + RestartGroup.listed(group.unknown()) + " are not known";
        } else if (group.instances().size() < before.instances()) {
            return "only " + group.instances().size() + " of " + before.instances() + " instances are connected";
        }
        List<String> notReady = group.select(it -> it.startRevision() >= group.revision() && it.health() == Health.NOT_READY)
                .stream().map(Instance::node).toList();
        return notReady.isEmpty() ? null : "these have the new values, but are not ready: " + RestartGroup.listed(notReady);
    }

    private RestartStep claim(List<Instance> candidates) {
        Before before = Objects.requireNonNull(progress.before());
        Instance first = candidates.get(0);
        int serving = group.select(Instance::serves).size();
        String obstacle = group.obstacle(first, terms.acceptsDowntime());
        if (serving < before.ready()) {
            return waitBecause("only " + serving + " instances are ready, and " + before.ready() + " were before");
        } else if (obstacle != null || isLate()) {
            return waitBecause(Objects.requireNonNullElse(obstacle, first.node() + " has not left"));
        }
        List<Instance> chosen = candidates.stream()
                .filter(it -> it.isMember() == first.isMember() && it.build().equals(first.build()))
                .limit(atOnce(first)).toList();
        return running("Next: " + RestartGroup.listed(chosen.stream().map(Instance::node).toList()) + ".",
                chosen.stream().map(it -> ExitOrder.to(it, Kind.CLAIM)).toList());
    }

    /** One member, or one follower until its build has started with the values. Then a quarter. */
    private int atOnce(Instance first) {
        List<Instance> ofBuild = group.select(it -> it.build().equals(first.build()) && it.serves());
        boolean isTried = ofBuild.stream().anyMatch(this::hasStartedWithRevision);
        return first.isMember() || !isTried ? 1 : Math.max(1, Math.min(AT_ONCE_MAX, ofBuild.size() / 4));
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
            progress = new RestartProgress(progress.revision(), progress.before(), progress.updated(), progress.away(), now);
        }
        return running("Leaving the load balancer: " + RestartGroup.listed(leaving.stream().map(Instance::node).toList()) + ".",
                orders);
    }

    private @Nullable Kind nextOrder(Instance instance) {
        if (group.obstacle(instance, terms.acceptsDowntime()) != null) {
            RestartGroup afterYielding = group
                    .ifStaying(it -> it.stage() == Stage.CLAIMED && PRECEDENCE.compare(instance, it) < 0);
            return afterYielding.obstacle(instance, terms.acceptsDowntime()) == null ? null : Kind.STAY;
        } else if (!earlier.knows(instance)) {
            // This roll call may have asked the others before the claim.
            return null;
        }
        return switch (instance.stage()) {
            case CLAIMED -> Kind.DRAIN;
            case DRAINED -> Kind.EXIT;
            case STAYING, DRAINING, EXITING -> null;
        };
    }

    private RestartStep finish() {
        SortedMap<String, List<String>> byReason = new TreeMap<>();
        for (Instance instance : group.instances()) {
            String reason = whyLeftOut(instance);
            if (reason != null) {
                byReason.computeIfAbsent(reason, it -> new ArrayList<>()).add(instance.node());
            }
        }
        List<String> sentences = new ArrayList<>();
        byReason.forEach(
                (reason, nodes) -> sentences.add("Not restarted: " + RestartGroup.listed(nodes) + ", because " + reason + "."));
        if (!sentences.isEmpty()) {
            sentences.add(BY_HAND);
        }
        if (!Objects.requireNonNull(progress.before()).isComplete() && !group.missingMembers().isEmpty()) {
            sentences.add("Instances that follow these members are not counted, because the members have not answered: "
                    + RestartGroup.listed(group.missingMembers()) + ".");
        }
        if (!sentences.isEmpty()) {
            return end(State.INCOMPLETE, String.join(" ", sentences));
        }
        int count = group.instances().size();
        return end(State.DONE,
                (count == 1 ? "The instance uses" : "All " + count + " instances use") + " revision " + group.revision() + ".");
    }

    private @Nullable String whyLeftOut(Instance instance) {
        if (RestartGroup.isEarlier(instance)) {
            return "an earlier version of the extension can't restart itself. Update it, and set "
                    + "quarkus.raft-config.restart.supervised";
        } else if (instance.support() == Support.PINNED) {
            return "quarkus.raft-config.startup.values keeps the old values. Remove that setting";
        }
        return instance.needsRestart(group.revision()) ? group.whyByHand(instance) : null;
    }

    private boolean isLate() {
        return now - progress.progressAtMillis() > terms.deadlineMillis();
    }

    private RestartStep waitBecause(String reason) {
        return !isLate() ? running("Waiting, because " + reason + ".", List.of())
                : end(State.TIMED_OUT, "The restart has stopped at its deadline, because " + reason + ". No failed start was "
                        + "reported. If an instance was removed on purpose, ask for the restart again.");
    }

    private RestartStep running(String detail, List<ExitOrder> orders) {
        return new RestartStep(State.RUNNING, detail, progress, returned, earlier.before() == null ? List.of() : orders, false);
    }

    private RestartStep end(State state, String detail) {
        return new RestartStep(state, detail, progress, returned, List.of(), false);
    }

    private List<ExitOrder> recalls() {
        return earlier.before() == null ? List.of()
                : group.select(Instance::isLeaving).stream().map(it -> ExitOrder.to(it, Kind.STAY)).toList();
    }
}
