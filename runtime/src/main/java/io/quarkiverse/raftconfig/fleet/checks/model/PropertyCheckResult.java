package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link CheckResult} about one property: how the application uses it.
 *
 * @param needsRestart whether a trial would show nothing
 * @param whyUnknown null unless the name is protected there, or missing in a mapping. Only an application with a name sets it
 * @param whyUnused the message for {@code unused=reject}; null if the application may use the name
 * @param isEffective whether it uses the stored value now; false in the result for a write
 * @param rejectedBy the places that can't use the stored value; empty in the result for a write
 * @param replaced the deployed value that the new value replaces; null if there is none, or if both are equal
 */
public record PropertyCheckResult(PropertyUsage usage, boolean needsRestart, @Nullable String whyUnknown,
        @Nullable String whyUnused,
        boolean isEffective, List<FailedReader> rejectedBy, @Nullable ReplacedValue replaced) {
    public PropertyCheckResult {
        rejectedBy = List.copyOf(rejectedBy);
    }

    /** Without a replaced value. */
    public PropertyCheckResult(PropertyUsage usage, boolean needsRestart, @Nullable String whyUnknown,
            @Nullable String whyUnused, boolean isEffective, List<FailedReader> rejectedBy) {
        this(usage, needsRestart, whyUnknown, whyUnused, isEffective, rejectedBy, null);
    }

    public PropertyCheckResult replacing(@Nullable ReplacedValue value) {
        return new PropertyCheckResult(usage, needsRestart, whyUnknown, whyUnused, isEffective, rejectedBy, value);
    }

    public PropertyCheckResult with(PropertyUsage other) {
        return new PropertyCheckResult(other, needsRestart, whyUnknown, whyUnused, isEffective, rejectedBy, replaced);
    }

    /** Without the classes, sources, deployed values and other names of the application. */
    PropertyCheckResult withoutDetails() {
        PropertyUsage.Shadow shadow = usage.shadowedBy();
        PropertyUsage bare = new PropertyUsage(usage.effect(), List.of(), List.of(), null,
                shadow == null ? null : new PropertyUsage.Shadow(shadow.name(), "hidden", shadow.ordinal()));
        return new PropertyCheckResult(bare, needsRestart, whyUnknown == null ? null : "is unknown there",
                whyUnused == null ? null : "is not used there", isEffective, List.of());
    }
}
