package io.quarkiverse.raftconfig.cluster.node.feed;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.follow.FollowEffects;
import io.quarkiverse.raftconfig.cluster.follow.FollowInput;
import io.quarkiverse.raftconfig.cluster.follow.Question;
import io.quarkiverse.raftconfig.cluster.follow.Reply;
import io.quarkiverse.raftconfig.cluster.follow.Ticket;
import io.quarkiverse.raftconfig.cluster.ports.Loop;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;

/** What the application of a follower asks the members. Lives on the loop; questions can come from any thread. */
final class Questions {
    private final Loop loop;
    private final Consumer<FollowInput> inputs;
    private final Map<Ticket, CompletableFuture<Reply>> open = new TreeMap<>();
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();
    private long last;
    /** Why nothing can be asked now; null if it can. */
    private @Nullable String obstacle = "this node does not follow a member yet";

    Questions(Loop loop, Consumer<FollowInput> inputs) {
        this.loop = loop;
        this.inputs = inputs;
    }

    /** From now on, questions are sent to the members. */
    void begin() {
        obstacle = null;
    }

    /**
     * Asks a member.
     *
     * @return fails with a {@link RequestFailedException}
     */
    <R extends Reply> CompletionStage<R> ask(Question question, long timeoutMillis, Class<R> type) {
        AtomicInteger inProgress = question instanceof Question.Write ? writes : reads;
        inProgress.incrementAndGet();
        return CompletableFuture.completedFuture(question)
                .thenComposeAsync(asked -> ask(asked, timeoutMillis), loop::execute)
                .thenApply(reply -> resultOf(reply, type)).whenComplete((done, failure) -> inProgress.decrementAndGet());
    }

    private CompletableFuture<Reply> ask(Question question, long timeoutMillis) {
        if (obstacle != null) {
            throw new RequestFailedException(RequestFailure.NO_LEADER, obstacle);
        }
        Ticket ticket = new Ticket(Ticket.OWN, ++last);
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        open.put(ticket, reply);
        inputs.accept(new FollowInput.Ask(ticket, timeoutMillis, question));
        return reply;
    }

    private static <R extends Reply> R resultOf(Reply reply, Class<R> type) {
        if (reply instanceof Reply.Failed failed) {
            throw new RequestFailedException(switch (failed.kind()) {
                case UNAVAILABLE -> RequestFailure.NO_LEADER;
                case OUTCOME_UNKNOWN -> RequestFailure.OUTCOME_UNKNOWN;
                case STORE_FULL -> RequestFailure.STORE_FULL;
                case TOO_MANY_REQUESTS -> RequestFailure.TOO_MANY_REQUESTS;
                case REFUSED -> RequestFailure.CONFLICT;
            }, failed.reason());
        }
        if (!type.isInstance(reply)) {
            throw new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN, "a member has answered another question");
        }
        return type.cast(reply);
    }

    /** Returns whether this was the answer to a question of this application. */
    boolean answered(FollowEffects.Answered answer) {
        CompletableFuture<Reply> asked = open.remove(answer.ticket());
        return asked != null && asked.complete(answer.reply());
    }

    /** All open questions fail, and all that come later. */
    void stop(String reason) {
        obstacle = reason;
        List.copyOf(open.values()).forEach(it -> it.complete(new Reply.Failed(Reply.QuestionFailure.OUTCOME_UNKNOWN, reason)));
        open.clear();
    }

    /** From any thread. */
    int writesInProgress() {
        return writes.get();
    }

    /** From any thread. */
    int readsInProgress() {
        return reads.get();
    }
}
