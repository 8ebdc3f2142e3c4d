package io.quarkiverse.raftconfig.fleet.trials.host;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.Step;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.LocalInstance;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator;
import io.quarkiverse.raftconfig.fleet.trials.TrialParticipant;

/**
 * Carries out what {@link TrialParticipant} decides: lets the local application try values and check its health. Thread-safe.
 */
public final class TrialParticipantHost implements PastTrials {
    private static final long TICK_MILLIS = 1_000;
    /** The stored value may arrive later than the end of its trial. */
    private static final long WRITTEN_MILLIS = 5_000;

    private final NodeEventLoop loop;
    private final TrialLog trialLog;
    private final TrialParticipant participant;
    private @Nullable QueryableApplication application;
    private FeedFrame.@Nullable Try tries;
    private long keptUntilMillis;
    private boolean isTicking;
    private boolean isSampling;

    /**
     * @param node its name
     * @param number random
     */
    public TrialParticipantHost(String node, long number, NodeEventLoop loop) {
        this.loop = loop;
        this.trialLog = new TrialLog(node);
        this.participant = new TrialParticipant(new LocalInstance(node, ApplicationBuild.UNKNOWN, number), names -> false,
                loop.limits());
    }

    public synchronized void runs(QueryableApplication application) {
        this.application = application;
        participant.runs(application.build(), application::declares);
    }

    /** Handles a frame from the parent node, and passes it on. Returns the answer. */
    public FeedFrame.Tried onTry(FeedFrame.Try request, TrialParticipant.Below below) {
        TrialParticipant.Reaction reaction;
        synchronized (this) {
            long now = loop.nowMillis();
            reaction = participant.onTry(now, request, below.links(), below.processes());
            if (tries != null && tries.trial() == request.trial()) {
                keptUntilMillis = request.step() == Step.OVER && request.revision() > 0 ? now + WRITTEN_MILLIS : 0;
            }
            if (request.step() == Step.OVER) {
                trialLog.ended(request, Instant.ofEpochMilli(loop.wallClockMillis()));
            }
            carryOut(now);
            if (participant.isInTrial() && !isTicking) {
                tick();
            }
        }
        reaction.send().forEach((link, frame) -> below.send(link, frame, answer -> answered(link, answer)));
        return reaction.answer();
    }

    private synchronized void answered(long link, FeedFrame.Tried tried) {
        participant.answered(loop.nowMillis(), link, tried);
    }

    synchronized TrialTally tally(long trial) {
        return participant.tally(loop.nowMillis(), trial);
    }

    @Override
    public synchronized CoordinatedTrial.@Nullable Failure failureOf(long proposal) {
        return trialLog.failureOf(proposal);
    }

    @Override
    public synchronized List<FailedTrial> failed() {
        return trialLog.failed();
    }

    @Override
    public synchronized long coordinated(TrialCoordinator.Reason reason) {
        return trialLog.coordinated(reason);
    }

    @Override
    public synchronized boolean wasTried(Revision revision) {
        return trialLog.wasTried(revision);
    }

    private synchronized void tick() {
        long now = loop.nowMillis();
        participant.timePassed(now);
        carryOut(now);
        if (participant.isInTrial()) {
            sampleHealth(now);
        }
        isTicking = participant.isInTrial() || tries != null;
        if (isTicking) {
            loop.schedule(TICK_MILLIS, this::tick);
        }
    }

    private void carryOut(long now) {
        trialLog.update(participant.trials());
        FeedFrame.Try next = participant.tries();
        boolean isSame = next == null ? tries == null : tries != null && tries.trial() == next.trial();
        if (!isSame && (next != null || now >= keptUntilMillis)) {
            tries = next;
            if (application != null) {
                application.tries(next);
            }
        }
    }

    private void sampleHealth(long now) {
        if (application != null && !isSampling) {
            isSampling = true;
            application.sampleHealth(now, participant.phase())
                    .whenComplete((sample, failure) -> sampled(failure == null ? sample
                            : new HealthSample(now, "can't look at itself: " + failure.getClass().getName(), "", false)));
        }
    }

    private synchronized void sampled(HealthSample sample) {
        isSampling = false;
        participant.onSample(loop.nowMillis(), sample);
    }
}
