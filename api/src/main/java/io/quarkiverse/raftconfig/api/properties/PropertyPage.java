package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.Page;

/** The response of {@code GET /properties}. */
public record PropertyPage(
        long revision,
        List<PropertyView> properties,
        @Nullable String next) implements Page<PropertyView> {

    @Override
    public List<PropertyView> entries() {
        return properties;
    }
}
