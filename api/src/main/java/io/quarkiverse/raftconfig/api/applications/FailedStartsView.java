package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.IfAny;

/** The failed starts of one application, the newest first, and their possible causes. */
public record FailedStartsView(
        String application,
        List<String> profiles,
        List<Start> starts,
        boolean changedSinceFailure,
        @IfAny List<String> missing,
        @IfAny List<Invalid> invalid,
        List<String> runningBuilds,
        @Nullable GoodStart lastGood) {

    public record Start(String node, String build, long revision, String at, String outcome) {
    }

    public record Invalid(String name, boolean secret) {
    }

    public record GoodStart(
            long revision,
            String build,
            List<Change> changes,
            boolean complete,
            List<String> rollbackPrefixes) {
    }

    public record Change(
            String name,
            long revision,
            String by,
            String at,
            @IfAny String evidence,
            @IfAny boolean useUnknown) {
    }
}
