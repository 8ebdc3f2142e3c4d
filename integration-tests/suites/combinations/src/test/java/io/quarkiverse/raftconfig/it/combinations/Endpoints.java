package io.quarkiverse.raftconfig.it.combinations;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.webhooks.DeliveryResult;
import io.quarkiverse.raftconfig.rest.webhooks.Webhook;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookSender;

/** The receivers of all webhooks of an installation, in virtual time. They are known by the ids of their webhooks. */
final class Endpoints implements WebhookSender {

    private static final String HANGS = "timeout";

    private final Installation installation;
    private final Map<String, DeliveryResult> answers = new HashMap<>();
    private final Map<String, Function<Event, @Nullable String>> firewalls = new HashMap<>();
    private final Map<String, Supplier<CompletionStage<DeliveryResult>>> bugs = new HashMap<>();
    private final List<Attempt> attempts = new ArrayList<>();

    /** An event as its receiver reads it. */
    record Event(String id, WebhookEvent.EventType type, Instant at, long revision, JsonNode json) {
        static Event of(WebhookEvent event) {
            return new Event(event.id(), event.type(), event.at(), event.revision(), Json.readObject(Json.bytes(event.view())));
        }

        JsonNode data() {
            return json.path("data");
        }
    }

    record Attempt(String webhook, Event event, Instant at, boolean isAccepted) {
    }

    Endpoints(Installation installation) {
        this.installation = installation;
        installation.forEachStart(node -> node.sendsWebhooksTo(this));
    }

    /**
     * Adds a webhook, and returns its id. Its endpoint accepts all events.
     *
     * @param application null for the whole store
     */
    String add(@Nullable String application, String format) {
        Exchange request = new Exchange("POST", "webhooks").body("application/json",
                "{\"url\": \"https://chat.example.com/canary\", \"format\": \"" + format + "\"}");
        return installation
                .json(installation.leader(), application == null ? request : request.query("application", application))
                .get("id").asText();
    }

    void answer(String webhook, int status, Duration retryAfter) {
        bugs.remove(webhook);
        answers.put(webhook, new DeliveryResult(String.valueOf(status), Instant.EPOCH, retryAfter));
    }

    void answer(String webhook, int status) {
        answer(webhook, status, Duration.ZERO);
    }

    void hang(String webhook) {
        answers.put(webhook, new DeliveryResult(HANGS, Instant.EPOCH, Duration.ZERO));
    }

    /** These events get {@code outcome}, and the others the usual answer. */
    void reject(String webhook, String outcome, Predicate<Event> events) {
        firewalls.put(webhook, event -> events.test(event) ? outcome : null);
    }

    /** Until the next {@link #answer}, the sender does this instead of its work. */
    void breakSender(String webhook, Supplier<CompletionStage<DeliveryResult>> bug) {
        bugs.put(webhook, bug);
    }

    @Override
    public CompletionStage<DeliveryResult> send(Webhook webhook, WebhookEvent sent, Duration timeout) {
        Event event = Event.of(sent);
        if (bugs.containsKey(webhook.id())) {
            return bugs.get(webhook.id()).get();
        }
        String rejection = firewalls.getOrDefault(webhook.id(), any -> null).apply(event);
        DeliveryResult answer = rejection != null ? new DeliveryResult(rejection, Instant.EPOCH, Duration.ZERO)
                : answers.getOrDefault(webhook.id(), new DeliveryResult("204", Instant.EPOCH, Duration.ZERO));
        attempts.add(new Attempt(webhook.id(), event, installation.now(), answer.outcome().equals("204")));
        CompletableFuture<DeliveryResult> result = new CompletableFuture<>();
        installation.newLoop().schedule(answer.outcome().equals(HANGS) ? timeout.toMillis() : 1, () -> result.complete(answer));
        return result;
    }

    List<Attempt> attempts(String webhook) {
        return attempts.stream().filter(it -> it.webhook.equals(webhook)).toList();
    }

    /** Those that the endpoint has accepted, with repetitions. */
    List<Event> events(String webhook) {
        return attempts(webhook).stream().filter(Attempt::isAccepted).map(Attempt::event).toList();
    }

    /** Such as {@code properties.changed ["shop.limit"]}. */
    List<String> summaries(String webhook) {
        return events(webhook).stream().map(it -> (it.type() + " " + it.data().path("names")).strip()).toList();
    }
}
