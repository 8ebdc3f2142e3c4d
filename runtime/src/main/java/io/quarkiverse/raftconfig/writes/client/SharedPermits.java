package io.quarkiverse.raftconfig.writes.client;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.quarkiverse.raftconfig.properties.state.FairShare;

/** Counts something that logins and applications share on one node, by the rule of {@link FairShare}. Thread-safe. */
public final class SharedPermits {
    private final int limit;
    private final Map<String, Integer> held = new HashMap<>();
    private int used;

    /** @param names of the login and of its application. A permit counts for each of them */
    public record Account(Set<String> names, boolean isAdmin) {
        /** The application on this node, and callers without a login. */
        public static final Account ANONYMOUS = new Account(Set.of(""), false);
    }

    public SharedPermits(int limit) {
        this.limit = limit;
    }

    public synchronized boolean tryAcquire(Account account) {
        if (!account.names.stream()
                .allMatch(name -> FairShare.admits(limit, used, held.getOrDefault(name, 0), account.isAdmin))) {
            return false;
        }
        used++;
        account.names.forEach(name -> held.merge(name, 1, Integer::sum));
        return true;
    }

    public synchronized void release(Account account) {
        used--;
        account.names.forEach(name -> held.computeIfPresent(name, (same, count) -> count == 1 ? null : count - 1));
    }
}
