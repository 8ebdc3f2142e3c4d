package io.quarkiverse.raftconfig.fleet.followers.serving;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;

/**
 * The links to a node that have not sent {@code FeedFrame.Follow}. One that stays silent is the {@code StandbyLink} of a
 * follower of another node. It needs a valid token and a place, like a follower, because it is served as soon as it asks.
 * Not thread-safe.
 */
final class SilentLinks {
    private final long linksMax;
    /** The standby links, and the followers that are served. */
    private final LinkShares places;
    /** Those that may still ask to follow, oldest first. */
    private final Map<Long, Opened> opened = new LinkedHashMap<>();
    /** The standby links with their tokens, which are null unless they are for one application. */
    private final SortedMap<Long, @Nullable StoredToken> standby = new TreeMap<>();
    private final SortedSet<Long> unwanted = new TreeSet<>();

    private record Opened(long atMillis, FollowerIdentity identity) {
    }

    /** @param places shared with the followers, and limited to {@code linksMax} and its reserve */
    SilentLinks(LinkShares places, long linksMax) {
        this.places = places;
        this.linksMax = linksMax;
    }

    void add(long now, long link, FollowerIdentity identity) {
        opened.put(link, new Opened(now, identity));
    }

    /** Returns whether it was a standby link. */
    boolean remove(long link) {
        boolean wasStandby = standby.containsKey(link);
        opened.remove(link);
        unwanted.remove(link);
        if (wasStandby) {
            standby.remove(link);
            places.remove(link);
        }
        return wasStandby;
    }

    /** Closes the standby links whose tokens {@code state} lacks. */
    void checkTokens(PublishedState state) {
        standby.entrySet().stream().filter(it -> it.getValue() != null && !it.getValue().isIn(state)).map(Map.Entry::getKey)
                .toList().forEach(this::close);
    }

    void closeAll() {
        List.copyOf(opened.keySet()).forEach(this::close);
        List.copyOf(standby.keySet()).forEach(this::close);
    }

    private void close(long link) {
        remove(link);
        unwanted.add(link);
    }

    /**
     * Decides on the links that have stayed silent. Returns those that the host has to close.
     *
     * @param state null if this node has none
     */
    List<Long> checkTimes(long now, @Nullable PublishedState state) {
        List<Map.Entry<Long, Opened>> silent = opened.entrySet().stream()
                .takeWhile(it -> now - it.getValue().atMillis >= FeedTiming.FOLLOW_MILLIS_MAX)
                .map(it -> Map.entry(it.getKey(), it.getValue())).toList();
        for (Map.Entry<Long, Opened> link : silent) {
            String key = link.getValue().identity.tokenKey();
            StoredToken token = key == null || state == null ? null : StoredToken.find(state, key);
            if (state != null && (key == null || token != null) && places.admits(linksMax, token)) {
                opened.remove(link.getKey());
                standby.put(link.getKey(), token);
                places.add(link.getKey(), token);
            } else {
                close(link.getKey());
            }
        }
        return List.copyOf(unwanted);
    }
}
