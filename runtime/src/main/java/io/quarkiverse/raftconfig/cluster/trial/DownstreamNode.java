package io.quarkiverse.raftconfig.cluster.trial;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame.Step;
import io.quarkiverse.raftconfig.cluster.follow.TrialTally;
import io.quarkiverse.raftconfig.cluster.follow.TrialTally.InstanceResult;
import io.quarkiverse.raftconfig.cluster.follow.TrialTally.Vote;

/**
 * Tracks the answers of one node below this one in a trial, which include those of all nodes below it. A lost node does not
 * rejoin the trial.
 */
final class DownstreamNode {
    private static final String LOST = "has disappeared, or does not answer any more";

    private final TimeLimits limits;
    private final long askedAtMillis;
    private long answeredAtMillis;
    private FeedFrame.@Nullable Tried last;
    /** How many could be asked at first. */
    private long instances;
    /** The builds of which one instance is to be chosen there. */
    final List<ApplicationBuild> one = new ArrayList<>();
    private boolean hasValues;
    private boolean isLost;

    DownstreamNode(long now, TimeLimits limits) {
        this.limits = limits;
        askedAtMillis = now;
    }

    void answered(long now, FeedFrame.Tried tried) {
        if (!isLost && (last == null || tried.step().compareTo(last.step()) >= 0)) {
            last = tried;
            answeredAtMillis = now;
            instances = tried.step() == Step.CALL ? tried.tally().asked() : instances;
        }
    }

    void lost() {
        isLost = true;
    }

    boolean isAble(ApplicationBuild build) {
        return !isLost && last != null && last.tally().readyBuilds().contains(build);
    }

    /** What it gets next; null if it is lost. */
    FeedFrame.@Nullable Try next(long now, FeedFrame.Try request, FeedFrame.Try withChanges, FeedFrame.@Nullable About about) {
        if (last != null && now - answeredAtMillis > limits.trialSilenceMillis()) {
            isLost = true;
        }
        if (isLost) {
            return null;
        }
        // Not before it has answered: it may be of an earlier version, and then its silence would mean nothing.
        boolean needsChanges = last != null && last.step() != request.step() && isAsked(request.step())
                && request.step() != Step.CALL;
        hasValues |= needsChanges;
        return new FeedFrame.Try(request.trial(), request.step(), request.revision(), request.leftOut(), one,
                needsChanges ? withChanges.changes() : null, last == null || needsChanges ? about : null);
    }

    private boolean isAsked(Step step) {
        return step != Step.ONE || !one.isEmpty();
    }

    TrialTally tally(long now, Step step) {
        FeedFrame.Tried tried = last;
        if (tried == null) {
            // A node that does not answer in time is of an earlier version. It never gets the values.
            return isLost ? TrialTally.NOBODY
                    : now - askedAtMillis <= limits.trialAnswerMillis() ? TrialTally.open(1) : TrialTally.SKIPPED;
        } else if (isLost) {
            return hasValues ? lost(tried, step) : TrialTally.NOBODY;
        } else if (tried.step() == step) {
            return tried.tally();
        }
        return isAsked(step) ? TrialTally.open(1) : TrialTally.NOBODY;
    }

    private TrialTally lost(FeedFrame.Tried tried, Step step) {
        if (tried.step() == step) {
            return tried.tally().lost(LOST);
        }
        long asked = step == Step.ONE ? one.size() : step == Step.ALL ? instances : Math.min(1, instances);
        return new TrialTally(0, 0, 0, asked, 0, 0, List.of(),
                one.stream().map(it -> new InstanceResult("", it.application(), Vote.LOST, LOST)).toList());
    }
}
