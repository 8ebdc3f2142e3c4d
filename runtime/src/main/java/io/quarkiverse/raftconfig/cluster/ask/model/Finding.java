package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What one application says about one name.
 *
 * @param needsRestart whether a trial would show nothing
 * @param whyUnknown null unless the name is protected there, or missing in a mapping. Only an application with a name sets it
 * @param whyUnused the message for {@code unused=reject}; null if the application may use the name
 * @param isEffective whether it uses the stored value now; false in the verdict on a write
 * @param rejectedBy the places that can't use the stored value; empty in the verdict on a write
 */
public record Finding(Usage usage, boolean needsRestart, @Nullable String whyUnknown, @Nullable String whyUnused,
        boolean isEffective, List<FailedPlace> rejectedBy) {
    public Finding {
        rejectedBy = List.copyOf(rejectedBy);
    }

    Finding with(Usage other) {
        return new Finding(other, needsRestart, whyUnknown, whyUnused, isEffective, rejectedBy);
    }

    /** Without the classes, sources and other names of the application. */
    Finding withoutDetails() {
        Usage.Shadow shadow = usage.shadowedBy();
        Usage bare = new Usage(usage.effect(), List.of(), List.of(), null,
                shadow == null ? null : new Usage.Shadow(shadow.name(), "hidden", shadow.ordinal()));
        return new Finding(bare, needsRestart, whyUnknown == null ? null : "is unknown there",
                whyUnused == null ? null : "is not used there", isEffective, List.of());
    }
}
