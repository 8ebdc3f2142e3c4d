package io.quarkiverse.raftconfig.cluster.follow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The followers that a node serves, by their connections. Not thread-safe.
 * <p>
 * The host calls {@link #next} for each connection that has room, until it returns null: after each call of another method, and
 * at least twice in {@link Timing#ALIVE_MILLIS}.
 * <p>
 * A node with enough followers refers others to those of its followers that serve. So the tree grows downwards. A follower that
 * serves takes the place of one that doesn't: otherwise the tree could not grow any more.
 */
public final class Serving {
    private static final int REFERRED_MAX = 32;

    private final SortedMap<Long, Feed> feeds = new TreeMap<>();
    private final FollowerCensus census = new FollowerCensus();
    private @Nullable FeedStatus status;
    private int followersMax;
    private List<String> others = List.of();

    public Serving(int followersMax) {
        this.followersMax = followersMax;
    }

    /**
     * Shows {@code now} to the followers. A member calls this when its state has changed, and every
     * {@link Timing#ALIVE_MILLIS}.
     */
    public void publish(FeedStatus now) {
        status = now;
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
        List<Feed> served = served();
        for (Feed feed : served.subList(Math.min(served.size(), followersMax), served.size())) {
            refer(now, feed, referral());
        }
    }

    /**
     * Handles a frame of a follower.
     *
     * @param link of the connection; at least 1, and never used again
     * @param mayServe whether the other side has shown that it may serve others
     * @return a question that the host of a member answers, or passes to {@link Following#step}
     */
    public FollowInput.@Nullable Ask received(long now, long link, Frame frame, boolean mayServe) {
        Feed feed = feeds.get(link);
        if (frame instanceof Frame.Follow follow && feed == null) {
            accept(now, link, mayServe ? follow : new Frame.Follow(follow.follower(), null));
        } else if (feed != null) {
            feed.receivedAtMillis = now;
            if (frame instanceof Frame.Resume resume) {
                feed.resume(resume);
            } else if (frame instanceof Frame.Ask ask) {
                return new FollowInput.Ask(new Ticket(link, ask.id()), ask.timeoutMillis(), ask.question());
            } else {
                census.received(link, frame, mayServe);
            }
        }
        return null;
    }

    private void accept(long now, long link, Frame.Follow follow) {
        List<Feed> served = served();
        Feed feed = new Feed(now, link, follow);
        feeds.put(link, feed);
        census.add(link);
        if (status == null) {
            refer(now, feed, others);
        } else if (served.size() >= followersMax) {
            Feed leaf = follow.address() == null ? null
                    : served.stream().filter(it -> it.follower.address() == null).findFirst().orElse(null);
            if (leaf == null) {
                refer(now, feed, referral());
            } else {
                refer(now, leaf, List.of(Objects.requireNonNull(follow.address())));
            }
        }
    }

    private void refer(long now, Feed feed, List<String> addresses) {
        feed.refer(now, addresses);
        if (feed.isRefused()) {
            census.remove(feed.link);
        }
    }

    private List<Feed> served() {
        return new ArrayList<>(feeds.values().stream().filter(feed -> !feed.isReferred()).toList());
    }

    /** Where there is most room. */
    private List<String> referral() {
        List<String> serving = served().stream().filter(feed -> feed.follower.address() != null)
                .sorted(Comparator.comparingLong(feed -> census.total(feed.link).followers()))
                .map(feed -> Objects.requireNonNull(feed.follower.address())).limit(REFERRED_MAX).toList();
        return serving.isEmpty() || followersMax == 0 ? others : serving;
    }

    /** The answer to a question of {@link #received}. Ignored if the follower has left. */
    public void answer(Ticket ticket, Reply reply) {
        send(ticket.link(), new Frame.Answer(ticket.id(), reply));
    }

    /** Sends an answer, or a frame of a trial. Ignored if the follower has left. */
    public void send(long link, Frame frame) {
        Feed feed = feeds.get(link);
        if (feed != null) {
            feed.send(frame);
        }
    }

    /** The next frame for a connection that has room; null if there is none now. */
    public @Nullable Frame next(long now, long link) {
        Feed feed = feeds.get(link);
        return feed == null ? null : feed.next(now, status);
    }

    public void closed(long link) {
        feeds.remove(link);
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
     * Sends a question to one of the followers that have this build on them or below them. The host gets the answer as a frame.
     *
     * @return its connection; {@link Ticket#OWN} if there is none
     */
    public long ask(long id, long timeoutMillis, Question.Check question) {
        // A follower that hangs is silent: another one is asked then.
        Feed latest = census.linksTo(question.build()).stream().map(link -> Objects.requireNonNull(feeds.get(link)))
                .max(Comparator.comparingLong(feed -> feed.receivedAtMillis)).orElse(null);
        if (latest == null) {
            return Ticket.OWN;
        }
        latest.send(new Frame.Ask(id, timeoutMillis, question));
        return latest.link;
    }

    /**
     * Asks the followers whether their applications use a revision. The host gets the answers as frames.
     *
     * @return the connections of those that will answer. For the others, only their reports are known
     */
    public List<Long> ask(long id, long timeoutMillis, Question.Await question) {
        List<Long> links = census.linksThatAwait();
        links.forEach(link -> send(link, new Frame.Ask(id, timeoutMillis, question)));
        return links;
    }

    /** The followers by connection, for {@link #awaited}. */
    public SortedMap<Long, Frame.Report> belowByLink() {
        SortedMap<Long, Frame.Report> below = new TreeMap<>();
        feeds.keySet().forEach(link -> below.put(link, census.total(link)));
        return below;
    }

    /** How many followers have {@code revision} now, of those connected at the time of a {@link Question.Await}. */
    public Reply.Awaited awaited(long revision, SortedMap<Long, Frame.Report> then) {
        return then.entrySet().stream().map(link -> {
            long count = link.getValue().followers();
            boolean isBehind = census.total(link.getKey()).lowestRevision() < revision;
            return new Reply.Awaited(count, isBehind ? count : 0, feeds.containsKey(link.getKey()) ? 0 : count);
        }).reduce(Reply.Awaited.NOBODY, Reply.Awaited::and);
    }
}
