package io.quarkiverse.raftconfig.cluster.ask;

import java.util.List;
import java.util.concurrent.CompletionStage;

import io.quarkiverse.raftconfig.cluster.ask.model.CheckRequest;
import io.quarkiverse.raftconfig.cluster.follow.FeedResponse;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.reason.CodedViolation;

/** An application that only looks at the new values, as one of an earlier version does. */
public interface CheckingValues extends QueryableApplication {
    CompletionStage<List<CodedViolation>> problems(Transaction values);

    @Override
    default CompletionStage<FeedResponse.Checked> evaluate(CheckRequest checkRequest, long timeoutMillis) {
        return problems((Transaction) CommandCodec.decode(checkRequest.values().toArray())).thenApply(
                FeedResponse.Checked::new);
    }
}
