package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects.Reason;

/**
 * Keeps a link to a second node, so that a follower needs no handshake when it loses its source. The link has not sent
 * {@code FeedFrame.Follow}, so it carries no frame. A part of the {@link SourceSelector}.
 * <p>
 * A search resolves the names among which the source was chosen, because one name may stand for all members. Then it dials the
 * addresses in the order of the {@link SourceRanking}, until one answers or none is better than the present link. If that node
 * is also better than the source, the follower returns to it. Searches begin some seconds after each change of a link, and then
 * become rare.
 */
final class StandbyLink {
    /** A link that was closed sooner was probably refused, and is not replaced at once. */
    private static final long REFUSED_MILLIS_MAX = 10_000;

    private final SourceLinks links;
    private final RandomGenerator random;
    private final @Nullable String ownAddress;

    /** Null while this node has no source. */
    private @Nullable FeedSource source;
    /** The addresses that are ranked, before they are resolved. */
    private List<String> group = List.of();
    private SourceRanking ranking;
    private @Nullable FeedSource ready;
    private @Nullable FeedSource dialled;
    /** The rest of the present search. */
    private final Deque<String> untried = new ArrayDeque<>();
    private int searches;
    private long searchAtMillis;
    private long retryAtMillis = Long.MIN_VALUE;

    /** @param ownAddress at which this node serves others; null if it doesn't */
    StandbyLink(SourceLinks links, @Nullable String ownAddress, RandomGenerator random) {
        this.links = links;
        this.ownAddress = ownAddress;
        this.random = random;
        this.ranking = new SourceRanking("", random);
    }

    boolean isReady() {
        return ready != null;
    }

    /** Returns the link as a candidate, or null if there is none. */
    @Nullable
    FeedSource take(long now) {
        FeedSource taken = ready;
        ready = null;
        return taken == null ? null : new FeedSource(taken.link, now, taken.address, group);
    }

    void close() {
        if (ready != null) {
            links.close(ready.link, Reason.REPLACED);
            ready = null;
        }
    }

    /** @param isChosenAnew whether the node has moved in order to forget its ranking, and to renew its links */
    void onSource(long now, FeedSource next, boolean isChosenAnew) {
        endSearch();
        source = next;
        if (isChosenAnew || !next.group.equals(group)) {
            group = next.group;
            ranking = new SourceRanking(next.address, random);
            close();
        } else if (ready != null && ready.address.equals(next.address)) {
            close();
        }
        searches = 0;
        planSearch(now);
    }

    void onSourceLost() {
        endSearch();
        source = null;
    }

    private void endSearch() {
        untried.clear();
        if (dialled != null) {
            links.close(dialled.link, Reason.REPLACED);
            dialled = null;
        }
    }

    /** The pause doubles with every other search. */
    private void planSearch(long now) {
        long millisMax = Math.min(FeedTiming.SEARCH_MILLIS_MAX, FeedTiming.STANDBY_MILLIS << Math.min(searches++ / 2, 10));
        searchAtMillis = now + random.nextLong(millisMax / 5, millisMax);
    }

    /** Called while the node has a source, and does not look for another one. */
    void search(long now) {
        if (dialled != null && now - dialled.dialledAtMillis > FeedTiming.ACCEPT_MILLIS_MAX) {
            links.close(dialled.link, Reason.SILENT);
            onFailed(now, dialled);
        }
        if (dialled != null || now < retryAtMillis) {
            return;
        } else if (!untried.isEmpty()) {
            String address = untried.remove();
            dialled = new FeedSource(links.dial(address, true), now, address, group);
        } else if (now >= searchAtMillis) {
            links.resolve(group);
            planSearch(now);
        }
    }

    /** Delays the next attempt, because a slow failure may mean an overloaded CPU. Followers without a source go first. */
    private void onFailed(long now, FeedSource attempt) {
        dialled = null;
        retryAtMillis = now + Math.min(FeedTiming.STANDBY_MILLIS, 3 * (now - attempt.dialledAtMillis));
    }

    /** @param mayReturn whether the node may leave its source for a better one now */
    void onResolved(FollowInput.Resolved resolved, boolean mayReturn) {
        FeedSource present = source;
        if (present == null || dialled != null || !resolved.names().equals(group)) {
            return;
        }
        untried.clear();
        ranking.update(Stream.concat(Stream.of(present.address), resolved.addresses().stream())
                .filter(address -> !address.equals(ownAddress)).toList())
                .stream().filter(address -> !address.equals(present.address))
                .filter(address -> isBetterThanReady(address) || (mayReturn && ranking.prefers(address, present.address)))
                .forEach(untried::add);
    }

    private boolean isBetterThanReady(String address) {
        return ready == null || ranking.prefers(address, ready.address);
    }

    /** Returns the link as a candidate if the node is to return there; otherwise null. If that fails, the search goes on. */
    @Nullable
    FeedSource onConnected(long now, long link, boolean mayReturn) {
        FeedSource connected = dialled;
        if (connected == null || connected.link != link) {
            return null;
        }
        dialled = null;
        FeedSource open = new FeedSource(link, now, connected.address, group);
        if (mayReturn && ranking.prefers(open.address, Objects.requireNonNull(source).address)) {
            return open;
        }
        untried.clear();
        if (isBetterThanReady(open.address)) {
            close();
            ready = open;
        } else {
            links.close(link, Reason.REPLACED);
        }
        return null;
    }

    void onClosed(long now, long link) {
        if (dialled != null && dialled.link == link) {
            onFailed(now, dialled);
        } else if (ready != null && ready.link == link) {
            if (now - ready.dialledAtMillis > REFUSED_MILLIS_MAX) {
                searches = 0;
                planSearch(now);
            }
            ready = null;
        }
    }
}
