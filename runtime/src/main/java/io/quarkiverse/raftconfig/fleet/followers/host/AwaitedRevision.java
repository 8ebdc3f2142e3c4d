package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse.Awaited;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;

/** One write that waits until the followers of this node use it. */
final class AwaitedRevision extends FollowerPoll<Awaited> {
    private final FeedProtocol feedProtocol;
    private final long revision;
    private final long deadlineMillis;
    /** By link, the followers that were not asked. Their reports show when they have the revision, but not their beans. */
    private final SortedMap<Long, FeedFrame.Report> reporting;
    private final long orphans;
    private boolean hasAsked;

    /** Waits for the followers that are connected now. Those below a follower that was lost lately count as lost. */
    AwaitedRevision(FeedProtocol feedProtocol, long id, long revision, long now, long timeoutMillis,
            CompletableFuture<Awaited> result) {
        super(id, result);
        this.feedProtocol = feedProtocol;
        this.revision = revision;
        this.deadlineMillis = now + timeoutMillis;
        this.reporting = feedProtocol.belowByLink();
        this.orphans = feedProtocol.census().orphans(now);
    }

    /** Asks the followers once this node has the revision. Only then does it know which of them the revision concerns. */
    @Override
    void askIfPossible(long now) {
        if (!hasAsked && now < deadlineMillis && feedProtocol.has(revision)) {
            hasAsked = true;
            for (long link : feedProtocol.ask(id, deadlineMillis - now, new FeedRequest.Await(revision), reporting.keySet())) {
                long count = Objects.requireNonNull(reporting.remove(link)).followers();
                expect(link, new Awaited(count, 0, count), new Awaited(count, count, 0));
            }
        }
    }

    @Override
    @Nullable
    Awaited read(FeedResponse response, boolean mayServe) {
        if (!(response instanceof Awaited awaited)) {
            return null;
        }
        return mayServe ? awaited : new Awaited(1, Math.min(1, awaited.behind()), 0, awaited.stale());
    }

    @Override
    Awaited combine(Stream<Awaited> all) {
        return all.reduce(new Awaited(orphans, 0, orphans), Awaited::and).and(feedProtocol.awaited(revision, reporting));
    }

    @Override
    boolean waitsForOthers() {
        return feedProtocol.awaited(revision, reporting).behind() != 0;
    }
}
