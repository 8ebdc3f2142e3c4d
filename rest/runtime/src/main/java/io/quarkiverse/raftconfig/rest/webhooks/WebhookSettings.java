package io.quarkiverse.raftconfig.rest.webhooks;

import org.jspecify.annotations.Nullable;

/**
 * The settings that concern webhooks.
 *
 * @param consoleUrl ends with a slash; null if events have no link
 * @param storeName the setting {@code store-name}
 */
public record WebhookSettings(AllowedHosts hosts, @Nullable String consoleUrl, @Nullable String storeName) {

    /** @throws IllegalArgumentException if {@code consoleUrl} is not the address of a page */
    public WebhookSettings {
        if (consoleUrl != null && !consoleUrl.matches("https?://[\\w.:\\[\\]-]+(/[\\w.~%/-]*)?")) {
            throw new IllegalArgumentException("quarkus.raft-config.webhooks.console-url must be an address without a query, "
                    + "such as https://config.example.com/raft-config/.");
        }
        consoleUrl = consoleUrl == null || consoleUrl.endsWith("/") ? consoleUrl : consoleUrl + "/";
    }
}
