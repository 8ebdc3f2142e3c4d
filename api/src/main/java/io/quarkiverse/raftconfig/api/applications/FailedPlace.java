package io.quarkiverse.raftconfig.api.applications;

/** A bean or another place that can't use a value. */
public record FailedPlace(String place, String reason) {
}
