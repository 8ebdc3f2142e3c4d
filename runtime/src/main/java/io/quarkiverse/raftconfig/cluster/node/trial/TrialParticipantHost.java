package io.quarkiverse.raftconfig.cluster.node.trial;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.ask.QueryableApplication;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame.Step;
import io.quarkiverse.raftconfig.cluster.follow.TrialTally;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.trial.HealthSample;
import io.quarkiverse.raftconfig.cluster.trial.LocalInstance;
import io.quarkiverse.raftconfig.cluster.trial.TrialParticipant;

/**
 * Carries out what {@link TrialParticipant} decides: lets the local application try values and check its health. Thread-safe.
 */
public final class TrialParticipantHost implements PastTrials {
    private static final long TICK_MILLIS = 1_000;
    /** The stored value may arrive later than the end of its trial. */
    private static final long WRITTEN_MILLIS = 5_000;

    private final String node;
    private final long number;
    private final NodeEventLoop loop;
    private final TrialLog trialLog;
    private @Nullable QueryableApplication application;
    private @Nullable TrialParticipant participant;
    private FeedFrame.@Nullable Try tries;
    private long keptUntilMillis;
    private boolean isTicking;
    private boolean isSampling;

    /**
     * @param node its name
     * @param number random
     */
    public TrialParticipantHost(String node, long number, NodeEventLoop loop) {
        this.node = node;
        this.number = number;
        this.loop = loop;
        this.trialLog = new TrialLog(node);
    }

    public synchronized void runs(QueryableApplication application) {
        this.application = application;
        participant = new TrialParticipant(new LocalInstance(node, application.build(), number), application::declares,
                loop.limits());
    }

    /** Handles a frame from the parent node, and passes it on. Returns the answer. */
    public FeedFrame.Tried onTry(FeedFrame.Try request, TrialParticipant.Below below) {
        TrialParticipant.Reaction reaction;
        synchronized (this) {
            TrialParticipant present = participant;
            if (present == null) {
                return new FeedFrame.Tried(request.trial(), request.step(), TrialTally.SKIPPED);
            }
            long now = loop.nowMillis();
            reaction = present.onTry(now, request, below.links());
            if (tries != null && tries.trial() == request.trial()) {
                keptUntilMillis = request.step() == Step.OVER && request.revision() > 0 ? now + WRITTEN_MILLIS : 0;
            }
            if (request.step() == Step.OVER) {
                trialLog.ended(request);
            }
            carryOut(present, now);
            if (present.isInTrial() && !isTicking) {
                tick();
            }
        }
        reaction.send().forEach((link, frame) -> below.send(link, frame, answer -> answered(link, answer)));
        return reaction.answer();
    }

    private synchronized void answered(long link, FeedFrame.Tried tried) {
        if (participant != null) {
            participant.answered(loop.nowMillis(), link, tried);
        }
    }

    synchronized TrialTally tally(long trial) {
        return participant == null ? TrialTally.NOBODY : participant.tally(loop.nowMillis(), trial);
    }

    @Override
    public synchronized CoordinatedTrial.@Nullable Failure failureOf(long proposal) {
        return trialLog.failureOf(proposal);
    }

    @Override
    public synchronized boolean wasTried(Revision revision) {
        return trialLog.wasTried(revision);
    }

    private synchronized void tick() {
        TrialParticipant present = participant;
        if (present == null) {
            return;
        }
        long now = loop.nowMillis();
        present.timePassed(now);
        carryOut(present, now);
        if (present.isInTrial()) {
            sampleHealth(present, now);
        }
        isTicking = present.isInTrial() || tries != null;
        if (isTicking) {
            loop.schedule(TICK_MILLIS, this::tick);
        }
    }

    private void carryOut(TrialParticipant present, long now) {
        trialLog.update(present.trials());
        FeedFrame.Try next = present.tries();
        boolean isSame = next == null ? tries == null : tries != null && tries.trial() == next.trial();
        if (!isSame && (next != null || now >= keptUntilMillis)) {
            tries = next;
            if (application != null) {
                application.tries(next);
            }
        }
    }

    private void sampleHealth(TrialParticipant present, long now) {
        if (application != null && !isSampling) {
            isSampling = true;
            application.sampleHealth(now, present.phase())
                    .whenComplete((sample, failure) -> sampled(present, failure == null ? sample
                            : new HealthSample(now, "can't look at itself: " + failure.getClass().getName(), "", false)));
        }
    }

    private synchronized void sampled(TrialParticipant present, HealthSample sample) {
        isSampling = false;
        present.onSample(loop.nowMillis(), sample);
    }
}
