package io.quarkiverse.raftconfig.api.writes;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** How far a trial is. It is the data of the event {@code step}. */
public record TrialView(
        String step,
        long open,
        long fine,
        long objected,
        long lost,
        long unable,
        long observing,
        long secondsLeft,
        @Nullable Comparison comparison,
        List<Instance> instances) {

    public record Comparison(long routes, boolean tooFewRequests, long uncounted, Period before, Period during) {
    }

    public record Period(long requests, long failed, long refused, long slow, long errors, long errorSeconds) {
    }

    public record Instance(String node, String application, String state, String text) {
    }
}
