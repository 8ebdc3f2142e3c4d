package io.quarkiverse.raftconfig.writes.model;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.TrialObjection;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.trials.TrialCoordinator;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.raft.Bytes;

/** Lets instances try the values of one write before it is made. Thread-safe. */
public final class TrialBeforeWrite {

    /** Each step may wait for late answers. */
    private static final Duration LATE_MAX = Duration.ofSeconds(30);

    private final Duration duration;
    private final List<String> leftOut;
    private final boolean acceptsUnjudged;
    private final List<ObjectionKind> accepted;
    private final Consumer<CoordinatedTrial.Progress> progress;
    private @Nullable CoordinatedTrial coordinated;
    private @Nullable Consumer<CoordinatedTrial> cancellation;
    private volatile boolean hasFailed;

    /**
     * @param leftOut the applications that don't take part
     * @param acceptsUnjudged whether to write the values though the applications have done nothing with them
     * @param accepted in what the instances may be worse than before
     * @param progress gets what the instances say, about twice a second; must not block
     */
    public TrialBeforeWrite(Duration duration, Collection<String> leftOut, boolean acceptsUnjudged,
            List<ObjectionKind> accepted, Consumer<CoordinatedTrial.Progress> progress) {
        this.duration = duration;
        this.leftOut = List.copyOf(leftOut);
        this.acceptsUnjudged = acceptsUnjudged;
        this.accepted = List.copyOf(accepted);
        this.progress = progress;
    }

    /** Null if {@code options} have none. */
    public static @Nullable TrialBeforeWrite of(WriteOptions options, List<TrialObjection> accepted) {
        Duration duration = options.trial();
        return duration == null ? null
                : new TrialBeforeWrite(duration, options.leftOut(), options.acceptsUnjudged(),
                        accepted.stream().map(it -> ObjectionKind.valueOf(it.name())).distinct().sorted().toList(),
                        progress -> {
                        });
    }

    /** After this time, the trial of a write with {@code options} has certainly ended. */
    public static Duration longest(WriteOptions options) {
        Duration duration = options.trial();
        return duration == null ? Duration.ZERO : withTimeBefore(duration).plus(LATE_MAX);
    }

    /** Whether instances have tried the values, and nothing was written because of that. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** With the time in which the instances are observed before. */
    public Duration wholeDuration() {
        return withTimeBefore(duration);
    }

    private static Duration withTimeBefore(Duration duration) {
        return duration.plusMillis(TrialCoordinator.observedBeforeMillis(duration.toMillis()));
    }

    public Duration duration() {
        return duration;
    }

    public boolean leavesOut() {
        return !leftOut.isEmpty();
    }

    public boolean acceptsUnjudged() {
        return acceptsUnjudged;
    }

    public List<ObjectionKind> accepted() {
        return accepted;
    }

    /** Ends the trial, unless the values are already being written. */
    public void takeBack() {
        cancel(CoordinatedTrial::takeBack);
    }

    /** As {@link #takeBack}, but the caller can repeat the write through another member. */
    public void memberStops() {
        cancel(CoordinatedTrial::memberStops);
    }

    private synchronized void cancel(Consumer<CoordinatedTrial> how) {
        cancellation = how;
        if (coordinated != null) {
            how.accept(coordinated);
        }
    }

    /** Begins the trial. It ends at once if it has been taken back already. */
    public synchronized CoordinatedTrial begin(MemberFleet fleet, FeedFrame.About about, long revision, Bytes values,
            BooleanSupplier isOvertaken) {
        CoordinatedTrial trial = fleet.startTrial(new CoordinatedTrial.Values(about.accepting(accepted), revision, values,
                leftOut, acceptsUnjudged, isOvertaken, progress));
        coordinated = trial;
        if (cancellation != null) {
            cancellation.accept(trial);
        }
        return trial;
    }

    public void fail() {
        hasFailed = true;
    }
}
