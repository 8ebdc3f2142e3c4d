package io.quarkiverse.raftconfig.fleet.followers.serving;

import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.FairShare;
import io.quarkiverse.raftconfig.properties.state.StoredToken;

/** Counts links by the application of their token. Followers without a token share a name. Not thread-safe. */
final class LinkShares {
    private final Map<Long, String> applicationByLink = new TreeMap<>();
    private final Map<String, Integer> countByApplication = new TreeMap<>();

    void add(long link, @Nullable StoredToken token) {
        if (applicationByLink.putIfAbsent(link, applicationOf(token)) == null) {
            countByApplication.merge(applicationOf(token), 1, Integer::sum);
        }
    }

    void remove(long link) {
        String application = applicationByLink.remove(link);
        if (application != null) {
            countByApplication.computeIfPresent(application, (same, count) -> count == 1 ? null : count - 1);
        }
    }

    boolean contains(long link) {
        return applicationByLink.containsKey(link);
    }

    int size() {
        return applicationByLink.size();
    }

    /** Whether the application of {@code token} gets one more link, by the rule of {@link FairShare}. */
    boolean admits(long limit, @Nullable StoredToken token) {
        return FairShare.admits(limit, size(), countByApplication.getOrDefault(applicationOf(token), 0), false);
    }

    private static String applicationOf(@Nullable StoredToken token) {
        return token == null ? "" : token.scope().application();
    }
}
