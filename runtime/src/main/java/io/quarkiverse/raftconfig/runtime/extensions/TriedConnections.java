package io.quarkiverse.raftconfig.runtime.extensions;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.agroal.api.AgroalDataSource;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.source.LiveComponent;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkus.arc.Arc;

/**
 * Renews the connections of a JDBC pool when a tried user is taken back. The pool may have connected as that user, and
 * requests would go on using those connections. Thread-safe.
 */
final class TriedConnections implements LiveComponent {
    private final StoredCredentialsProvider provider;
    private final List<TriedLogin> tried = new ArrayList<>();
    private boolean isRegistered;

    /** @param name for which the pool asks the provider */
    private record TriedLogin(AgroalDataSource pool, String name, String user) {
    }

    TriedConnections(StoredCredentialsProvider provider) {
        this.provider = provider;
    }

    /** The database accepts the login of {@code user}, so {@code pool} may have connected with it. */
    synchronized void add(AgroalDataSource pool, String name, String user) {
        if (!isRegistered) {
            // Not earlier, because an application without a node has no registry.
            Arc.container().select(LiveComponentRegistry.class).get().add(this);
            isRegistered = true;
        }
        tried.add(new TriedLogin(pool, name, user));
        flushAfterTrials();
    }

    @Override
    public CompletableFuture<Void> update(StateWithTrial state) {
        flushAfterTrials();
        return CompletableFuture.completedFuture(null);
    }

    private synchronized void flushAfterTrials() {
        for (TriedLogin it : List.copyOf(tried)) {
            boolean isOver = !provider.isTried(it.name());
            boolean isTakenBack = !provider.user(it.name()).equals(it.user());
            if (isTakenBack) {
                // A connection that is in use is closed when it returns to the pool.
                it.pool().flush(AgroalDataSource.FlushMode.GRACEFUL);
            }
            if (isOver || isTakenBack) {
                tried.remove(it);
            }
        }
    }

    @Override
    public boolean rereads(String name) {
        return false;
    }

    @Override
    public Stream<RejectedValues> rejections() {
        return Stream.empty();
    }
}
