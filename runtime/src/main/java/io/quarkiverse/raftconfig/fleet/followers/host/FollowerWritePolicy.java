package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/** Decides on a member whether a write of a follower is allowed. */
public interface FollowerWritePolicy {
    enum Purpose {
        WRITE,
        /** The follower has sent this write before, so it may be applied already. */
        COPY,
        DRY_RUN
    }

    /**
     * @param command to be proposed for the follower
     * @param checkResults of the applications that were asked about it
     * @param inputs of all its checks, without a revision
     */
    record Accepted(Command command, CombinedCheckResults checkResults, CheckInputs inputs) {
    }

    /**
     * Called on the loop of the followers' port.
     *
     * @param follower its name; null if it has none
     * @param command as the follower has sent it
     * @param isRehearsed whether the follower asks that the applications rehearse it
     * @param checkedRevision as in {@link FeedRequest.Write}; a dry run has none
     * @return fails with a {@link RejectedWrite} if the follower may not write this
     */
    CompletionStage<Accepted> accepted(@Nullable String follower, byte[] command, Purpose purpose, boolean isRehearsed,
            long checkedRevision, long timeoutMillis);
}
