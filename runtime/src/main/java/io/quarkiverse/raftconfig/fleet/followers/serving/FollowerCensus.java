package io.quarkiverse.raftconfig.fleet.followers.serving;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.OutdatedInstances;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.KnownCensus;
import io.quarkiverse.raftconfig.fleet.followers.StartTable;

/**
 * All that a node knows about the instances that follow it, directly or through others. Not thread-safe.
 * <p>
 * Each direct follower reports for itself and for those below it. It uses five frames, because they change at different rates:
 *
 * <pre>
 * Report    how many, and their lowest revision     {@link #total}
 * Builds    which builds can be asked               {@link #builds}, {@link #buildConstraints}
 * Pending   how many need a restart                 {@link #outdated}
 * Census    the condition of each build             {@link #instances}
 * Starts    how their starts have ended             {@link #starts}
 * </pre>
 */
public final class FollowerCensus {
    /** How long the followers of a lost follower count as {@link #orphans}. Nobody reports that they have found another one. */
    static final long ORPHANED_MILLIS = 300_000;

    private final SortedMap<Long, Subtree> byLink = new TreeMap<>();
    /** By the {@link Subtree#source} that they have followed. */
    private final Map<String, Orphans> orphans = new TreeMap<>();
    private final StartTable starts = new StartTable();
    private final RejectedHolders rejected = new RejectedHolders();
    /** Null if it must be computed again. */
    private @Nullable SortedSet<ApplicationBuild> builds;
    /** Null if it must be computed again. */
    private @Nullable SortedMap<ApplicationBuild, BuildConstraints> buildConstraints;
    /** Null if it must be computed again. */
    private @Nullable OutdatedInstances outdated;

    private record Orphans(long count, long untilMillis) {
    }

    /** One direct follower, with those below it. Until it reports, it is one unknown instance without a state. */
    private static final class Subtree {
        final FollowerFeed feed;
        FeedFrame.Report total = new FeedFrame.Report(1, 0);
        /** Empty before its first frames, so that a follower that moves here leaves no write unchecked. */
        FeedFrame.Builds announced = new FeedFrame.Builds(List.of());
        OutdatedInstances outdated = OutdatedInstances.NONE;
        KnownCensus known = KnownCensus.NONE;
        /** Of the direct follower. */
        @Nullable
        InstanceStart start;

        Subtree(FollowerFeed feed) {
            this.feed = feed;
        }

        /** Identifies the direct follower to those below it. An address stays the same after a restart. */
        String source() {
            return Objects.requireNonNullElse(feed.follower.address(), String.valueOf(feed.follower.follower()));
        }

        long below() {
            return feed.identity.mayServe() ? Math.max(0, total.followers() - 1) : 0;
        }

        FeedFrame.Report total() {
            return feed.filter == null ? total
                    : new FeedFrame.Report(total.followers(), feed.effectiveRevision(total.lowestRevision()));
        }

        FeedFrame.Census instances() {
            // A holder counts as current if the later revisions have nothing for it, even before it reports them.
            return instancesOrUnknown()
                    .map(it -> feed.withCredentials(feed.filter == null ? it : it.at(total().lowestRevision())));
        }

        /** A follower whose application starts reports only how many there are. */
        private FeedFrame.Census instancesOrUnknown() {
            return total.followers() == 0 || !known.last().builds().isEmpty() ? known.instances()
                    : FeedFrame.Census.of(ApplicationBuild.UNKNOWN,
                            BuildInstances.of(total.followers(), total.lowestRevision()));
        }
    }

    public FollowerCensus() {
    }

    public void add(FollowerFeed feed) {
        byLink.put(feed.link, new Subtree(feed));
    }

    public void remove(long link) {
        if (byLink.remove(link) != null) {
            builds = null;
            buildConstraints = null;
            outdated = null;
        }
    }

    /**
     * Records one of the five frames. Ignores other frames, and those of a follower that is not counted.
     *
     * @param mayServe whether the follower can have others below it. If not, its builds and their conditions count as those of
     *        one instance
     */
    public void received(long now, long link, FeedFrame frame, boolean mayServe) {
        Subtree subtree = byLink.get(link);
        if (subtree == null) {
            return;
        }
        switch (frame) {
            case FeedFrame.Report report -> {
                subtree.total = report;
                subtree.known = subtree.known.after(report);
            }
            case FeedFrame.Builds announced -> {
                subtree.announced = mayServe
                        ? new FeedFrame.Builds(List.copyOf(ApplicationBuild.limited(announced.builds().stream())),
                                announced.buildConstraints())
                        : firstBuild(announced);
                builds = null;
                buildConstraints = null;
            }
            case FeedFrame.Pending pending -> {
                subtree.outdated = mayServe ? pending.outdated() : OutdatedInstances.of(pending.outdated().byName().keySet());
                outdated = null;
            }
            case FeedFrame.Census census -> subtree.known = KnownCensus.of(mayServe ? census : firstInstance(census));
            case FeedFrame.Starts reported -> {
                if (reported.own() != null) {
                    subtree.start = reported.own();
                    starts.add(now, reported.own());
                }
                if (mayServe) {
                    reported.others().forEach(start -> starts.add(now, start));
                }
            }
            default -> {
            }
        }
    }

    /** The connection of a direct follower has ended without a known reason. Those below it may still run. */
    void lost(long now, long link) {
        Subtree subtree = byLink.get(link);
        if (subtree != null && subtree.start != null && !subtree.start.outcome().isFinal()) {
            starts.add(now, subtree.start.with(InstanceStart.Outcome.LOST));
        }
    }

    /** The connection of a direct follower has ended without a hand-over, so those below it may have lost their source. */
    public void orphanBelow(long now, long link) {
        Subtree subtree = byLink.get(link);
        if (subtree != null && subtree.below() > 0) {
            orphans.values().removeIf(it -> it.untilMillis <= now);
            orphans.merge(subtree.source(), new Orphans(subtree.below(), now + ORPHANED_MILLIS),
                    (earlier, later) -> new Orphans(Math.max(earlier.count, later.count), later.untilMillis));
        }
    }

    /** How many instances were below a follower that was lost lately, and are not back below it. Their values are unknown. */
    public long orphans(long now) {
        orphans.values().removeIf(it -> it.untilMillis <= now);
        return orphans.entrySet().stream().mapToLong(lost -> Math.max(0, lost.getValue().count - byLink.values().stream()
                .filter(it -> it.below() > 0 && it.source().equals(lost.getKey())).mapToLong(Subtree::below).sum())).sum();
    }

    /** A process has come with a token that the store does not have. */
    void rejected(long now, long process, String tokenId) {
        rejected.add(now, process, tokenId);
    }

    /** Forgets the rejected processes that no longer dial. */
    public void expire(long now) {
        rejected.expire(now);
    }

    /** Unlike the other views, it also has instances that have left. */
    public StartTable starts() {
        return starts;
    }

    /** Without the constraints of other builds, which would restrict the writes for other applications. */
    private static FeedFrame.Builds firstBuild(FeedFrame.Builds announced) {
        List<ApplicationBuild> first = announced.builds().stream().limit(1).toList();
        SortedMap<ApplicationBuild, BuildConstraints> own = new TreeMap<>(announced.buildConstraints());
        own.keySet().retainAll(first);
        return new FeedFrame.Builds(first, own);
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

    /** See {@link ApplicationBuild#limited}. */
    public SortedSet<ApplicationBuild> builds() {
        SortedSet<ApplicationBuild> all = builds;
        if (all == null) {
            all = Collections.unmodifiableSortedSet(
                    ApplicationBuild.limited(byLink.values().stream().flatMap(it -> it.announced.builds().stream()).sorted()));
            builds = all;
        }
        return all;
    }

    /** Of the {@link #builds}, as far as they are announced. */
    public SortedMap<ApplicationBuild, BuildConstraints> buildConstraints() {
        SortedMap<ApplicationBuild, BuildConstraints> all = buildConstraints;
        if (all == null) {
            all = BuildConstraints.sum(byLink.values().stream().map(it -> it.announced.buildConstraints()));
            buildConstraints = all;
        }
        return all;
    }

    /** The direct followers that answer a {@code FeedRequest.Await}. */
    List<Long> linksThatAwait() {
        return byLink.entrySet().stream().filter(it -> !it.getValue().announced.buildConstraints().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The direct followers that have {@code build}, themselves or below them. */
    List<Long> linksTo(ApplicationBuild build) {
        return byLink.entrySet().stream().filter(it -> it.getValue().announced.builds().contains(build)).map(Map.Entry::getKey)
                .toList();
    }

    /** The direct followers that have {@code application}, with their instances: at least one of each announced build. */
    public SortedMap<Long, FeedFrame.Census> instancesByLink(String application) {
        SortedMap<Long, FeedFrame.Census> found = new TreeMap<>();
        byLink.forEach((link, subtree) -> subtree.announced.builds().stream()
                .filter(build -> build.application().equals(application))
                .map(build -> FeedFrame.Census.of(build,
                        subtree.known.instances().builds().getOrDefault(build, BuildInstances.of(1, 0))))
                .forEach(one -> found.merge(link, one, (first, second) -> FeedFrame.Census.sum(Stream.of(first, second)))));
        return found;
    }

    /** The followers that use older values until they restart. */
    public OutdatedInstances outdated() {
        OutdatedInstances all = outdated;
        if (all == null) {
            all = byLink.values().stream().map(it -> it.outdated).reduce(OutdatedInstances.NONE, OutdatedInstances::and);
            outdated = all;
        }
        return all;
    }

    /** By build. Unlike the other views, this is too slow to be read after each write. */
    public FeedFrame.Census instances() {
        return FeedFrame.Census
                .sum(Stream.concat(Stream.of(rejected.census()), byLink.values().stream().map(Subtree::instances)));
    }
}
