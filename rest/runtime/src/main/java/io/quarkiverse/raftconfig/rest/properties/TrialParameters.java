package io.quarkiverse.raftconfig.rest.properties;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.api.DurationForm;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.rest.http.ApiCall;

/**
 * The parameters that say who takes part in a trial, and when it passes. The trial of a proposal gets them from its approval.
 *
 * @param leaveOut the applications that don't take part, with commas; null for none
 * @param acceptsUnjudged as {@link WriteOptions#acceptsUnjudged}
 */
record TrialParameters(@Nullable String leaveOut, boolean acceptsUnjudged, List<ObjectionKind> accepted) {
    static TrialParameters of(ApiCall call) {
        return new TrialParameters(call.get("leaveOut"), call.oneOf("unjudged", "accept") != null,
                Stream.of(ObjectionKind.values()).filter(it -> call.oneOf(it.word(), "accept") != null).toList());
    }

    /** The duration in the parameter {@code trial}, such as {@code 20s} or {@code 15m}; null if a trial can't take it. */
    static @Nullable Duration duration(String text) {
        Duration duration = DurationForm.TRIAL.parse(text);
        return duration == null || duration.compareTo(WriteOptions.TRIAL_MIN) < 0
                || duration.compareTo(WriteOptions.TRIAL_MAX) > 0 ? null : duration;
    }

    /** The names of those that the request has. */
    List<String> given() {
        List<String> given = new ArrayList<>();
        if (leaveOut != null) {
            given.add("leaveOut");
        }
        if (acceptsUnjudged) {
            given.add("unjudged");
        }
        accepted.forEach(it -> given.add(it.word()));
        return given;
    }

    List<String> leftOut() {
        return leaveOut == null ? List.of() : List.of(leaveOut.split(","));
    }
}
