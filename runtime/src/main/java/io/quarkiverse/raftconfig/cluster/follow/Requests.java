package io.quarkiverse.raftconfig.cluster.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The questions that a node has sent up, of its own application and of its followers. Each source gets all that are open: a
 * question can be asked twice.
 */
final class Requests {
    /** The most that are open at once. */
    static final int OPEN_MAX = 10_000;

    private final SortedMap<Long, Open> open = new TreeMap<>();
    private final List<FollowEffects.Answered> answered = new ArrayList<>();
    private long lastId;

    /** @param reply null until there is one; then the node waits for a state that fits it */
    private record Open(Ticket ticket, long deadlineMillis, Question question, boolean sent, @Nullable Reply reply) {
    }

    /** Accepts a question. It is sent by {@link #toSend}. */
    void add(long now, FollowInput.Ask ask) {
        if (open.size() >= OPEN_MAX) {
            answered.add(new FollowEffects.Answered(ask.ticket(),
                    new Reply.Failed(Reply.QuestionFailure.TOO_MANY_REQUESTS,
                            "too many requests are in progress on this node")));
        } else {
            open.put(++lastId, new Open(ask.ticket(), now + ask.timeoutMillis(), ask.question(), false, null));
        }
    }

    /**
     * The questions for a source.
     *
     * @param isNewSource whether it has got none yet
     */
    List<Frame> toSend(long now, boolean isNewSource) {
        List<Frame> frames = new ArrayList<>();
        open.replaceAll((id, request) -> {
            if (request.reply != null || (request.sent && !isNewSource)) {
                return request;
            }
            Question question = request.sent && request.question instanceof Question.Write write
                    ? new Question.Write(write.cluster(), write.command(), true)
                    : request.question;
            frames.add(new Frame.Ask(id, Math.max(0, request.deadlineMillis - now), question));
            return new Open(request.ticket, request.deadlineMillis, question, true, null);
        });
        return frames;
    }

    void reply(Frame.Answer answer) {
        open.computeIfPresent(answer.id(),
                (id, old) -> new Open(old.ticket, old.deadlineMillis, old.question, old.sent, answer.reply()));
    }

    /**
     * The questions that have an answer now. The application of this node gets it when {@code status} shows what it is about;
     * a follower waits itself.
     */
    List<FollowEffects.Answered> answers(long now, @Nullable FeedStatus status) {
        open.values().removeIf(request -> {
            Reply reply = request.reply;
            if (reply != null && (request.ticket.link() != Ticket.OWN || isShown(reply, status))) {
                answered.add(new FollowEffects.Answered(request.ticket, reply));
                return true;
            } else if (now >= request.deadlineMillis) {
                answered.add(new FollowEffects.Answered(request.ticket, expired(request)));
                return true;
            }
            return false;
        });
        List<FollowEffects.Answered> all = List.copyOf(answered);
        answered.clear();
        return all;
    }

    private static boolean isShown(Reply reply, @Nullable FeedStatus status) {
        Place place = reply.shownAt();
        return place == null || (status != null && status.has(place));
    }

    private static Reply expired(Open request) {
        if (request.reply != null) {
            return new Reply.Failed(
                    request.question instanceof Question.Write ? Reply.QuestionFailure.OUTCOME_UNKNOWN
                            : Reply.QuestionFailure.UNAVAILABLE,
                    "this node did not receive the state with the result in time");
        }
        return request.sent && request.question instanceof Question.Write
                ? new Reply.Failed(Reply.QuestionFailure.OUTCOME_UNKNOWN, "no member has answered in time")
                : new Reply.Failed(Reply.QuestionFailure.UNAVAILABLE, "no member was reached in time");
    }

    long deadlineMillis() {
        return open.values().stream().mapToLong(Open::deadlineMillis).min().orElse(Long.MAX_VALUE);
    }
}
