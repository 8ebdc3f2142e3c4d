package io.quarkiverse.raftconfig.cli.report;

import java.util.List;

import io.quarkiverse.raftconfig.api.applications.BuildView;

/**
 * The instances of a build that were started with fixed values.
 *
 * @param build one of those in the response of {@code GET /applications}
 */
public record StartupValues(BuildView build) {
    /** Also the source in the {@code shadowedBy} of such an instance. */
    public static final String SETTING = "quarkus.raft-config.startup.values";

    /** One sentence for each instance, without a full stop. */
    public List<String> describe() {
        return instances().stream()
                .map(it -> it.node() + " was started with " + SETTING + "=" + it.values()
                        + ", so it gets no changes")
                .toList();
    }

    /** Whether it is known that they have no stored values at all. */
    public boolean areNone() {
        return !instances().isEmpty() && instances().stream().allMatch(it -> it.values().equals("none"));
    }

    private List<BuildView.FixedValues> instances() {
        return build.startupValues();
    }
}
