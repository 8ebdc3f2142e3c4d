package io.quarkiverse.raftconfig.writes.steps;

import java.util.List;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;

/**
 * What the attempts of one write have in common.
 *
 * @param asked as the caller has sent it
 * @param others threads that may block
 * @param notRehearsed as in {@link CompletedWrite#notRehearsed}. Null until {@link LoginTrial} has tried a login
 */
record WriteCall(Write asked, Deadline deadline, Executor others, @Nullable List<CodedViolation> notRehearsed) {

    /** Call this on the thread of the API's caller. */
    static WriteCall of(Write asked, RetryingNodeClient nodeClient) {
        return new WriteCall(asked, nodeClient.deadline(asked.timeout()).with(asked.onHungDisk()),
                nodeClient.thread().others(), null);
    }

    WriteCall until(Deadline later) {
        return new WriteCall(asked, later, others, notRehearsed);
    }

    WriteCall afterLoginTrial(List<CodedViolation> problems) {
        return new WriteCall(asked, deadline, others, problems);
    }
}
