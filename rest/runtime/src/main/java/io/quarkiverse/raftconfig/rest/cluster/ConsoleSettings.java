package io.quarkiverse.raftconfig.rest.cluster;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What the console shows besides the stored properties.
 *
 * @param application its name
 * @param profiles that are active, after the setting {@code application}; the first one wins
 * @param color of this environment, as in CSS
 * @param otherValues whether values of other config sources are shown
 * @param startupValues the setting {@code startup.values}; null if it is {@code all}
 * @param storeName the setting {@code store-name}
 * @param allowsWebhooks whether {@code webhooks.hosts} has a host
 */
public record ConsoleSettings(String application, List<String> profiles, @Nullable String color, boolean otherValues,
        @Nullable String startupValues, @Nullable String storeName, boolean allowsWebhooks) {
}
