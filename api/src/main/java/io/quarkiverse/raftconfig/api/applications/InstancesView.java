package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import io.quarkiverse.raftconfig.api.json.IfAny;

/** The response of {@code GET /applications/{application}/instances}. */
public record InstancesView(String application, List<Instance> instances, List<String> missingMembers) {

    public record Instance(
            String node,
            String build,
            boolean member,
            @IfAny String version,
            String health,
            @IfAny String reason,
            @IfAny List<String> downChecks) {
    }
}
