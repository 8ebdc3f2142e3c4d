package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.properties.state.TrialOverlay;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;

/**
 * Provides the current {@link StateWithTrial} of this node, and notifies listeners when a write or a trial changes it.
 * Thread-safe.
 */
public final class ApplicationStateProvider implements Supplier<StateWithTrial> {
    private final Node node;
    private final SecretEncryption encryption;
    private final Executor notifier;
    private final StartupValues values;
    private final TrialOverlay tried = new TrialOverlay();
    private final List<Consumer<StateWithTrial>> listeners = new CopyOnWriteArrayList<>();

    /** @throws ConfigurationException if {@code startupValues} names a revision that this node does not have */
    ApplicationStateProvider(Node node, SecretEncryption encryption, Executor notifier, String startupValues) {
        this.node = node;
        this.encryption = encryption;
        this.notifier = notifier;
        this.values = StartupValues.of(startupValues, this::now);
    }

    public StartupValues values() {
        return values;
    }

    /** What the application sees: the current state, unless {@code startup.values} says otherwise. */
    @Override
    public StateWithTrial get() {
        return values.state().get();
    }

    private StateWithTrial now() {
        return tried.of(stored());
    }

    private DecryptedState stored() {
        return encryption.decrypted(node.state());
    }

    /** @param listener gets what the application sees after each change, on the notifier thread */
    public void afterEachChange(Consumer<StateWithTrial> listener) {
        if (!values.areAll()) {
            return;
        }
        listeners.add(listener);
        node.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                listener.accept(tried.of(encryption.decrypted(after)));
            }
        });
    }

    /** See {@link io.quarkiverse.raftconfig.fleet.checks.QueryableApplication#tries}. */
    void tries(FeedFrame.@Nullable Try trial) {
        if (trial == null || trial.changes() == null) {
            tried.end(stored());
        } else if (CommandCodec.decode(trial.changes().toArray()) instanceof Transaction transaction) {
            tried.begin(transaction.changes().stream().flatMap(this::clear).toList(), trial.revision(), stored());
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
