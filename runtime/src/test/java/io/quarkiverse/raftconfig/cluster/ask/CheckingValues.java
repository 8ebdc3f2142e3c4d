package io.quarkiverse.raftconfig.cluster.ask;

import java.util.List;
import java.util.concurrent.CompletionStage;

import io.quarkiverse.raftconfig.cluster.ask.model.Inquiry;
import io.quarkiverse.raftconfig.cluster.follow.FeedResponse;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.reason.CodedViolation;

/** An application that only looks at the new values, as one of an earlier version does. */
public interface CheckingValues extends Application {
    CompletionStage<List<CodedViolation>> problems(Transaction values);

    @Override
    default CompletionStage<FeedResponse.Checked> judge(Inquiry inquiry, long timeoutMillis) {
        return problems((Transaction) CommandCodec.decode(inquiry.values().toArray())).thenApply(
                FeedResponse.Checked::new);
    }
}
