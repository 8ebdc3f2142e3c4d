package io.quarkiverse.raftconfig.fleet.checks;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.codec.FeedFrameCodec;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Sends frames to the other members. A member answers for its own application and for its followers. Thread-safe.
 */
public interface MemberMessenger {
    /** @return the answers that arrived in time; fails if this node can't ask */
    CompletionStage<List<Bytes>> ask(Predicate<NodeId> members, Bytes message, long timeoutMillis);

    default CompletionStage<List<FeedResponse>> ask(Predicate<NodeId> members, FeedRequest request, long timeoutMillis) {
        return ask(members, FeedFrameCodec.encode(new FeedFrame.Ask(0, timeoutMillis, request)), timeoutMillis)
                .handle((answers, failure) -> failure != null ? List.of()
                        : answers.stream().map(FeedFrameCodec::decode).filter(FeedFrame.Answer.class::isInstance)
                                .map(it -> ((FeedFrame.Answer) it).response()).toList());
    }

    /**
     * Asks {@code members}, and adds the answers that arrive in time to that of this member.
     *
     * @param own the answer of this member and its followers. The result fails only if this does
     * @param type an answer of another type is left out
     */
    default <R extends FeedResponse> CompletionStage<R> gather(CompletionStage<R> own, Predicate<NodeId> members,
            FeedRequest request, long timeoutMillis, Class<R> type, BinaryOperator<R> and) {
        return own.thenCombine(ask(members, request, timeoutMillis),
                (here, others) -> others.stream().filter(type::isInstance).map(type::cast).reduce(here, and));
    }
}
