package io.quarkiverse.raftconfig.api;

/** A token or a webhook that no longer exists. */
public record RemovedView(String id, long revision) {
}
