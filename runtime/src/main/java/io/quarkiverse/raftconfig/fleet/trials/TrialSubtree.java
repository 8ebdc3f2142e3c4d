package io.quarkiverse.raftconfig.fleet.trials;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.Step;
import io.quarkiverse.raftconfig.fleet.followers.TrialBranch;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.InstanceResult;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.Vote;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;

/**
 * The state of one trial on one node: it passes each step to the local application and to the nodes below, and sums their
 * answers.
 */
final class TrialSubtree {

    private final LocalInstance self;
    private final TimeLimits limits;
    private final TrialTarget own;
    private final boolean isLeftOut;

    /** Whether the application of this node may read the values. */
    private final boolean isConcerned;

    /** Whether it is concerned, but was in another trial when this one came. Then this one fails. */
    private final boolean isRejected;
    private final SortedMap<Long, DownstreamNode> below = new TreeMap<>();
    /** A process that has started later does not try the values: they may be what has ended it before. */
    private final boolean wasCalled;
    private FeedFrame.Try last;
    private FeedFrame.Try withChanges;
    private FeedFrame.About about;
    private long receivedAtMillis;
    /** Builds of which no instance was left when one was to be chosen. */
    private List<ApplicationBuild> missing = List.of();
    /** As {@link FeedFrame.Try#chosen}. */
    private final @Nullable SortedMap<ApplicationBuild, Long> chosen;
    private final MovingInstances moving;

    /**
     * @param isBusy whether the application on this node is in another trial
     * @param declares whether it declares one of these properties
     */
    TrialSubtree(long now, LocalInstance self, FeedFrame.Try first, boolean isBusy, Predicate<List<String>> declares,
            TimeLimits limits) {
        this.self = self;
        this.limits = limits;
        this.about = Objects.requireNonNull(first.about());
        this.own = new TrialTarget(self, declares.test(about.names()), about.accepted(), limits);
        this.isLeftOut = first.leftOut().contains(self.build().application());
        this.isConcerned = !isLeftOut && !self.isStarting() && self.build().mayReadOneOf(about.names());
        this.isRejected = isConcerned && isBusy;
        this.wasCalled = first.step() == Step.CALL;
        this.last = first;
        this.withChanges = first;
        this.receivedAtMillis = now;
        this.chosen = first.chosen() == null ? null : new TreeMap<>();
        this.moving = new MovingInstances(limits);
    }

    long trial() {
        return last.trial();
    }

    /** Whether the application of this node is in this trial, and so in no other. */
    boolean involvesLocalApplication() {
        return isConcerned && !isRejected;
    }

    boolean isOver(long now) {
        return now - receivedAtMillis > limits.trialSilenceMillis();
    }

    /**
     * @param links to the nodes below, in the order in which they are asked
     * @param processes as {@link TrialParticipant.Below#processes}
     * @return what to send to them
     */
    SortedMap<Long, FeedFrame.Try> received(long now, FeedFrame.Try request, List<Long> links, Map<Long, Long> processes) {
        receivedAtMillis = now;
        if (isRejected) {
            last = request;
            return Collections.emptySortedMap();
        }
        withChanges = request.changes() == null ? withChanges : request;
        about = request.about() == null ? about : request.about();
        boolean isLate = chosen != null && (request.step() != Step.CALL || last.step() != Step.CALL);
        links.forEach(link -> below.computeIfAbsent(link,
                it -> new DownstreamNode(now, chosen == null ? null : processes.get(link), isLate, limits)));
        if (chosen != null && request.chosen() != null) {
            chosen.putAll(request.chosen());
        }
        below.forEach((link, node) -> {
            if (!links.contains(link)) {
                node.lost();
            }
        });
        // A request between members can be overtaken by the next one.
        if (request.step().compareTo(last.step()) > 0) {
            if (last.step() == Step.CALL) {
                own.watches();
            }
            last = request;
            if (request.step() == Step.ONE) {
                missing = request.one().stream().filter(build -> !choose(now, build, links)).toList();
                if (chosen != null && chosen.containsValue(self.number())) {
                    begin(now);
                }
            } else if (request.step() == Step.ALL || self.isOneOfTen(request.trial())) {
                begin(now);
            }
        }
        SortedMap<Long, FeedFrame.Try> next = new TreeMap<>();
        FeedFrame.Try passedOn = last.withChosen(chosen);
        below.forEach((link, node) -> {
            if (chosen != null && node.process != null && node.one.isEmpty() && last.step() == Step.ONE) {
                chosen.keySet().stream().filter(build -> node.process.equals(chosen.get(build))).forEach(node.one::add);
            }
            FeedFrame.Try sent = node.next(now, passedOn, withChanges, about);
            if (sent != null) {
                next.put(link, sent);
            }
        });
        return Collections.unmodifiableSortedMap(next);
    }

    /**
     * An instance with traffic, because no other can judge the values. Among equals, one of the nodes below rather than this
     * one: less depends on them. The choice is final.
     */
    private boolean choose(long now, ApplicationBuild build, List<Long> links) {
        List<DownstreamNode> able = links.stream().map(link -> below.get(link))
                .filter(it -> it != null && it.isAble(build)).toList();
        List<DownstreamNode> busy = able.stream().filter(it -> it.hasTraffic(build::equals)).toList();
        List<DownstreamNode> best = busy.isEmpty() && !(self.build().equals(build) && own.hasTraffic()) ? able : busy;
        if (!best.isEmpty()) {
            if (!chooseProcess(best.getFirst(), build)) {
                best.getFirst().one.add(build);
            }
            return true;
        }
        // The link of the only instance may have closed since its last answer.
        if (!self.build().equals(build) && below.values().stream().anyMatch(node -> chooseProcess(node, build))) {
            return true;
        }
        if (self.build().equals(build)) {
            begin(now);
        }
        return self.build().equals(build) && own.isTrying();
    }

    /** Returns false unless {@code node} has named a process for the build. That one gets the values, wherever it moves. */
    private boolean chooseProcess(DownstreamNode node, ApplicationBuild build) {
        Long process = node.candidate(build);
        if (chosen == null || process == null) {
            return false;
        }
        chosen.put(build, process);
        return true;
    }

    private void begin(long now) {
        if (wasCalled && !isLeftOut && !self.isStarting() && withChanges.changes() != null) {
            own.begin(now);
        }
    }

    void answered(long now, long link, FeedFrame.Tried tried) {
        DownstreamNode node = below.get(link);
        if (node != null) {
            node.answered(now, tried);
        }
    }

    void sampled(long now, HealthSample sample) {
        own.sampled(now, sample);
    }

    Phase phase() {
        return own.isTrying() ? Phase.TRYING : last.step() == Step.CALL ? Phase.BEFORE : Phase.WATCHING;
    }

    /** What the application of this node has to use; null for none. */
    FeedFrame.@Nullable Try tries() {
        return own.isTrying() ? withChanges : null;
    }

    FeedFrame.About about() {
        return about;
    }

    FeedFrame.Tried answer(long now) {
        Step step = last.step();
        if (isRejected) {
            return new FeedFrame.Tried(trial(), step, TrialTally.of(self.build(),
                    new InstanceResult(self.node(), self.build().application(), Vote.OBJECTED,
                            "tries other values at present")));
        }
        List<TrialTally> parts = new ArrayList<>();
        parts.add(isLeftOut ? TrialTally.NOBODY : own(now, step));
        for (DownstreamNode node : below.values()) {
            parts.add(node.tally(now, step));
        }
        for (ApplicationBuild build : missing) {
            parts.add(TrialTally.of(build,
                    new InstanceResult("", build.application(), Vote.LOST,
                            "has no instance any more that could try the values")));
        }
        return new FeedFrame.Tried(trial(), step, TrialTally.sum(parts), chosen == null ? null : branches());
    }

    /** In the order of {@link #choose}, because the coordinator takes the first one of a build. */
    private List<TrialBranch> branches() {
        List<TrialBranch> busy = new ArrayList<>();
        List<TrialBranch> idle = new ArrayList<>();
        below.values().forEach(node -> (node.hasTraffic(build -> true) ? busy : idle).addAll(node.branches()));
        // A member that declares none of the properties is left out, so it can stop during the trial.
        if (wasCalled && isConcerned && own.mayUseValues()) {
            boolean isCandidate = last.step() == Step.CALL && own.isReady();
            (own.hasTraffic() ? busy : idle)
                    .add(new TrialBranch(self.number(), TrialBranch.Presence.CONNECTED, own.isTrying() ? 1 : 0,
                            isCandidate ? List.of(self.build()) : List.of(), isCandidate ? self.node() : ""));
        }
        return Stream.concat(busy.stream(), idle.stream()).toList();
    }

    /** For the coordinator on this node: the votes of all instances, including those that are between two members. */
    TrialTally tally(long now) {
        FeedFrame.Tried all = answer(now);
        if (chosen == null || all.branches() == null) {
            return all.tally();
        }
        List<TrialBranch> branches = new ArrayList<>(all.branches());
        // Any member may have sent the values to a chosen process.
        chosen.values().forEach(process -> branches.add(TrialBranch.away(process, 0)));
        return moving.addTo(now, all.step(), all.tally(), branches);
    }

    private TrialTally own(long now, Step step) {
        if (self.isStarting()) {
            return step == Step.CALL || step == Step.ALL ? TrialTally.SKIPPED : TrialTally.NOBODY;
        } else if (step == Step.CALL) {
            return own.readiness();
        }
        return own.isTrying() || step == Step.ALL ? own.opinion(now) : own.withoutValues();
    }
}
