package io.quarkiverse.raftconfig.rest.runtime;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.quarkiverse.raftconfig.rest.webhooks.Webhook;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookOperations;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkus.runtime.StartupEvent;

/**
 * A gauge for each webhook, on the leader. It is a bean only if the application has Micrometer. See docs/reference/metrics.md.
 */
@Singleton
public class WebhookMetrics {

    /** Only the thread of the dispatcher uses it. */
    private Map<Tags, Boolean> registered = Map.of();

    void start(@Observes StartupEvent started, Instance<WebhookOperations> operations) {
        RaftConfigHolder.ifMember(member -> {
            MultiGauge gauge = MultiGauge.builder("raft.config.webhook.failing")
                    .description("Whether the last event of a webhook has failed, or the webhook is paused")
                    .register(Metrics.globalRegistry);
            Objects.requireNonNull(operations.get().dispatcher()).reportFailuresTo(failing -> update(gauge, failing));
        });
    }

    private void update(MultiGauge gauge, Map<Webhook, Boolean> failing) {
        Map<Tags, Boolean> now = new HashMap<>();
        failing.forEach((webhook, isFailing) -> now.put(
                Tags.of("webhook", webhook.id(), "application", Objects.requireNonNullElse(webhook.application(), "")),
                isFailing));
        if (!now.equals(registered)) {
            List<MultiGauge.Row<?>> rows = new ArrayList<>();
            now.forEach((tags, isFailing) -> rows.add(MultiGauge.Row.of(tags, isFailing ? 1 : 0)));
            gauge.register(rows, true);
            registered = now;
        }
    }
}
