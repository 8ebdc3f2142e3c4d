package io.quarkiverse.raftconfig.rest.webhooks;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.StoredWebhook;

/**
 * A {@link StoredWebhook} with its values parsed, except for the secret. These values are part of the format.
 *
 * @param origin the scheme, host and port of its URL
 * @param cluster in which it sends. A restored or recovered store has another id, and so it sends nothing by itself
 * @param revision up to which it has got all events, as far as that is stored
 * @param lastResult as far as that is stored; null for none
 */
public record Webhook(StoredWebhook stored, WebhookFormat format, String origin, String cluster, long revision,
        @Nullable DeliveryResult lastResult) {

    /** The oldest first. */
    static List<Webhook> in(ClientVisibleState state) {
        return state.webhooks().stream().map(Webhook::of).toList();
    }

    static Webhook of(StoredWebhook stored) {
        String[] description = stored.description().value().split(" ", -1);
        String[] progress = stored.progress().value().split(" ", -1);
        long revision = Math.max(Long.parseLong(progress[1]), stored.description().revision());
        // The revision that has stored the progress has no event. The history may drop it, and nothing is missed.
        revision = revision + 1 == stored.progress().revision() ? revision + 1 : revision;
        return new Webhook(stored, Objects.requireNonNull(WebhookFormat.named(description[0])), description[1], progress[0],
                revision,
                progress.length < 4 ? null
                        : new DeliveryResult(progress[2], Instant.ofEpochMilli(Long.parseLong(progress[3]))));
    }

    static String progressText(String cluster, long revision, @Nullable DeliveryResult lastResult) {
        return cluster + " " + revision
                + (lastResult == null ? "" : " " + lastResult.outcome() + " " + lastResult.at().toEpochMilli());
    }

    /** The change that replaces its progress. It fails if the webhook was removed, or if another leader was faster. */
    Change withProgress(String newCluster, long newRevision, @Nullable DeliveryResult newResult) {
        return new Change(stored.progress().name(), progressText(newCluster, newRevision, newResult),
                Expectation.revision(stored.progress().revision()));
    }

    /** @param clusterId of this store */
    boolean isPausedIn(String clusterId) {
        return !cluster.equals(clusterId);
    }

    public String id() {
        return stored.id();
    }

    /** Null for the whole store. */
    public @Nullable String application() {
        return stored.application();
    }
}
