package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.ReturnAddress;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowEffects;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/**
 * Sends the requests of a follower's application to the members, and completes their stages. Lives on the loop; requests can
 * come from any thread.
 */
final class FeedRequestSender {
    private final NodeEventLoop loop;
    private final Consumer<FollowInput> inputs;
    private final Map<ReturnAddress, CompletableFuture<FeedResponse>> open = new TreeMap<>();
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();
    private long last;
    /** Why nothing can be asked now; null if it can. */
    private @Nullable String obstacle = "this node does not follow a member yet";

    FeedRequestSender(NodeEventLoop loop, Consumer<FollowInput> inputs) {
        this.loop = loop;
        this.inputs = inputs;
    }

    /** From now on, requests are sent to the members. */
    void begin() {
        obstacle = null;
    }

    /**
     * Asks a member.
     *
     * @return fails with a {@link RejectedWrite} or a {@link RequestFailedException}
     */
    <R extends FeedResponse> CompletionStage<R> ask(FeedRequest request, long timeoutMillis, Class<R> type) {
        AtomicInteger inProgress = request instanceof FeedRequest.Write ? writes : reads;
        inProgress.incrementAndGet();
        return CompletableFuture.completedFuture(request)
                .thenComposeAsync(asked -> ask(asked, timeoutMillis), loop::execute)
                .thenApply(response -> resultOf(response, type)).whenComplete((done, failure) -> inProgress.decrementAndGet());
    }

    private CompletableFuture<FeedResponse> ask(FeedRequest request, long timeoutMillis) {
        if (obstacle != null) {
            throw new RequestFailedException(RequestFailure.NO_LEADER, obstacle);
        }
        ReturnAddress returnAddress = new ReturnAddress(ReturnAddress.OWN, ++last);
        CompletableFuture<FeedResponse> response = new CompletableFuture<>();
        open.put(returnAddress, response);
        inputs.accept(new FollowInput.Ask(returnAddress, timeoutMillis, request));
        return response;
    }

    private static <R extends FeedResponse> R resultOf(FeedResponse response, Class<R> type) {
        if (response instanceof FeedResponse.Failed failed) {
            throw FeedFailures.toException(failed);
        }
        if (!type.isInstance(response)) {
            throw new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN, "a member has answered another question");
        }
        return type.cast(response);
    }

    /** Returns whether this was the answer to a request of this application. */
    boolean answered(FollowEffects.Answered answer) {
        CompletableFuture<FeedResponse> asked = open.remove(answer.returnAddress());
        return asked != null && asked.complete(answer.response());
    }

    /** All open requests fail, and all that come later. */
    void stop(String reason) {
        obstacle = reason;
        List.copyOf(open.values())
                .forEach(it -> it.complete(new FeedResponse.Failed(FeedResponse.FailureCause.OUTCOME_UNKNOWN, reason)));
        open.clear();
    }

    /** From any thread. */
    int writesInProgress() {
        return writes.get();
    }

    /** From any thread. */
    int readsInProgress() {
        return reads.get();
    }
}
