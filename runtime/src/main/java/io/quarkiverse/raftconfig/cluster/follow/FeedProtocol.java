package io.quarkiverse.raftconfig.cluster.follow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.FairShare;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;

/**
 * The serving side of the feed protocol, as a state machine: it accepts followers, and decides which frame each gets next.
 * {@link FollowerProtocol} is the other side. Not thread-safe.
 * <p>
 * The host calls {@link #next} for each connection that has room, until it returns null: after each call of another method, and
 * at least twice in {@link FeedTiming#ALIVE_MILLIS}.
 * <p>
 * A node with enough followers refers others to those of its followers that serve. So the tree grows downwards. A follower that
 * serves takes the place of one that doesn't: otherwise the tree could not grow any more. If no follower serves, each
 * application has a {@link FairShare} of the links, so that one of them can't lock out the others.
 * <p>
 * The holder of a token for one application is served as long as the state has its token, through a {@link ApplicationFilter}.
 */
public final class FeedProtocol {
    private static final int REFERRED_MAX = 32;

    private final SortedMap<Long, FollowerFeed> feeds = new TreeMap<>();
    private final FollowerCensus census = new FollowerCensus();
    private final ProjectionCache projections;
    private @Nullable FeedStatus status;
    private int followersMax;
    private List<String> others = List.of();

    /** @param tokens null if this node serves no holders of tokens for one application */
    public FeedProtocol(int followersMax, @Nullable TokenAuthority tokens) {
        this.followersMax = followersMax;
        this.projections = new ProjectionCache(tokens);
    }

    /** Null if this node serves no holders. Any thread may call this. */
    public @Nullable TokenAuthority tokens() {
        return projections.authority;
    }

    /**
     * Shows {@code now} to the followers. A member calls this when its state has changed, and every
     * {@link FeedTiming#ALIVE_MILLIS}.
     */
    public void publish(FeedStatus now) {
        FeedStatus before = status;
        status = now;
        if (before != null && !before.cluster().equals(now.cluster())) {
            // Revisions of different clusters can't be compared.
            census.starts().clear();
        }
        if (before != null && (before.state() != now.state() || !before.cluster().equals(now.cluster()))) {
            updateHolders(before, now);
        }
    }

    /** A holder whose link ends here dials again, and then learns whether its token was withdrawn. */
    private void updateHolders(FeedStatus before, FeedStatus now) {
        PublishedState state = now.state();
        boolean isSameCluster = before.cluster().equals(now.cluster());
        boolean hasSameNames = before.state().repairs() == state.repairs()
                && before.state().namesRevision() == state.namesRevision();
        endHolders(filter -> !isSameCluster || (!hasSameNames && !filter.token.isIn(state)));
        projections.keepFor(
                feeds.values().stream().filter(FollowerFeed::isServed).map(feed -> feed.filter).filter(Objects::nonNull));
        projections.update(state);
        endHolders(filter -> !filter.projection.unreadable().isEmpty());
    }

    private void endHolders(Predicate<ApplicationFilter> which) {
        for (FollowerFeed feed : feeds.values()) {
            if (feed.filter != null && which.test(feed.filter)) {
                feed.end();
            }
        }
    }

    public @Nullable FeedStatus feedStatus() {
        return status;
    }

    /**
     * Changes how many followers are served. The rest is referred to others.
     *
     * @param newFollowersMax 0 for none
     * @param newOthers the addresses of other members that serve
     */
    public void limit(long now, int newFollowersMax, List<String> newOthers) {
        followersMax = newFollowersMax;
        others = List.copyOf(newOthers);
        List<FollowerFeed> served = served();
        // Those that serve stay, so that the tree does not get deeper.
        served.sort(Comparator.comparing(feed -> feed.follower.address() == null));
        for (FollowerFeed feed : served.subList(Math.min(served.size(), followersMax), served.size())) {
            refer(now, feed, referral(feed));
        }
    }

    /**
     * Handles a frame of a follower.
     *
     * @param link of the connection; at least 1, and never used again
     * @return what is left to the host: a {@link FeedFrame.Ask}, which a member answers and a follower passes to
     *         {@link FollowerProtocol#step}, or the answer to a request or trial of this node. The host must use only this
     *         frame
     */
    public @Nullable FeedFrame received(long now, long link, FeedFrame frame, FollowerIdentity identity) {
        FollowerFeed feed = feeds.get(link);
        if (feed == null) {
            return frame instanceof FeedFrame.Follow follow
                    ? begin(now,
                            new FollowerFeed(now, link,
                                    identity.mayServe() ? follow : new FeedFrame.Follow(follow.follower(), null), identity))
                    : null;
        }
        feed.receivedAtMillis = now;
        FeedFrame passed = feed.filtered(frame);
        if (passed instanceof FeedFrame.Ask || passed instanceof FeedFrame.Answer || passed instanceof FeedFrame.Tried) {
            return passed;
        } else if (passed instanceof FeedFrame.Resume resume) {
            feed.resume(resume);
        } else if (passed != null) {
            census.received(now, link, passed, identity.mayServe());
        }
        return null;
    }

    /** Returns the read that decides on a token which the state lacks: this node may only be behind. */
    private FeedFrame.@Nullable Ask begin(long now, FollowerFeed feed) {
        feeds.put(feed.link, feed);
        String key = feed.identity.tokenKey();
        StoredToken token = key == null || status == null ? null : StoredToken.find(status.state(), key);
        if (status == null) {
            refer(now, feed, others);
        } else if (key == null || token != null) {
            accept(now, feed, token, status.state());
        }
        return feed.isUndecided() ? new FeedFrame.Ask(0, FeedTiming.TOKEN_READ_MILLIS, new FeedRequest.Read(null)) : null;
    }

    /** Only the current state of a cluster with data can reject a token. An empty cluster may be waiting for its restore. */
    private void decide(long now, FollowerFeed feed) {
        if (status == null || feed.decisive == null || !status.has(feed.decisive)) {
            return;
        }
        StoredToken token = StoredToken.find(status.state(), Objects.requireNonNull(feed.identity.tokenKey()));
        if (token != null) {
            accept(now, feed, token, status.state());
        } else if (status.state().revision() > 0) {
            feed.reject(now);
        } else {
            refer(now, feed, others);
        }
    }

    /** @param token null unless the follower is a holder */
    private void accept(long now, FollowerFeed feed, @Nullable StoredToken token, PublishedState state) {
        boolean hasRoom = makeRoom(now, feed, token);
        feed.filter = hasRoom && token != null ? projections.filterFor(token, state) : null;
        boolean lacksKey = token != null && feed.filter == null;
        if (hasRoom && !lacksKey) {
            census.add(feed);
        } else {
            refer(now, feed, referral(feed));
        }
    }

    private boolean makeRoom(long now, FollowerFeed newcomer, @Nullable StoredToken token) {
        List<FollowerFeed> served = served();
        served.remove(newcomer);
        if (served.size() < followersMax) {
            return true;
        }
        FollowerFeed leaf = served.stream().filter(it -> it.follower.address() == null && canServe(newcomer, it)).findFirst()
                .orElse(null);
        if (leaf != null) {
            refer(now, leaf, List.of(Objects.requireNonNull(newcomer.follower.address())));
        }
        return leaf != null || (served.stream().noneMatch(it -> canServe(it, newcomer)) && hasShare(token, served));
    }

    /** Whether the application of {@code token} gets a link from the reserve. Followers without one share a name. */
    private boolean hasShare(@Nullable StoredToken token, List<FollowerFeed> served) {
        long held = served.stream()
                .filter(it -> applicationOf(it.filter == null ? null : it.filter.token).equals(applicationOf(token))).count();
        return FairShare.admits(followersMax, served.size(), held, false);
    }

    private static String applicationOf(@Nullable StoredToken token) {
        return token == null ? "" : token.scope().application();
    }

    private static boolean canServe(FollowerFeed source, FollowerFeed follower) {
        return source.follower.address() != null && (source.follower.servesHolders() || follower.identity.tokenKey() == null);
    }

    private void refer(long now, FollowerFeed feed, List<String> addresses) {
        feed.refer(now, addresses);
        if (feed.isRefused()) {
            census.remove(feed.link);
        }
    }

    private List<FollowerFeed> served() {
        return new ArrayList<>(feeds.values().stream().filter(feed -> feed.isServed() && !feed.isReferred()).toList());
    }

    /** Where there is most room for {@code follower}. */
    private List<String> referral(FollowerFeed follower) {
        List<String> serving = served().stream().filter(feed -> canServe(feed, follower))
                .sorted(Comparator.comparingLong(feed -> census.total(feed.link).followers()))
                .map(feed -> Objects.requireNonNull(feed.follower.address())).limit(REFERRED_MAX).toList();
        return serving.isEmpty() || followersMax == 0 ? others : serving;
    }

    /** The answer to a request of {@link #received}. Ignored if the follower has left. */
    public void answer(long now, ReturnAddress returnAddress, FeedResponse response) {
        FollowerFeed feed = feeds.get(returnAddress.link());
        if (feed == null) {
            return;
        } else if (!feed.isUndecided()) {
            feed.send(new FeedFrame.Answer(returnAddress.id(), response));
        } else if (response instanceof FeedResponse.ReadAt read) {
            feed.decisive = read.clusterRevision();
        } else {
            refer(now, feed, others);
        }
    }

    /**
     * Sends a frame of a trial. Ignored if the follower has left.
     *
     * @return the answer, if the follower is a holder for which the trial has nothing
     */
    public FeedFrame.@Nullable Tried send(long link, FeedFrame.Try request) {
        FollowerFeed feed = feeds.get(link);
        if (feed == null) {
            return null;
        }
        FeedFrame.Try sent = feed.identity.tokenKey() == null ? request
                : feed.filter == null ? null : feed.filter.down(request);
        if (sent == null) {
            return new FeedFrame.Tried(request.trial(), request.step(), TrialTally.NOBODY);
        }
        feed.send(sent);
        return null;
    }

    /** The next frame for a connection that has room; null if there is none now. */
    public @Nullable FeedFrame next(long now, long link) {
        FollowerFeed feed = feeds.get(link);
        if (feed != null && feed.isUndecided()) {
            decide(now, feed);
        }
        return feed == null ? null : feed.next(now, status);
    }

    public void closed(long now, long link) {
        FollowerFeed feed = feeds.remove(link);
        // The operating system closes the connections of a killed process at once, so a timeout more likely means a network
        // failure. Healthy followers also leave a source that has referred them elsewhere, or whose state is not confirmed.
        if (feed != null && !feed.isOver(now) && !feed.isReferred() && status != null
                && now - status.confirmedAtMillis() <= FeedTiming.AGE_MILLIS_MAX / 2) {
            census.lost(now, link);
        }
        census.remove(link);
    }

    /** The connections that the host has to close. */
    public List<Long> over(long now) {
        return feeds.entrySet().stream().filter(feed -> feed.getValue().isOver(now)).map(Map.Entry::getKey).toList();
    }

    /** The instances that follow this node, at any distance. */
    public FollowerCensus census() {
        return census;
    }

    /**
     * Sends a request to one of the followers that have this build on them or below them. The host gets the answer as a frame.
     *
     * @return its connection; {@link ReturnAddress#OWN} if there is none
     */
    public long ask(long id, long timeoutMillis, FeedRequest.Check request) {
        // A follower that hangs is silent: another one is asked then.
        FollowerFeed latest = census.linksTo(request.build()).stream().map(link -> Objects.requireNonNull(feeds.get(link)))
                .max(Comparator.comparingLong(feed -> feed.receivedAtMillis)).orElse(null);
        if (latest == null) {
            return ReturnAddress.OWN;
        }
        latest.send(new FeedFrame.Ask(id, timeoutMillis, latest.filter == null ? request : latest.filter.down(request)));
        return latest.link;
    }

    /** Whether the followers can get {@code revision} from this node. */
    public boolean has(long revision) {
        return status != null && status.state().revision() >= revision;
    }

    /**
     * Asks the followers whether their applications use a revision, unless it has nothing for them. The host gets the answers
     * as frames.
     *
     * @param request about a revision that this node {@link #has}
     * @param among the connections that may be asked
     * @return the connections of those that will answer. For the others, only their reports are known
     */
    public List<Long> ask(long id, long timeoutMillis, FeedRequest.Await request, Set<Long> among) {
        List<FollowerFeed> asked = census.linksThatAwait().stream().filter(among::contains)
                .map(link -> Objects.requireNonNull(feeds.get(link))).filter(feed -> feed.isConcernedBy(request.revision()))
                .toList();
        asked.forEach(feed -> feed.send(new FeedFrame.Ask(id, timeoutMillis, request)));
        return asked.stream().map(feed -> feed.link).toList();
    }

    /** The followers by connection, for {@link #awaited}. */
    public SortedMap<Long, FeedFrame.Report> belowByLink() {
        SortedMap<Long, FeedFrame.Report> below = new TreeMap<>();
        feeds.keySet().forEach(link -> below.put(link, census.total(link)));
        return below;
    }

    /** How many followers have {@code revision} now, of those connected at the time of a {@link FeedRequest.Await}. */
    public FeedResponse.Awaited awaited(long revision, SortedMap<Long, FeedFrame.Report> then) {
        return then.entrySet().stream().map(link -> {
            long count = link.getValue().followers();
            FollowerFeed feed = feeds.get(link.getKey());
            boolean isBehind = feed != null && census.total(feed.link).lowestRevision() < revision
                    && (!has(revision) || feed.isConcernedBy(revision));
            return new FeedResponse.Awaited(count, isBehind ? count : 0, feed == null ? count : 0);
        }).reduce(FeedResponse.Awaited.NOBODY, FeedResponse.Awaited::and);
    }
}
