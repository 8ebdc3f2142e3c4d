package io.quarkiverse.raftconfig.cluster.ask;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.cluster.follow.Frame;
import io.quarkiverse.raftconfig.cluster.follow.FrameCodec;
import io.quarkiverse.raftconfig.cluster.follow.Question;
import io.quarkiverse.raftconfig.cluster.follow.Reply;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Sends frames to the other members. A member answers for its own application and for its followers. Thread-safe.
 */
public interface OtherMembers {
    /** @return the answers that arrived in time; fails if this node can't ask */
    CompletionStage<List<Bytes>> ask(Predicate<NodeId> members, Bytes message, long timeoutMillis);

    default CompletionStage<List<Reply>> ask(Predicate<NodeId> members, Question question, long timeoutMillis) {
        return ask(members, FrameCodec.encode(new Frame.Ask(0, timeoutMillis, question)), timeoutMillis)
                .handle((answers, failure) -> failure != null ? List.of()
                        : answers.stream().map(FrameCodec::decode).filter(Frame.Answer.class::isInstance)
                                .map(it -> ((Frame.Answer) it).reply()).toList());
    }
}
