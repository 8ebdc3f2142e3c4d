package io.quarkiverse.raftconfig.properties.name;

import org.jspecify.annotations.Nullable;

/**
 * Whether the store belongs to the application on this node, which then has one namespace (docs/design/config-source.md).
 *
 * @param isEmbedded false on a follower, and in a store that only serves other applications
 * @param application the name under which it has own properties; null if it has none, or if the store is not embedded
 */
public record Embedding(boolean isEmbedded, @Nullable String application) {
    public static final Embedding NONE = new Embedding(false, null);

    /**
     * The own property that the application would read in place of {@code name}; null if there can be none.
     *
     * @param name or a prefix
     */
    public @Nullable String own(String name) {
        return application == null || name.startsWith("%") ? null : ParsedName.withProfile(application, name);
    }

    /** Whether {@code name} has no profile that could stand for an application. */
    public static boolean hasNoOwner(String name) {
        String profile = ParsedName.of(name).profile();
        return profile == null || PropertyName.isStandardProfile(profile);
    }
}
