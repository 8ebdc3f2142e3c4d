package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * The stored values that a starting instance would use and finds invalid. It reports a failed start for them, and
 * {@link StartReadiness} keeps it from becoming ready. A probe gets the result of the last check, because the application's
 * converters and validators may block. Thread-safe.
 */
final class InvalidStartValues {
    /** How long the start waits for the application's converters and validators. */
    static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final Result UNCHECKED = new Result(-1, List.of(), "the application has not checked the stored values yet");

    private final Node node;
    private final Supplier<StateWithTrial> state;
    private final Function<HypotheticalState, List<String>> finder;
    private final StartReporter reporter;
    private final boolean mayGoOn;
    private volatile Result last = UNCHECKED;
    private volatile boolean hasFound;
    /** What the last report was about. */
    private @Nullable InvalidNames reported;

    /** @param reason for not being ready; null if all values are valid */
    private record Result(long revision, List<String> names, @Nullable String reason) {
    }

    /**
     * @param state that the application sees
     * @param finder returns the stored names with invalid values
     * @param mayGoOn false if nothing but a failed start keeps requests away. Then only the check at the start counts, because
     *        the instance serves afterwards
     */
    InvalidStartValues(Node node, Supplier<StateWithTrial> state, Function<HypotheticalState, List<String>> finder,
            StartReporter reporter, boolean mayGoOn) {
        this.node = node;
        this.state = state;
        this.finder = finder;
        this.reporter = reporter;
        this.mayGoOn = mayGoOn;
    }

    /**
     * Waits for the first check. After {@code limit} the start goes on, and the instance is unready until a check has ended.
     *
     * @param first the values that the application has read first
     * @throws ConfigurationException if the application has or has had an invalid value, and may not go on
     */
    void checkAtStart(StateWithTrial first, Duration limit) {
        // What the thread of the start reads from a live bean would count as kept, and a validator may call one.
        Result result = CompletableFuture.supplyAsync(() -> {
            Result ofFirst = resultOf(first.committed());
            if (ofFirst.reason != null) {
                hasFound = true;
            }
            checkPresentValues();
            return last.reason != null ? last : ofFirst;
        }, node.workers()).completeOnTimeout(UNCHECKED, limit.toMillis(), TimeUnit.MILLISECONDS).join();
        if (result.equals(UNCHECKED)) {
            RaftConfigLog.LOG.startsUnchecked(node.status().nodeName(), limit.toSeconds());
            if (mayGoOn) {
                hasFound = true;
                reporter.failsFor(first.revision(), List.of());
            }
        } else if (result.reason != null && !mayGoOn) {
            throw new ConfigurationException("The start failed, because " + result.reason + ".");
        }
    }

    /** Called after a change. May block. */
    void check() {
        if (mayGoOn) {
            checkPresentValues();
        }
    }

    private synchronized void checkPresentValues() {
        DecryptedState now = state.get().committed();
        Result result = resultOf(now);
        if (result.reason != null) {
            hasFound = true;
            if (reported == null || !reported.cover(result.names, now)) {
                reported = new InvalidNames(result.revision, result.names);
                RaftConfigLog.LOG.startsWithInvalidValues(node.status().nodeName(), result.reason);
                reporter.failsFor(result.revision, result.names);
            }
        }
        last = result;
    }

    private Result resultOf(DecryptedState stored) {
        try {
            List<String> names = finder.apply(stored.after(List.of()));
            return new Result(stored.revision(), names, names.isEmpty() ? null
                    : "these stored values are invalid for this application: " + PropertyName.shortened(names, name -> name)
                            + ". Write valid ones, or roll them back");
        } catch (RuntimeException | LinkageError e) {
            // Its message may contain a value.
            return new Result(stored.revision(), List.of(), "the check of the stored values has failed with "
                    + e.getClass().getName() + ". Roll back the latest changes, and report this as a bug");
        }
    }

    /** Whether any check has found a reason. The application may still have that value, even if it was corrected. */
    boolean hasFound() {
        return mayGoOn && hasFound;
    }

    /** Whether {@link #describe} is about the values that the application sees now. */
    boolean isCurrent() {
        long checked = last.revision;
        return !mayGoOn || state.get().revision() == checked || node.state().isUnchangedSince(checked);
    }

    /** Names them, and the way out; null if there are none. */
    @Nullable
    String describe() {
        return mayGoOn ? last.reason : null;
    }

    /** The application uses the values that are stored now. */
    synchronized void areInUse() {
        if (last.reason == null) {
            reported = null;
            reporter.hasRecovered();
        }
    }
}
