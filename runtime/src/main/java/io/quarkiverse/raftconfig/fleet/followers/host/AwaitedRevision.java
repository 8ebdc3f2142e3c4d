package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;

/** One write that waits until the followers of this node use it. Lives on the loop. */
final class AwaitedRevision {
    private final FeedProtocol feedProtocol;
    private final long id;
    private final long revision;
    private final long deadlineMillis;
    private final CompletableFuture<FeedResponse.Awaited> result;
    /** By link, the followers that were not asked. Their reports show when they have the revision, but not their beans. */
    private final SortedMap<Long, FeedFrame.Report> reporting;
    /** By link, the followers that were asked, and have not answered. */
    private final SortedMap<Long, FeedFrame.Report> open = new TreeMap<>();
    private FeedResponse.Awaited answered;
    private boolean hasAsked;

    /**
     * Waits for the followers that are connected now. Those below a follower that was lost lately count as lost.
     *
     * @param id of the request; unique on each link
     */
    AwaitedRevision(FeedProtocol feedProtocol, long id, long revision, long now, long timeoutMillis,
            CompletableFuture<FeedResponse.Awaited> result) {
        this.feedProtocol = feedProtocol;
        this.id = id;
        this.revision = revision;
        this.deadlineMillis = now + timeoutMillis;
        this.result = result;
        this.reporting = feedProtocol.belowByLink();
        long orphans = feedProtocol.census().orphans(now);
        this.answered = new FeedResponse.Awaited(orphans, 0, orphans);
    }

    /** Asks the followers once this node has the revision. Only then does it know which of them the revision concerns. */
    void askIfPossible(long now) {
        if (!hasAsked && now < deadlineMillis && feedProtocol.has(revision)) {
            hasAsked = true;
            feedProtocol.ask(id, deadlineMillis - now, new FeedRequest.Await(revision), reporting.keySet())
                    .forEach(link -> open.put(link, Objects.requireNonNull(reporting.remove(link))));
        }
    }

    /**
     * Ignores the answer to another request.
     *
     * @param mayServe whether the follower can have others below it. If not, it counts as one
     */
    void received(long link, FeedFrame.Answer answer, boolean mayServe) {
        if (answer.id() == id && answer.response() instanceof FeedResponse.Awaited awaited && open.remove(link) != null) {
            answered = answered
                    .and(mayServe ? awaited : new FeedResponse.Awaited(1, Math.min(1, awaited.behind()), 0, awaited.stale()));
        }
    }

    void closed(long link) {
        FeedFrame.Report lost = open.remove(link);
        if (lost != null) {
            answered = answered.and(new FeedResponse.Awaited(lost.followers(), 0, lost.followers()));
        }
    }

    /** Completes the result if nobody is left to wait for, or the time is up. Returns whether it is complete. */
    boolean completeIfOver(long now) {
        if (now >= deadlineMillis || (open.isEmpty() && feedProtocol.awaited(revision, reporting).behind() == 0)) {
            complete();
        }
        return result.isDone();
    }

    void complete() {
        long silent = open.values().stream().mapToLong(FeedFrame.Report::followers).sum();
        result.complete(
                answered.and(feedProtocol.awaited(revision, reporting)).and(new FeedResponse.Awaited(silent, silent, 0)));
    }
}
