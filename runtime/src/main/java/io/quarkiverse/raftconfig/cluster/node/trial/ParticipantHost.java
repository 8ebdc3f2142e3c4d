package io.quarkiverse.raftconfig.cluster.node.trial;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.ask.Application;
import io.quarkiverse.raftconfig.cluster.follow.Frame;
import io.quarkiverse.raftconfig.cluster.follow.Frame.Step;
import io.quarkiverse.raftconfig.cluster.follow.Tally;
import io.quarkiverse.raftconfig.cluster.ports.Loop;
import io.quarkiverse.raftconfig.cluster.trial.HealthSample;
import io.quarkiverse.raftconfig.cluster.trial.LocalInstance;
import io.quarkiverse.raftconfig.cluster.trial.Participant;

/**
 * Carries out what {@link Participant} decides: lets the local application try values and check its health. Thread-safe.
 */
public final class ParticipantHost {
    private static final long TICK_MILLIS = 1_000;
    /** The stored value may arrive later than the end of its trial. */
    private static final long WRITTEN_MILLIS = 5_000;

    private final String node;
    private final long number;
    private final Loop loop;
    private final TrialNotes notes;
    private @Nullable Application application;
    private @Nullable Participant participant;
    private Frame.@Nullable Try tries;
    private long keptUntilMillis;
    private boolean isTicking;
    private boolean isSampling;

    /**
     * @param node its name
     * @param number random
     */
    public ParticipantHost(String node, long number, Loop loop) {
        this.node = node;
        this.number = number;
        this.loop = loop;
        this.notes = new TrialNotes(node);
    }

    public synchronized void runs(Application application) {
        this.application = application;
        participant = new Participant(new LocalInstance(node, application.build(), number), application::declares,
                loop.limits());
    }

    /** Handles a frame from the parent node, and passes it on. Returns the answer. */
    public Frame.Tried onTry(Frame.Try request, Participant.Below below) {
        Participant.Reaction reaction;
        synchronized (this) {
            Participant present = participant;
            if (present == null) {
                return new Frame.Tried(request.trial(), request.step(), Tally.SKIPPED);
            }
            long now = loop.nowMillis();
            reaction = present.onTry(now, request, below.links());
            keptUntilMillis = request.step() == Step.OVER && request.revision() > 0 ? now + WRITTEN_MILLIS : 0;
            if (request.step() == Step.OVER) {
                notes.ended(request);
            }
            carryOut(present, now);
            if (present.isInTrial() && !isTicking) {
                tick();
            }
        }
        reaction.send().forEach((link, frame) -> below.send(link, frame, answer -> answered(link, answer)));
        return reaction.answer();
    }

    private synchronized void answered(long link, Frame.Tried tried) {
        if (participant != null) {
            participant.answered(loop.nowMillis(), link, tried);
        }
    }

    synchronized Tally tally(long trial) {
        return participant == null ? Tally.NOBODY : participant.tally(loop.nowMillis(), trial);
    }

    public synchronized ConductedTrial.@Nullable Failure failureOf(long proposal) {
        return notes.failureOf(proposal);
    }

    public synchronized boolean wasTried(Revision revision) {
        return notes.wasTried(revision);
    }

    private synchronized void tick() {
        Participant present = participant;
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

    private void carryOut(Participant present, long now) {
        notes.update(present.trial(), present.about(), present.phase());
        Frame.Try next = present.tries();
        boolean isSame = next == null ? tries == null : tries != null && tries.trial() == next.trial();
        if (!isSame && (next != null || now >= keptUntilMillis)) {
            tries = next;
            if (application != null) {
                application.tries(next);
            }
        }
    }

    private void sampleHealth(Participant present, long now) {
        if (application != null && !isSampling) {
            isSampling = true;
            application.sampleHealth(now, present.phase())
                    .whenComplete((sample, failure) -> sampled(present, failure == null ? sample
                            : new HealthSample(now, "can't look at itself: " + failure.getClass().getName(), "", false)));
        }
    }

    private synchronized void sampled(Participant present, HealthSample sample) {
        isSampling = false;
        present.onSample(loop.nowMillis(), sample);
    }
}
