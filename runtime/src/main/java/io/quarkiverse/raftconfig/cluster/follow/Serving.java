package io.quarkiverse.raftconfig.cluster.follow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Outdated;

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
    private @Nullable FeedStatus status;
    private int followersMax;
    private List<String> others = List.of();
    /** Null if it must be computed again. */
    private @Nullable SortedSet<Build> builds;
    /** Null if it must be computed again. */
    private @Nullable Outdated outdated;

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
        builds = null;
        followersMax = newFollowersMax;
        others = List.copyOf(newOthers);
        List<Feed> served = served();
        for (Feed feed : served.subList(Math.min(served.size(), followersMax), served.size())) {
            feed.refer(now, referral());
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
            } else if (frame instanceof Frame.Report report) {
                feed.reported = report.below();
            } else if (frame instanceof Frame.Builds report) {
                // Only a follower that may serve has others below it.
                builds = null;
                feed.announced = List.copyOf(Build.limited(report.builds().stream().limit(mayServe ? Long.MAX_VALUE : 1)));
            } else if (frame instanceof Frame.Pending pending) {
                outdated = null;
                feed.outdated = mayServe ? pending.outdated() : Outdated.of(pending.outdated().byName().keySet());
            } else if (frame instanceof Frame.Census census) {
                feed.counted = mayServe ? census
                        : Frame.Census.sum(census.builds().entrySet().stream().limit(1)
                                .map(it -> Frame.Census.of(it.getKey(), it.getValue().single(it.getValue().lowestRevision()))));
            } else if (frame instanceof Frame.Ask ask) {
                return new FollowInput.Ask(new Ticket(link, ask.id()), ask.timeoutMillis(), ask.question());
            }
        }
        return null;
    }

    private void accept(long now, long link, Frame.Follow follow) {
        List<Feed> served = served();
        builds = null;
        Feed feed = new Feed(now, follow);
        feeds.put(link, feed);
        if (status == null) {
            feed.refer(now, others);
        } else if (served.size() >= followersMax) {
            Feed leaf = follow.address() == null ? null
                    : served.stream().filter(it -> it.follower.address() == null).findFirst().orElse(null);
            if (leaf == null) {
                feed.refer(now, referral());
            } else {
                leaf.refer(now, List.of(Objects.requireNonNull(follow.address())));
            }
        }
    }

    private List<Feed> served() {
        return new ArrayList<>(feeds.values().stream().filter(feed -> !feed.isReferred()).toList());
    }

    /** Where there is most room. */
    private List<String> referral() {
        List<String> serving = served().stream().filter(feed -> feed.follower.address() != null)
                .sorted(Comparator.comparingLong(feed -> feed.below().followers()))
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
        builds = null;
        outdated = null;
        feeds.remove(link);
    }

    /** The connections that the host has to close. */
    public List<Long> over(long now) {
        return feeds.entrySet().stream().filter(feed -> feed.getValue().isOver(now)).map(Map.Entry::getKey).toList();
    }

    /** How many followers there are below this node, at any distance. */
    public SubtreeSummary below() {
        return feeds.values().stream().map(Feed::below).reduce(SubtreeSummary.NONE, SubtreeSummary::and);
    }

    /** The followers below this node, at any distance, that use older values until they restart. */
    public Outdated outdated() {
        Outdated all = outdated;
        if (all == null) {
            all = feeds.values().stream().map(feed -> feed.outdated).reduce(Outdated.NONE, Outdated::and);
            outdated = all;
        }
        return all;
    }

    /** The instances that follow this node, at any distance. */
    public Frame.Census census() {
        return Frame.Census.sum(feeds.values().stream().map(Feed::census));
    }

    /** The builds of applications that follow this node, at any distance; see {@link Build#limited}. */
    public SortedSet<Build> builds() {
        SortedSet<Build> all = builds;
        if (all == null) {
            all = Collections.unmodifiableSortedSet(
                    Build.limited(feeds.values().stream().flatMap(feed -> feed.builds().stream()).sorted()));
            builds = all;
        }
        return all;
    }

    /**
     * Sends a question to one of the followers that have this build on them or below them. The host gets the answer as a frame.
     *
     * @return its connection; {@link Ticket#OWN} if there is none
     */
    public long ask(long id, long timeoutMillis, Question.Check question) {
        // A follower that hangs is silent: another one is asked then.
        Map.Entry<Long, Feed> latest = feeds.entrySet().stream()
                .filter(feed -> feed.getValue().builds().contains(question.build()))
                .max(Comparator.comparingLong(feed -> feed.getValue().receivedAtMillis)).orElse(null);
        if (latest == null) {
            return Ticket.OWN;
        }
        latest.getValue().send(new Frame.Ask(id, timeoutMillis, question));
        return latest.getKey();
    }

    /** The followers by connection, for {@link #awaited}. */
    public SortedMap<Long, SubtreeSummary> belowByLink() {
        SortedMap<Long, SubtreeSummary> below = new TreeMap<>();
        feeds.forEach((link, feed) -> below.put(link, feed.below()));
        return below;
    }

    /** How many followers have {@code revision} now, of those connected at the time of a {@link Question.Await}. */
    public Reply.Awaited awaited(long revision, SortedMap<Long, SubtreeSummary> then) {
        return then.entrySet().stream().map(link -> {
            long count = link.getValue().followers();
            Feed feed = feeds.get(link.getKey());
            return new Reply.Awaited(count, feed != null && feed.below().lowestRevision() < revision ? count : 0,
                    feed == null ? count : 0);
        }).reduce(Reply.Awaited.NOBODY, Reply.Awaited::and);
    }
}
