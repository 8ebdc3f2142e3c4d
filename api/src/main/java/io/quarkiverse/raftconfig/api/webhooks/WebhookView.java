package io.quarkiverse.raftconfig.api.webhooks;

import org.jspecify.annotations.Nullable;

/**
 * A webhook.
 *
 * @param signingKey only in the response that adds it
 */
public record WebhookView(
        String id,
        @Nullable String application,
        String origin,
        String format,
        long revision,
        String by,
        String at,
        @Nullable String comment,
        @Nullable Long waitingEvents,
        String state,
        @Nullable DeliveryView lastResult,
        @Nullable String signingKey) {

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "WebhookView";
    }
}
