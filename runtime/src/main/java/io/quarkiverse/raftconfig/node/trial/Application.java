package io.quarkiverse.raftconfig.node.trial;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.follow.Build;
import io.quarkiverse.raftconfig.follow.Frame;
import io.quarkiverse.raftconfig.follow.Question;
import io.quarkiverse.raftconfig.follow.Reply;
import io.quarkiverse.raftconfig.ports.RejectedValues;
import io.quarkiverse.raftconfig.state.CommandCodec;
import io.quarkiverse.raftconfig.state.Transaction;
import io.quarkiverse.raftconfig.trial.Judge.Phase;
import io.quarkiverse.raftconfig.trial.Look;

/** The application on this node. */
public interface Application {
    /** The answer of a node that could not check the values. */
    Reply NOT_CHECKED = new Reply.Failed(Reply.QuestionFailure.NO_LEADER, "the application can't check values now");

    Build build();

    /** Which of the new values in {@code values} it can't use. Called on a loop, so it must not block. */
    CompletionStage<List<Violation>> problems(Transaction values);

    /** Whether it reads the properties of {@code profile}. */
    default boolean hasProfile(String profile) {
        return false;
    }

    /** Whether it declares one of the properties with these {@code names}. Must not block. */
    default boolean declares(List<String> names) {
        return true;
    }

    /**
     * Uses new values in place of the stored ones, until the next call. Must not block.
     *
     * @param values null to use stored values again
     */
    default void tries(Frame.@Nullable Try values) {
    }

    /**
     * Finds out whether the application is well. Takes at most a few seconds.
     *
     * @param now when it begins
     */
    default CompletionStage<Look> look(long now, Phase phase) {
        return CompletableFuture.completedFuture(new Look(now, "can't try values", "", false));
    }

    /**
     * Brings its beans and settings to a {@code revision} that this node has applied. Must not block.
     *
     * @return completes on any thread, with the places that have rejected values of that revision
     */
    default CompletableFuture<List<RejectedValues>> catchUpWith(long revision) {
        return CompletableFuture.completedFuture(List.of());
    }

    /** Answers another node. Never fails. */
    default CompletionStage<Reply> answer(Question.Check question) {
        // Whatever throws, also because the values can't be read.
        return CompletableFuture.completedFuture(question.values().toArray())
                .thenCompose(values -> problems((Transaction) CommandCodec.decode(values)))
                .handle((found, failure) -> failure == null
                        ? new Reply.Checked(found.stream().map(it -> new Reply.Problem(it.name(), it.message())).toList())
                        : NOT_CHECKED);
    }
}
