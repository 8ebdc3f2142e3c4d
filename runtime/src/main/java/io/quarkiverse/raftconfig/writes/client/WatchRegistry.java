package io.quarkiverse.raftconfig.writes.client;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.state.PublishedState;

/** The watches that are open on this node, by the Java API and the HTTP API. Thread-safe. */
final class WatchRegistry implements NodeListener {
    private final int max;
    private final Set<WatchCursor> open = ConcurrentHashMap.newKeySet();
    private final SharedPermits permits;
    private boolean ended;

    WatchRegistry(int max) {
        this.max = max;
        this.permits = new SharedPermits(max);
    }

    synchronized WatchCursor open(ConfigClient client, WatchParameters parameters, SharedPermits.Account account) {
        if (ended) {
            throw new NoLeader("this node is stopping: use another one");
        } else if (!permits.tryAcquire(account, 1)) {
            throw new LimitExceeded(LimitExceeded.Kind.TOO_MANY_REQUESTS, "too many watches are open on this node "
                    + "(at most " + max + ", quarkus.raft-config.limits.watches). Use another node, or retry later");
        }
        WatchCursor watch = new WatchCursor(client, parameters, closed -> {
            if (open.remove(closed)) {
                permits.release(account, 1);
            }
        });
        open.add(watch);
        return watch;
    }

    int count() {
        return open.size();
    }

    /** Notifies all readers, without waiting for them. */
    @Override
    public void stateChanged(PublishedState before, PublishedState after) {
        open.forEach(WatchCursor::wake);
    }

    void end() {
        synchronized (this) {
            ended = true;
        }
        open.forEach(WatchCursor::end);
    }
}
