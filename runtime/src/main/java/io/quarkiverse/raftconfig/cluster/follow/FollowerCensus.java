package io.quarkiverse.raftconfig.cluster.follow;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Caveats;
import io.quarkiverse.raftconfig.cluster.ask.model.Instances;
import io.quarkiverse.raftconfig.cluster.ask.model.Outdated;

/**
 * All that a node knows about the instances that follow it, directly or through others. Not thread-safe.
 * <p>
 * Each direct follower reports for itself and for those below it. It uses four frames, because they change at different rates,
 * and earlier versions send only some of them:
 *
 * <pre>
 * Report    how many, and their lowest revision     {@link #total}
 * Builds    which builds can be asked               {@link #builds}, {@link #caveats}
 * Pending   how many need a restart                 {@link #outdated}
 * Census    the condition of each build             {@link #instances}
 * </pre>
 */
public final class FollowerCensus {
    private final SortedMap<Long, Subtree> byLink = new TreeMap<>();
    /** Null if it must be computed again. */
    private @Nullable SortedSet<Build> builds;
    /** Null if it must be computed again. */
    private @Nullable SortedMap<Build, Caveats> caveats;
    /** Null if it must be computed again. */
    private @Nullable Outdated outdated;

    /** One direct follower, with those below it. Until it reports, it is one unknown instance without a state. */
    private static final class Subtree {
        final FollowerFeed feed;
        FeedFrame.Report total = new FeedFrame.Report(1, 0);
        FeedFrame.Builds announced;
        Outdated outdated = Outdated.NONE;
        FeedFrame.Census instances = FeedFrame.Census.EMPTY;

        Subtree(FollowerFeed feed) {
            this.feed = feed;
            this.announced = feed.filter == null ? new FeedFrame.Builds(List.of(Build.UNKNOWN)) : feed.filter.starting();
        }

        FeedFrame.Report total() {
            return feed.filter == null ? total
                    : new FeedFrame.Report(total.followers(), feed.effectiveRevision(total.lowestRevision()));
        }

        FeedFrame.Census instances() {
            return instancesOrUnknown().map(it -> feed.withCredentials(it.at(feed.effectiveRevision(it.lowestRevision()))));
        }

        /** A follower of an earlier version reports only how many there are. */
        private FeedFrame.Census instancesOrUnknown() {
            return total.followers() == 0 || !instances.builds().isEmpty() ? instances
                    : FeedFrame.Census.of(Build.UNKNOWN, Instances.of(total.followers(), total.lowestRevision()));
        }
    }

    FollowerCensus() {
    }

    void add(FollowerFeed feed) {
        byLink.put(feed.link, new Subtree(feed));
        builds = null;
    }

    void remove(long link) {
        if (byLink.remove(link) != null) {
            builds = null;
            caveats = null;
            outdated = null;
        }
    }

    /**
     * Records one of the four frames. Ignores other frames, and those of a follower that is not counted.
     *
     * @param mayServe whether the follower can have others below it. If not, its builds and their conditions count as those of
     *        one instance
     */
    void received(long link, FeedFrame frame, boolean mayServe) {
        Subtree subtree = byLink.get(link);
        if (subtree == null) {
            return;
        }
        if (frame instanceof FeedFrame.Report report) {
            subtree.total = report;
        } else if (frame instanceof FeedFrame.Builds announced) {
            subtree.announced = new FeedFrame.Builds(
                    List.copyOf(Build.limited(announced.builds().stream().limit(mayServe ? Long.MAX_VALUE : 1))),
                    announced.caveats());
            builds = null;
            caveats = null;
        } else if (frame instanceof FeedFrame.Pending pending) {
            subtree.outdated = mayServe ? pending.outdated() : Outdated.of(pending.outdated().byName().keySet());
            outdated = null;
        } else if (frame instanceof FeedFrame.Census census) {
            subtree.instances = mayServe ? census : firstInstance(census);
        }
    }

    private static FeedFrame.Census firstInstance(FeedFrame.Census census) {
        return FeedFrame.Census.sum(census.builds().entrySet().stream().limit(1)
                .map(it -> FeedFrame.Census.of(it.getKey(), it.getValue().single(it.getValue().lowestRevision()))));
    }

    /** How many followers there are, and the lowest revision among them. */
    public FeedFrame.Report total() {
        return byLink.values().stream().map(Subtree::total).reduce(FeedFrame.Report.NONE, FeedFrame.Report::and);
    }

    /** The same for one direct follower, with those below it. */
    FeedFrame.Report total(long link) {
        Subtree subtree = byLink.get(link);
        return subtree == null ? FeedFrame.Report.NONE : subtree.total();
    }

    /** See {@link Build#limited}. */
    public SortedSet<Build> builds() {
        SortedSet<Build> all = builds;
        if (all == null) {
            all = Collections.unmodifiableSortedSet(
                    Build.limited(byLink.values().stream().flatMap(it -> it.announced.builds().stream()).sorted()));
            builds = all;
        }
        return all;
    }

    /** Of the {@link #builds}, as far as they are announced. */
    public SortedMap<Build, Caveats> caveats() {
        SortedMap<Build, Caveats> all = caveats;
        if (all == null) {
            all = Caveats.sum(byLink.values().stream().map(it -> it.announced.caveats()));
            caveats = all;
        }
        return all;
    }

    /** The direct followers that answer a {@link FeedRequest.Await}. */
    List<Long> linksThatAwait() {
        return byLink.entrySet().stream().filter(it -> !it.getValue().announced.caveats().isEmpty()).map(Map.Entry::getKey)
                .toList();
    }

    /** The direct followers that have {@code build}, themselves or below them. */
    List<Long> linksTo(Build build) {
        return byLink.entrySet().stream().filter(it -> it.getValue().announced.builds().contains(build)).map(Map.Entry::getKey)
                .toList();
    }

    /** The followers that use older values until they restart. */
    public Outdated outdated() {
        Outdated all = outdated;
        if (all == null) {
            all = byLink.values().stream().map(it -> it.outdated).reduce(Outdated.NONE, Outdated::and);
            outdated = all;
        }
        return all;
    }

    /** By build. Unlike the other views, this is too slow to be read after each write. */
    public FeedFrame.Census instances() {
        return FeedFrame.Census.sum(byLink.values().stream().map(Subtree::instances));
    }
}
