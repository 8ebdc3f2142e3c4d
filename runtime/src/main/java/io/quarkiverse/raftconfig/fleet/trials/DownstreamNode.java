package io.quarkiverse.raftconfig.fleet.trials;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.Step;
import io.quarkiverse.raftconfig.fleet.followers.TrialBranch;
import io.quarkiverse.raftconfig.fleet.followers.TrialBranch.Presence;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.InstanceResult;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.Use;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.Vote;

/**
 * Tracks the answers of one node below this one in a trial, which include those of all nodes below it. A lost link does not
 * rejoin the trial. But its processes may return on other links, if they are known as {@link #branches}.
 */
final class DownstreamNode {
    static final String LOST = "has disappeared, or does not answer any more";

    private final TimeLimits limits;
    private final long askedAtMillis;
    /** Null for a member, and below a follower. */
    final @Nullable Long process;
    private final boolean isLate;
    private long answeredAtMillis;
    private FeedFrame.@Nullable Tried last;
    /** How many could be asked at first. */
    private long instances;
    private boolean wasCalled;
    /** The builds of which one instance is to be chosen there. */
    final List<ApplicationBuild> one = new ArrayList<>();
    /** The last step for which it was sent the values; null for none. */
    private @Nullable Step valuesStep;
    private boolean isLost;
    private boolean isSilent;

    /** @param isLate whether it has connected after the first step, so that it may have begun the trial on another link */
    DownstreamNode(long now, @Nullable Long process, boolean isLate, TimeLimits limits) {
        this.process = process;
        this.isLate = isLate;
        this.limits = limits;
        askedAtMillis = now;
    }

    void answered(long now, FeedFrame.Tried tried) {
        if (!isLost && (last == null || tried.step().compareTo(last.step()) >= 0)) {
            last = tried;
            answeredAtMillis = now;
            instances = tried.step() == Step.CALL ? tried.tally().asked() : instances;
            wasCalled |= tried.step() == Step.CALL;
        }
    }

    void lost() {
        isLost = true;
    }

    boolean isAble(ApplicationBuild build) {
        return !isLost && last != null && last.tally().readyBuilds().contains(build);
    }

    /** In the first step: whether a ready instance there has requests, of a build that {@code isWanted}. */
    boolean hasTraffic(Predicate<ApplicationBuild> isWanted) {
        return last != null && last.tally().uses().entrySet().stream()
                .anyMatch(it -> it.getValue() == Use.AT_WORK && isWanted.test(it.getKey()));
    }

    /** A process that was ready to try values for {@code build}, even if this link is lost; null if none is known. */
    @Nullable
    Long candidate(ApplicationBuild build) {
        return reported().stream().filter(it -> it.readyBuilds().contains(build)).map(TrialBranch::process).findFirst()
                .orElse(null);
    }

    /** What it gets next; null if it is lost. */
    FeedFrame.@Nullable Try next(long now, FeedFrame.Try request, FeedFrame.Try withChanges, FeedFrame.About about) {
        if (!isLost && last != null && now - answeredAtMillis > limits.trialSilenceMillis()) {
            isLost = true;
            isSilent = true;
        }
        if (isLost) {
            return null;
        }
        SortedMap<ApplicationBuild, Long> chosen = process == null ? request.chosen() : null;
        // A chosen instance may move to any member.
        boolean mayPassOn = chosen != null && !chosen.isEmpty();
        // Not before it has answered: it may hang already, and then its silence would mean nothing. But a node that moves must
        // get the values with the first frame of the step, because it ignores them later.
        boolean needsChanges = (last == null ? isLate : last.step() != request.step()) && request.step() != Step.CALL
                && (isAsked(request.step()) || mayPassOn);
        valuesStep = needsChanges ? request.step() : valuesStep;
        boolean isNews = last == null || needsChanges;
        return new FeedFrame.Try(request.trial(), request.step(), request.revision(), request.leftOut(), one,
                needsChanges ? withChanges.changes() : null, isNews ? about : null, isNews ? chosen : null);
    }

    private boolean isAsked(Step step) {
        return step != Step.ONE || !one.isEmpty();
    }

    TrialTally tally(long now, Step step) {
        FeedFrame.Tried tried = last;
        if (tried == null) {
            // A node that does not answer in time never gets the values.
            return isLost ? TrialTally.NOBODY
                    : now - askedAtMillis <= limits.trialAnswerMillis() ? TrialTally.open(1) : TrialTally.SKIPPED;
        } else if (isLost) {
            return valuesStep == null ? TrialTally.NOBODY : lost(tried, valuesStep);
        } else if (tried.step() == step) {
            return tried.tally();
        }
        return isAsked(step) ? TrialTally.open(1) : TrialTally.NOBODY;
    }

    private TrialTally lost(FeedFrame.Tried tried, Step step) {
        if (!isSilent && (process != null || tried.branches() != null)) {
            return tried.tally().onlyProblems();
        } else if (tried.step().compareTo(step) >= 0) {
            return tried.tally().lost(LOST);
        }
        long asked = step == Step.ONE ? one.size() : step == Step.ALL ? instances : Math.min(1, instances);
        return new TrialTally(0, 0, 0, asked, 0, 0, List.of(),
                one.stream().map(it -> new InstanceResult("", it.application(), Vote.LOST, LOST)).toList());
    }

    /** The follower on this link, or the processes that the member on it has reported. */
    List<TrialBranch> branches() {
        if (!isLost) {
            return reported();
        }
        // A member may have passed the values on to all its followers, without reporting that any more.
        boolean mayHavePassedOn = process == null && valuesStep != Step.ONE && isAnswerDue();
        // Those on a silent link are lost at once, and are in the tally.
        return reported().stream()
                .filter(it -> it.presence() == Presence.AWAY
                        || (!isSilent && (it.trying() > 0 || it.presence() == Presence.ASKED || mayHavePassedOn)))
                .map(it -> TrialBranch.away(it.process(), it.trying())).toList();
    }

    private List<TrialBranch> reported() {
        FeedFrame.Tried tried = last;
        if (process == null) {
            List<TrialBranch> ofMember = tried == null ? null : tried.branches();
            return ofMember == null ? List.of() : ofMember;
        }
        Presence presence = isAnswerDue() ? Presence.ASKED : Presence.CONNECTED;
        TrialTally tally = tried == null ? TrialTally.NOBODY : tried.tally();
        if (wasCalled && instances == 0 && tally.asked() == 0 && tally.readyBuilds().isEmpty()) {
            // It has no instance that could get the values, so it may leave.
            return List.of();
        }
        return List.of(tried != null && tried.step() == Step.CALL
                ? new TrialBranch(process, presence, 0, tally.readyBuilds(),
                        tally.results().size() == 1 ? tally.results().getFirst().instance() : "")
                : new TrialBranch(process, presence, tally.open() + tally.fine(), List.of(), ""));
    }

    /** Whether it has not answered since it was last sent the values. */
    private boolean isAnswerDue() {
        return valuesStep != null && (last == null || last.step().compareTo(valuesStep) < 0);
    }
}
