package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import io.quarkiverse.raftconfig.api.json.IfAny;

/** The running instances of one build. */
public record BuildView(
        String id,
        String fingerprint,
        List<String> profiles,
        long instances,
        long lowestRevision,
        RestartPending restartPending,
        List<Failure> failed,
        @IfAny List<String> warnings,
        @IfAny List<String> unread,
        @IfAny List<Overridden> overridden,
        @IfAny List<FixedValues> startupValues) {

    public record RestartPending(long instances, List<String> nodes, List<String> names) {
    }

    public record Failure(String place, String reason, long instances, @IfAny List<String> names) {
    }

    public record Overridden(String name, @IfAny List<String> nodes) {
    }

    public record FixedValues(String node, String values) {
    }
}
