package io.quarkiverse.raftconfig.rest.webhooks;

import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rest.http.Json;

/** What the body of a request to a webhook looks like. Requests of both formats are signed. */
enum WebhookFormat {

    /** The event as JSON, for programs. */
    STANDARD(Duration.ZERO),

    /** A message for Slack and compatible chats. Slack accepts about one a second. */
    SLACK(Duration.ofSeconds(1));

    /** The time between two events. */
    final Duration pause;

    WebhookFormat(Duration pause) {
        this.pause = pause;
    }

    /** Null if no format has this name. */
    static @Nullable WebhookFormat named(String name) {
        return Stream.of(values()).filter(it -> it.toString().equals(name)).findFirst().orElse(null);
    }

    /** Slack rejects every other format. */
    static WebhookFormat usualFor(@Nullable URI url) {
        return url != null && url.getHost().equalsIgnoreCase("hooks.slack.com") ? SLACK : STANDARD;
    }

    /** A program needs each event by itself. */
    boolean combinesEvents() {
        return this == SLACK;
    }

    byte[] body(WebhookEvent event) {
        return this == SLACK ? Json.bytes(ChatMessage.of(event)) : Json.bytes(event.view());
    }

    /** As it is stored, and as the HTTP API has it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
