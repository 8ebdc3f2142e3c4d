package io.quarkiverse.raftconfig.fleet.trials.host;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.Step;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator.Verdict;
import io.quarkiverse.raftconfig.fleet.trials.TrialParticipant;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.raft.Bytes;

/** A running trial that this member coordinates. It carries out what {@link TrialCoordinator} decides. Thread-safe. */
public final class CoordinatedTrial {
    private final NodeEventLoop loop;
    private final TrialParticipantHost participant;
    private final TrialParticipant.Below below;
    private final long trial;
    private final TrialCoordinator coordinator;
    private final Values values;
    private final Supplier<? extends Collection<ApplicationBuild>> builds;
    private final CompletableFuture<Verdict> verdict = new CompletableFuture<>();
    private long readersDueAtMillis;
    private boolean isOver;

    /**
     * What to try.
     *
     * @param about has the names of the properties, and says how long the trial takes
     * @param revision of the state to which the changes apply
     * @param changes an encoded {@code Transaction}, with secrets as they are stored
     * @param leftOut the applications that are not asked
     * @param acceptsUnjudged whether the values can be written though the applications have done nothing with them
     * @param isOvertaken whether somebody has written one of the properties since
     * @param progress gets the tally of the nodes with each beat; on the loop
     */
    public record Values(FeedFrame.About about, long revision, Bytes changes, List<String> leftOut, boolean acceptsUnjudged,
            BooleanSupplier isOvertaken, Consumer<Progress> progress) {
    }

    /** Why nothing was written. */
    public record Failure(Instant at, String reason) {
    }

    /**
     * How far the trial is, and what the instances say.
     *
     * @param leftMillis as {@link TrialCoordinator#leftMillis}
     */
    public record Progress(Step step, TrialTally tally, long leftMillis) {
    }

    /** @param builds all that read the properties, as far as this member knows */
    public CoordinatedTrial(NodeEventLoop loop, TrialParticipantHost participant, TrialParticipant.Below below, long trial,
            Supplier<? extends Collection<ApplicationBuild>> builds, Values values) {
        this.loop = loop;
        this.participant = participant;
        this.below = below;
        this.trial = trial;
        this.coordinator = new TrialCoordinator(loop.nowMillis(), trial, values.revision(), values.changes(),
                leftOut(values, builds.get()),
                values.about(), values.acceptsUnjudged(), loop.limits());
        this.builds = builds;
        this.values = values;
        this.readersDueAtMillis = loop.nowMillis() + loop.limits().trialSilenceMillis();
        loop.execute(this::beat);
    }

    /** Also the applications that can't read the names: their problems must not stop the trial of another application. */
    private static List<String> leftOut(Values values, Collection<ApplicationBuild> builds) {
        Set<String> readers = readers(values, builds).filter(build -> !build.isUnknown()).map(ApplicationBuild::application)
                .collect(Collectors.toSet());
        Stream<String> others = builds.stream().filter(build -> !build.isUnknown()).map(ApplicationBuild::application)
                .filter(application -> !readers.contains(application));
        // Without any reader, the instances have to answer that nobody declares the names.
        return readers.isEmpty() ? values.leftOut() : Stream.concat(values.leftOut().stream(), others).distinct().toList();
    }

    private static Stream<ApplicationBuild> readers(Values values, Collection<ApplicationBuild> builds) {
        return builds.stream().filter(build -> build.mayReadOneOf(values.about().names()));
    }

    /** Whether the values can be written. Then {@link #end} must be called after the write. Never fails. */
    public CompletionStage<Verdict> verdict() {
        return verdict;
    }

    /** The applications of which no instance could try the values. */
    public synchronized List<String> untried() {
        return readers(values, builds.get()).filter(it -> !coordinator.builds().contains(it))
                .map(it -> PropertyName.printable(it.application())).distinct().toList();
    }

    /**
     * Ends the trial. Later calls have no effect.
     *
     * @param written the revision that has the values; 0 if they were not written
     */
    public void end(long written) {
        Verdict notWritten = new Verdict(TrialCoordinator.Reason.NOT_WRITTEN, List.of());
        end(written, written > 0 ? verdict.getNow(notWritten) : notWritten);
    }

    private synchronized void end(long written, Verdict end) {
        if (!isOver) {
            isOver = true;
            participant.onTry(coordinator.over(written, end), below);
        }
    }

    /** The caller no longer wants the write. Without effect if all have agreed. */
    public void takeBack() {
        cancel(TrialCoordinator.Reason.TAKEN_BACK);
    }

    /** As {@link #takeBack}, because this member stops. */
    public void memberStops() {
        cancel(TrialCoordinator.Reason.STOPPING);
    }

    private synchronized void cancel(TrialCoordinator.Reason reason) {
        if (!verdict.isDone()) {
            Verdict cancelled = new Verdict(reason, List.of());
            end(0, cancelled);
            verdict.complete(cancelled);
        }
    }

    /** Whether a build that reads the values has not answered the call, and may only be moving to another member. */
    private boolean awaitsReader(TrialTally tally) {
        if (coordinator.step() != Step.CALL) {
            return false;
        }
        boolean isMissing = readers(values, builds.get())
                .anyMatch(build -> !build.isUnknown() && !values.leftOut().contains(build.application())
                        && !tally.uses().containsKey(build) && !tally.readyBuilds().contains(build));
        if (!isMissing) {
            readersDueAtMillis = loop.nowMillis() + loop.limits().trialSilenceMillis();
        }
        return isMissing && loop.nowMillis() < readersDueAtMillis;
    }

    private synchronized void beat() {
        if (isOver) {
            return;
        }
        TrialTally tally = participant.tally(trial);
        Step before = coordinator.step();
        if (values.isOvertaken().getAsBoolean()) {
            coordinator.overtaken();
        }
        FeedFrame.Try next = coordinator.next(loop.nowMillis(),
                awaitsReader(tally) ? tally.and(TrialTally.open(1)) : tally);
        Verdict now = coordinator.verdict();
        if (!verdict.isDone()) {
            values.progress().accept(new Progress(before, tally, coordinator.leftMillis(loop.nowMillis())));
        }
        if (now == null || now.isAgreed()) {
            participant.onTry(next, below);
            loop.schedule(TrialCoordinator.BEAT_MILLIS, this::beat);
        } else {
            end(0, now);
        }
        if (now != null) {
            verdict.complete(now);
        }
    }
}
