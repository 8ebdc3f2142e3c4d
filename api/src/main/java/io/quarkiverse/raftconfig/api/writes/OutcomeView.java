package io.quarkiverse.raftconfig.api.writes;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.ReasonView;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.properties.PlanView;

/** The part of a {@link WriteView} that all kinds of writes have. */
public record OutcomeView(
        @Inline Checks checks,
        @Nullable TrialView trial,
        @IfAny boolean dryRun,
        @Inline Adoption adoption) {

    /** What the checks before the write have found. */
    public record Checks(
            @IfAny List<String> unchecked,
            @IfAny List<String> partlyChecked,
            @IfAny List<Warning> startProblems,
            @IfAny List<Warning> notRehearsed,
            @IfAny List<PlanView> cancelled) {

        public static final Checks NONE = new Checks(List.of(), List.of(), List.of(), List.of(), List.of());
    }

    public record Warning(String name, String message, @Inline ReasonView reason) {
    }

    /** Who uses the write. */
    public record Adoption(
            @Nullable List<String> appliedOn,
            @Nullable List<String> notYetOn,
            @Nullable Followers followers,
            @IfAny List<Rejection> rejectedBy) {

        public static final Adoption UNKNOWN = new Adoption(null, null, null, List.of());
    }

    public record Followers(long count, long behind, long lost) {
    }

    /**
     * A place that fails with the new values.
     *
     * @param application of a follower
     */
    public record Rejection(String node, @Nullable String application, String place, String reason, List<String> names) {
    }
}
