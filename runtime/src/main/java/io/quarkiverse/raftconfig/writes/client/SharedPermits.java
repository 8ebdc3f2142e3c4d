package io.quarkiverse.raftconfig.writes.client;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.quarkiverse.raftconfig.properties.state.FairShare;

/** Counts something that logins and applications share on one node, by the rule of {@link FairShare}. Thread-safe. */
public final class SharedPermits {
    private final long limit;
    private final Map<String, Long> held = new HashMap<>();
    private long used;

    /** @param names of the login and of its application. A permit counts for each of them */
    public record Account(Set<String> names, boolean isAdmin) {
        /** The application on this node, and callers without a login. */
        public static final Account ANONYMOUS = new Account(Set.of(""), false);
    }

    public SharedPermits(long limit) {
        this.limit = limit;
    }

    /** Acquires all {@code permits} or none. The rule decides about the last of them. */
    public synchronized boolean tryAcquire(Account account, long permits) {
        long before = permits - 1;
        if (!account.names.stream()
                .allMatch(name -> FairShare.admits(limit, used + before, held.getOrDefault(name, 0L) + before,
                        account.isAdmin))) {
            return false;
        }
        acquire(account, permits);
        return true;
    }

    /**
     * As {@link #tryAcquire}, for a caller that can't go on without the permits. If it does not get them, it loses those that
     * it
     * has in the same step. Otherwise several such callers could all fail for the permits of each other.
     */
    public synchronized boolean tryGrow(Account account, long acquired, long more) {
        boolean grows = tryAcquire(account, more);
        if (!grows) {
            release(account, acquired);
        }
        return grows;
    }

    /** Whatever the rule says. */
    public synchronized void acquire(Account account, long permits) {
        used += permits;
        account.names.forEach(name -> held.merge(name, permits, Long::sum));
    }

    public synchronized void release(Account account, long permits) {
        used -= permits;
        account.names.forEach(name -> held.computeIfPresent(name, (same, count) -> count == permits ? null : count - permits));
    }
}
