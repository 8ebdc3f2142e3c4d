package io.quarkiverse.raftconfig.api.webhooks;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;

/** The body of {@code POST /webhooks}. */
public record WebhookRequest(String url, @EvenNull @Nullable String format, @EvenNull @Nullable String comment) {

    /** Leaves out what must not get into a log. */
    @Override
    public String toString() {
        return "WebhookRequest";
    }
}
