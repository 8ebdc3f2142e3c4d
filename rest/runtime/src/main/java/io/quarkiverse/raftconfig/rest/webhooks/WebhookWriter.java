package io.quarkiverse.raftconfig.rest.webhooks;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.EncryptionKey;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredWebhook;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.rules.NewSecrets;

/**
 * Stores and removes webhooks, and their progress. No property changes, so these commands pass none of the rules of a write.
 */
record WebhookWriter(ConfigClient client) {

    /** Webhooks don't count towards {@code limits.application-size}. */
    private static final int OF_APPLICATION_MAX = 10;

    /**
     * A new webhook.
     *
     * @param application null for the whole store
     */
    record Wanted(String id, @Nullable String application, WebhookFormat format, WebhookSecret secret, String by,
            @Nullable String comment) {
    }

    String clusterId() {
        return client.clusterId();
    }

    CompletableFuture<Webhook> add(Wanted wanted, Duration timeout) {
        client.requireDurableStore();
        return addIfRoom(wanted, nodeClient().deadline(timeout));
    }

    /** The command expects the webhooks that were counted, so parallel requests can't exceed the limit together. */
    private CompletableFuture<Webhook> addIfRoom(Wanted wanted, Deadline deadline) {
        String application = wanted.application();
        return nodeClient().reading(ReadOptions.LINEARIZABLE, deadline).thenComposeAsync(state -> {
            Transaction addition = new Transaction(wanted.by(), wanted.comment(), null, changes(wanted, state));
            if (application == null) {
                return propose(addition, deadline);
            } else if (state.visible().webhooks().stream().filter(it -> application.equals(it.application()))
                    .count() >= OF_APPLICATION_MAX) {
                throw Problem.conflict("The application " + application + " has " + OF_APPLICATION_MAX
                        + " webhooks. Remove one first");
            }
            return propose(addition.expecting(state.revision()).withExpectedPrefix(ParsedName.withProfile(application, "")),
                    deadline);
        }, nodeClient().thread().others()).thenCompose(outcome -> outcome instanceof Outcome.Applied applied
                ? CompletableFuture.completedFuture(added(wanted, applied))
                : addIfRoom(wanted, deadline));
    }

    private List<Change> changes(Wanted wanted, PublishedState state) {
        String secretName = StoredWebhook.secretName(wanted.id(), wanted.application());
        return List.of(
                new Change(StoredWebhook.descriptionName(wanted.id(), wanted.application()),
                        wanted.format() + " " + AllowedHosts.originOf(wanted.secret().url()), Expectation.none()),
                new Change(secretName, encrypted(secretName, wanted.secret().text(), state), Expectation.none()),
                new Change(StoredWebhook.progressName(wanted.id(), wanted.application()),
                        Webhook.progressText(clusterId(), 0, null), Expectation.none()));
    }

    private static Webhook added(Wanted wanted, Outcome.Applied applied) {
        List<Property> stored = applied.results().stream().map(it -> Objects.requireNonNull(it.property())).toList();
        return Webhook.of(new StoredWebhook(wanted.id(), wanted.application(), stored.get(0), stored.get(1), stored.get(2)));
    }

    private String encrypted(String name, String text, PublishedState state) {
        SecretEncryption encryption = client.validator().encryption();
        SecretEncryption.Choice choice = encryption.choose(state);
        EncryptionKey key = encryption.isOn() ? choice.key() : encryption.keyInUse(state);
        if (key == null && (encryption.isOn() || encryption.lacksEveryKey(state))) {
            throw Problem.conflict("No webhook was added, because its URL can't be encrypted: " + Objects
                    .requireNonNullElse(choice.obstacle(),
                            "set quarkus.raft-config.secrets.key on this node, as on the others"));
        } else if (key == null && client.validator().limits().needsKey()) {
            throw NewSecrets.withoutKey("the URL of a webhook");
        }
        return key == null ? text : key.encrypt(name, text, null);
    }

    /** @return the revision that has removed it; null if somebody else was faster */
    CompletableFuture<@Nullable Long> remove(Webhook webhook, String by, Duration timeout) {
        return propose(new Transaction(by, null, null, webhook.stored().removal()), nodeClient().deadline(timeout))
                .thenApply(outcome -> outcome instanceof Outcome.Applied applied ? applied.revision() : null);
    }

    /**
     * Lets the webhooks of a restored or recovered store send again. They get no earlier events: the old store has sent those.
     *
     * @return the webhooks that were paused
     */
    CompletableFuture<List<Webhook>> resume(String by, Duration timeout) {
        return resume(by, nodeClient().deadline(timeout));
    }

    private CompletableFuture<List<Webhook>> resume(String by, Deadline deadline) {
        return nodeClient().reading(ReadOptions.LINEARIZABLE, deadline).thenComposeAsync(state -> {
            List<Webhook> paused = Webhook.in(state.visible()).stream().filter(it -> it.isPausedIn(clusterId()))
                    .toList();
            List<Change> changes = paused.stream().map(it -> it.withProgress(clusterId(), state.revision(), it.lastResult()))
                    .toList();
            return paused.isEmpty() ? CompletableFuture.completedFuture(paused)
                    : propose(new Transaction(by, null, null, changes), deadline)
                            .thenCompose(
                                    outcome -> outcome instanceof Outcome.Applied ? CompletableFuture.completedFuture(paused)
                                            : resume(by, deadline));
        }, nodeClient().thread().others());
    }

    CompletableFuture<Outcome> saveProgress(List<Change> changes, Duration timeout) {
        return propose(new Transaction("", "Progress of webhooks", null, changes), nodeClient().deadline(timeout));
    }

    private CompletableFuture<Outcome> propose(Transaction transaction, Deadline deadline) {
        return nodeClient().proposingOnce(transaction, deadline);
    }

    private RetryingNodeClient nodeClient() {
        return client.nodeClient();
    }
}
