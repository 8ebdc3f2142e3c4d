package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.IfAny;

/** One step of a restart. */
public record RestartView(
        String application,
        long revision,
        String state,
        String detail,
        List<String> names,
        List<Instance> instances,
        List<String> away,
        List<Returned> returned,
        @IfAny boolean waiting,
        @Nullable String brokenInstance,
        @IfAny boolean firstStartFailed,
        @IfAny List<String> untriedNames,
        @Nullable String next,
        @Nullable FailedStartsView failedStart) {

    public record Instance(
            String node,
            String build,
            boolean member,
            boolean ready,
            boolean needsRestart,
            String status,
            @IfAny boolean readinessOnly) {
    }

    public record Returned(String node, long afterMillis) {
    }
}
