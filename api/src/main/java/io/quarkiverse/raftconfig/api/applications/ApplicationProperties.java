package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.Page;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.UsageView;

/** The response of {@code GET /applications/{application}/effective}. */
public record ApplicationProperties(
        String build,
        long revision,
        List<Entry> properties,
        @Nullable String next) implements Page<ApplicationProperties.Entry> {

    @Override
    public List<Entry> entries() {
        return properties;
    }

    public record Entry(
            @Inline PropertyView property,
            @Inline UsageView usage,
            boolean effective,
            @IfAny List<FailedPlace> rejectedBy) {
    }
}
