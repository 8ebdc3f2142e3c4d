package io.quarkiverse.raftconfig.runtime;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.follow.Frame;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.secrets.Encryption;
import io.quarkiverse.raftconfig.properties.state.ClearState;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.SeenState;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.TrialOverlay;

/** What the application on this node sees: the applied state in clear text, and the values that it tries. Thread-safe. */
final class ShownState {
    private final Node node;
    private final Encryption encryption;
    private final Executor notifier;
    private final TrialOverlay tried = new TrialOverlay();
    private final List<Consumer<SeenState>> listeners = new CopyOnWriteArrayList<>();

    /** @param notifier on which the node calls its listeners */
    ShownState(Node node, Encryption encryption, Executor notifier) {
        this.node = node;
        this.encryption = encryption;
        this.notifier = notifier;
    }

    SeenState now() {
        return tried.of(stored());
    }

    private ClearState stored() {
        return encryption.clear(node.state());
    }

    /** @param listener gets what the application sees after each change, on the notifier thread */
    void addListener(Consumer<SeenState> listener) {
        listeners.add(listener);
        node.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                listener.accept(tried.of(encryption.clear(after)));
            }
        });
    }

    /** See {@link io.quarkiverse.raftconfig.cluster.ask.Application#tries}. */
    void tries(Frame.@Nullable Try values) {
        if (values == null || values.changes() == null) {
            tried.end(stored());
        } else if (CommandCodec.decode(values.changes().toArray()) instanceof Transaction transaction) {
            tried.begin(transaction.changes().stream().flatMap(this::clear).toList(), values.revision(), stored());
        }
        notifier.execute(() -> {
            SeenState now = now();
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
