package io.quarkiverse.raftconfig.fleet.checks;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Limits how many rejections of another application are binding, so that a faulty one can't stop all changes. Thread-safe. */
final class RejectionRateLimiter {
    private static final long PERIOD_MILLIS = 600_000;
    private static final int OF_ONE_MAX = 10;
    /** An application announces its name itself, and could take a new one for each write. */
    private static final int OF_ALL_MAX = 100;

    private record Rejection(String application, long atMillis) {
    }

    private final List<Rejection> recent = new ArrayList<>();

    /**
     * Whether one of {@code applications} may reject a write now. It counts for that one alone: otherwise ten attempts with a
     * value that none can use would turn off the checks of all.
     */
    synchronized boolean tryReject(long now, Collection<String> applications) {
        recent.removeIf(it -> now - it.atMillis() > PERIOD_MILLIS);
        if (recent.size() >= OF_ALL_MAX) {
            return false;
        }
        for (String application : applications) {
            if (recent.stream().filter(it -> it.application().equals(application)).count() < OF_ONE_MAX) {
                recent.add(new Rejection(application, now));
                return true;
            }
        }
        return false;
    }
}
