package io.quarkiverse.raftconfig.cluster.node.feed;

import io.quarkiverse.raftconfig.cluster.follow.Reply;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;

/** Converts the failures of requests into replies to followers, and back. */
final class Replies {
    private Replies() {
    }

    static Reply.Failed of(Throwable failure) {
        PeerResponse.Failed failed = PeerResponse.Failed.of(failure);
        return new Reply.Failed(switch (failed.kind()) {
            case NO_LEADER -> Reply.QuestionFailure.NO_LEADER;
            case OUTCOME_UNKNOWN -> Reply.QuestionFailure.OUTCOME_UNKNOWN;
            case STORE_FULL -> Reply.QuestionFailure.STORE_FULL;
            case TOO_MANY_REQUESTS -> Reply.QuestionFailure.TOO_MANY_REQUESTS;
            case MEMBERSHIP_MISMATCH, CHANGE_IN_PROGRESS, CONFLICT -> Reply.QuestionFailure.REFUSED;
        }, failed.reason());
    }

    static RequestFailedException exception(Reply.Failed failed) {
        return new RequestFailedException(switch (failed.kind()) {
            case NO_LEADER -> RequestFailure.NO_LEADER;
            case OUTCOME_UNKNOWN -> RequestFailure.OUTCOME_UNKNOWN;
            case STORE_FULL -> RequestFailure.STORE_FULL;
            case TOO_MANY_REQUESTS -> RequestFailure.TOO_MANY_REQUESTS;
            case REFUSED -> RequestFailure.CONFLICT;
        }, failed.reason());
    }
}
