package io.quarkiverse.raftconfig.cluster.node.feed;

import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.quarkiverse.raftconfig.cluster.follow.Frame;
import io.quarkiverse.raftconfig.cluster.follow.Question;
import io.quarkiverse.raftconfig.cluster.follow.Reply;
import io.quarkiverse.raftconfig.cluster.follow.Serving;

/** One write that waits until the followers of this node use it. Lives on the loop. */
final class AwaitedRevision {
    private final Serving serving;
    private final long id;
    private final long revision;
    private final long deadlineMillis;
    private final CompletableFuture<Reply.Awaited> result;
    /** By link, the followers that were not asked. Their reports show when they have the revision, but not their beans. */
    private final SortedMap<Long, Frame.Report> reporting;
    /** By link, the followers that were asked, and have not answered. */
    private final SortedMap<Long, Frame.Report> open = new TreeMap<>();
    private Reply.Awaited answered = Reply.Awaited.NOBODY;
    private boolean hasAsked;

    /**
     * Waits for the followers that are connected now.
     *
     * @param id of the question; unique on each link
     */
    AwaitedRevision(Serving serving, long id, long revision, long now, long timeoutMillis,
            CompletableFuture<Reply.Awaited> result) {
        this.serving = serving;
        this.id = id;
        this.revision = revision;
        this.deadlineMillis = now + timeoutMillis;
        this.result = result;
        this.reporting = serving.belowByLink();
    }

    /** Asks the followers once this node has the revision. Only then does it know which of them the revision concerns. */
    void askIfPossible(long now) {
        if (!hasAsked && now < deadlineMillis && serving.has(revision)) {
            hasAsked = true;
            serving.ask(id, deadlineMillis - now, new Question.Await(revision), reporting.keySet())
                    .forEach(link -> open.put(link, Objects.requireNonNull(reporting.remove(link))));
        }
    }

    /**
     * Ignores the answer to another question.
     *
     * @param mayServe whether the follower can have others below it. If not, it counts as one
     */
    void received(long link, Frame.Answer answer, boolean mayServe) {
        if (answer.id() == id && answer.reply() instanceof Reply.Awaited awaited && open.remove(link) != null) {
            answered = answered
                    .and(mayServe ? awaited : new Reply.Awaited(1, Math.min(1, awaited.behind()), 0, awaited.stuck()));
        }
    }

    void closed(long link) {
        Frame.Report lost = open.remove(link);
        if (lost != null) {
            answered = answered.and(new Reply.Awaited(lost.followers(), 0, lost.followers()));
        }
    }

    /** Completes the result if nobody is left to wait for, or the time is up. Returns whether it is complete. */
    boolean completeIfOver(long now) {
        if (now >= deadlineMillis || (open.isEmpty() && serving.awaited(revision, reporting).behind() == 0)) {
            complete();
        }
        return result.isDone();
    }

    void complete() {
        long silent = open.values().stream().mapToLong(Frame.Report::followers).sum();
        result.complete(answered.and(serving.awaited(revision, reporting)).and(new Reply.Awaited(silent, silent, 0)));
    }
}
