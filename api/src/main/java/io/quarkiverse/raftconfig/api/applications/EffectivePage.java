package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.json.Named;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.UsageView;

/** The response of {@code GET /nodes/{id}/effective}. */
public record EffectivePage(
        String nodeId,
        long revision,
        long ordinal,
        List<Stored> properties,
        List<NotStored> notStored,
        long followers,
        List<Outdated> restartPending,
        @Nullable String next) {

    /**
     * A stored property.
     *
     * @param usage without its {@code shadowedBy}
     */
    public record Stored(
            @Inline PropertyView property,
            @Inline UsageView usage,
            boolean effective,
            @Named("protected") boolean isProtected,
            @IfAny List<FailedPlace> rejectedBy,
            @IfAny boolean tried,
            @EvenNull UsageView.@Nullable Shadow shadowedBy,
            @Nullable OriginView deployed) {
    }

    public record NotStored(String name, @Inline @Nullable OriginView origin, @IfAny List<FailedPlace> rejectedBy) {
    }

    public record Outdated(String name, long followers, List<String> places) {
    }
}
