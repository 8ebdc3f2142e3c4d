package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.TrialOverlay;

/**
 * Provides the current {@link StateWithTrial} of this node, and notifies listeners when a write or a trial changes it.
 * Thread-safe.
 */
final class ApplicationStateProvider {
    private final Node node;
    private final SecretEncryption encryption;
    private final Executor notifier;
    private final TrialOverlay tried = new TrialOverlay();
    private final List<Consumer<StateWithTrial>> listeners = new CopyOnWriteArrayList<>();

    /** @param notifier on which the node calls its listeners */
    ApplicationStateProvider(Node node, SecretEncryption encryption, Executor notifier) {
        this.node = node;
        this.encryption = encryption;
        this.notifier = notifier;
    }

    StateWithTrial now() {
        return tried.of(stored());
    }

    private DecryptedState stored() {
        return encryption.decrypted(node.state());
    }

    /** @param listener gets what the application sees after each change, on the notifier thread */
    void addListener(Consumer<StateWithTrial> listener) {
        listeners.add(listener);
        node.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                listener.accept(tried.of(encryption.decrypted(after)));
            }
        });
    }

    /** See {@link io.quarkiverse.raftconfig.cluster.ask.QueryableApplication#tries}. */
    void tries(FeedFrame.@Nullable Try values) {
        if (values == null || values.changes() == null) {
            tried.end(stored());
        } else if (CommandCodec.decode(values.changes().toArray()) instanceof Transaction transaction) {
            tried.begin(transaction.changes().stream().flatMap(this::clear).toList(), values.revision(), stored());
        }
        notifier.execute(() -> {
            StateWithTrial now = now();
            listeners.forEach(it -> it.accept(now));
        });
    }

    /** Empty if this node can't decrypt the value: then the application would not see it after the write either. */
    private Stream<Change> clear(Change change) {
        if (change.value() == null) {
            return Stream.of(change);
        }
        Property clear = encryption.clear(new Property(change.name(), change.value(), 1, 1, 1, "", Instant.EPOCH, null));
        return Stream.ofNullable(clear).map(it -> new Change(change.name(), it.value(), change.expectation()));
    }
}
