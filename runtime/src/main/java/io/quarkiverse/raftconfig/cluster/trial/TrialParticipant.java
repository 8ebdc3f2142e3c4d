package io.quarkiverse.raftconfig.cluster.trial;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame.Step;
import io.quarkiverse.raftconfig.cluster.follow.TrialTally;
import io.quarkiverse.raftconfig.cluster.follow.TrialTally.InstanceResult;
import io.quarkiverse.raftconfig.cluster.follow.TrialTally.Vote;
import io.quarkiverse.raftconfig.cluster.trial.TrialHealthProbe.Phase;

/** The state machine with which a node takes part in trials, one at a time. Not thread-safe. */
public final class TrialParticipant {
    /** More trials than can still have frames in flight. */
    private static final int ENDED_MAX = 100;

    private final LocalInstance self;
    private final Predicate<List<String>> declares;
    private final TimeLimits limits;
    private @Nullable TrialSubtree present;
    /** A late frame must not begin them again. */
    private final Deque<Long> ended = new ArrayDeque<>();

    /** @param declares whether the application declares one of the properties with these names */
    public TrialParticipant(LocalInstance self, Predicate<List<String>> declares, TimeLimits limits) {
        this.self = self;
        this.declares = declares;
        this.limits = limits;
    }

    /** Connections to the nodes below. From any thread. */
    public interface Below {
        /** In the order in which they are asked. */
        List<Long> links();

        /** Ignored if the connection has ended. */
        void send(long link, FeedFrame.Try frame, Consumer<FeedFrame.Tried> answer);
    }

    /**
     * What to do after a frame from the parent node.
     *
     * @param answer for the node above
     * @param send by connection to a node below
     */
    public record Reaction(FeedFrame.Tried answer, SortedMap<Long, FeedFrame.Try> send) {
    }

    /**
     * Handles a frame from the parent node, or from the {@link TrialCoordinator} on this node.
     *
     * @param below the connections to all nodes below, in the order in which they are to be asked. A number is never used again
     */
    public Reaction onTry(long now, FeedFrame.Try request, List<Long> below) {
        timePassed(now);
        TrialSubtree subtree = present;
        if (request.step() == Step.OVER) {
            if (subtree != null && subtree.trial() == request.trial()) {
                present = null;
            }
            end(request.trial());
            SortedMap<Long, FeedFrame.Try> all = new TreeMap<>();
            below.forEach(link -> all.put(link, request));
            return new Reaction(new FeedFrame.Tried(request.trial(), Step.OVER, TrialTally.NOBODY), all);
        } else if (ended.contains(request.trial())) {
            return only(request, TrialTally.SKIPPED);
        } else if (subtree != null && subtree.trial() != request.trial()) {
            return only(request, busy());
        } else if (subtree == null) {
            subtree = new TrialSubtree(now, self, request, declares, limits);
            present = subtree;
        }
        SortedMap<Long, FeedFrame.Try> send = subtree.received(now, request, below);
        return new Reaction(subtree.answer(now), send);
    }

    private TrialTally busy() {
        return TrialTally.of(self.build(),
                new InstanceResult(self.node(), self.build().application(), Vote.OBJECTED, "tries other values at present"));
    }

    private static Reaction only(FeedFrame.Try request, TrialTally tally) {
        return new Reaction(new FeedFrame.Tried(request.trial(), request.step(), tally), Collections.emptySortedMap());
    }

    private void end(long trial) {
        if (!ended.contains(trial)) {
            ended.add(trial);
        }
        if (ended.size() > ENDED_MAX) {
            ended.remove();
        }
    }

    /** Handles the answer of a node below. */
    public void answered(long now, long link, FeedFrame.Tried tried) {
        TrialSubtree subtree = present;
        if (subtree != null && subtree.trial() == tried.trial()) {
            subtree.answered(now, link, tried);
        }
    }

    /** The application of this node has checked its health. */
    public void onSample(long now, HealthSample sample) {
        if (present != null) {
            present.sampled(now, sample);
        }
    }

    /** To be called twice a second during a trial: ends it if the parent node is silent. */
    public void timePassed(long now) {
        TrialSubtree subtree = present;
        if (subtree != null && subtree.isOver(now)) {
            present = null;
            end(subtree.trial());
        }
    }

    /** Whether there is a trial, so that the application has to check its health. */
    public boolean isInTrial() {
        return present != null;
    }

    /** What the application of this node does in the trial. */
    public Phase phase() {
        return present == null ? Phase.BEFORE : present.phase();
    }

    /** Has the changes that the application of this node has to use now; null for none. */
    public FeedFrame.@Nullable Try tries() {
        return present == null ? null : present.tries();
    }

    /** The number of the present trial; null if there is none. */
    public @Nullable Long trial() {
        return present == null ? null : present.trial();
    }

    /** What the present trial is about; null if there is none, or if a node of an earlier version coordinates it. */
    public FeedFrame.@Nullable About about() {
        return present == null ? null : present.about();
    }

    /** What is known now of a trial. */
    public TrialTally tally(long now, long trial) {
        TrialSubtree subtree = present;
        if (subtree == null) {
            return TrialTally.NOBODY;
        }
        return subtree.trial() == trial ? subtree.answer(now).tally() : busy();
    }
}
