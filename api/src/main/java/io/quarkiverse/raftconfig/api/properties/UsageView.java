package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/** Whether and when an application uses a property. */
public record UsageView(
        String effect,
        @IfAny boolean inactiveProfile,
        @IfAny List<String> ignoredBy,
        @Nullable String didYouMean,
        @IfAny List<String> keptBy,
        @Nullable Remaining remaining,
        @Nullable Shadow shadowedBy) {

    public UsageView withEffect(String other) {
        return new UsageView(other, inactiveProfile, ignoredBy, didYouMean, keptBy, remaining, shadowedBy);
    }

    public UsageView suggesting(@Nullable String name) {
        return new UsageView(effect, inactiveProfile, ignoredBy, name, keptBy, remaining, shadowedBy);
    }

    public UsageView withShadow(@Nullable Shadow shadow) {
        return new UsageView(effect, inactiveProfile, ignoredBy, didYouMean, keptBy, remaining, shadow);
    }

    /** The deployed elements of a list that the application keeps. */
    public record Remaining(String advice, List<String> elements) {
    }

    /**
     * What the application uses instead.
     *
     * @param content only in the effective properties of a member, as is {@code storedAs}
     */
    public record Shadow(
            @EvenNull @Nullable String source,
            long ordinal,
            String name,
            @Nullable String storedAs,
            @Inline @Nullable ValueView content) {
    }
}
