package io.quarkiverse.raftconfig.fleet.checks;

import java.util.List;
import java.util.concurrent.CompletionStage;

import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/** An application that only looks at the new values, as one of an earlier version does. */
public interface CheckingValues extends QueryableApplication {
    CompletionStage<List<CodedViolation>> problems(Transaction values);

    @Override
    default CompletionStage<FeedResponse.Checked> evaluate(CheckRequest checkRequest, long timeoutMillis) {
        return problems((Transaction) CommandCodec.decode(checkRequest.values().toArray())).thenApply(
                FeedResponse.Checked::new);
    }
}
