package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The starts of one application, with the same profiles, that have failed since its last good start.
 *
 * @param lastGood null if no good start is known
 * @param failures at least one; the latest first
 */
public record FailedStarts(@Nullable InstanceStart lastGood, List<InstanceStart> failures) {

    public InstanceStart latest() {
        return failures.get(0);
    }
}
