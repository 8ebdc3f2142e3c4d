package io.quarkiverse.raftconfig.fleet.followers.following;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.ReturnAddress;

/**
 * The unanswered requests that a node has sent to its source, for its own application and for its followers. A new source gets
 * all of them again, because each is safe to repeat.
 */
final class PendingRequests {
    /** The most that are open at once. */
    static final int OPEN_MAX = 10_000;

    private final SortedMap<Long, Open> open = new TreeMap<>();
    private final List<FollowEffects.Answered> answered = new ArrayList<>();
    private long lastId;

    /** @param response null until there is one; then the node waits for a state that fits it */
    private record Open(ReturnAddress returnAddress, long deadlineMillis, FeedRequest request, boolean sent,
            @Nullable FeedResponse response) {
    }

    /** Accepts a request. It is sent by {@link #toSend}. */
    void add(long now, FollowInput.Ask ask) {
        if (open.size() >= OPEN_MAX) {
            answered.add(new FollowEffects.Answered(ask.returnAddress(),
                    new FeedResponse.Failed(FeedResponse.FailureCause.TOO_MANY_REQUESTS,
                            "too many requests are in progress on this node")));
        } else {
            open.put(++lastId, new Open(ask.returnAddress(), now + ask.timeoutMillis(), ask.request(), false, null));
        }
    }

    /**
     * The requests for a source.
     *
     * @param isNewSource whether it has got none yet
     */
    List<FeedFrame> toSend(long now, boolean isNewSource) {
        List<FeedFrame> frames = new ArrayList<>();
        open.replaceAll((id, pending) -> {
            if (pending.response != null || (pending.sent && !isNewSource)) {
                return pending;
            }
            FeedRequest request = pending.sent && pending.request instanceof FeedRequest.Write write
                    ? new FeedRequest.Write(write.cluster(), write.command(), true, write.isRehearsed(),
                            write.checkedRevision())
                    : pending.request;
            frames.add(new FeedFrame.Ask(id, Math.max(0, pending.deadlineMillis - now), request));
            return new Open(pending.returnAddress, pending.deadlineMillis, request, true, null);
        });
        return frames;
    }

    void received(FeedFrame.Answer answer) {
        open.computeIfPresent(answer.id(),
                (id, old) -> new Open(old.returnAddress, old.deadlineMillis, old.request, old.sent, answer.response()));
    }

    /** Removes a request that has been answered or has expired, and returns its response. Otherwise returns null. */
    @Nullable
    FeedResponse take(long now, ReturnAddress returnAddress) {
        for (Iterator<Open> all = open.values().iterator(); all.hasNext();) {
            Open pending = all.next();
            if (pending.returnAddress.equals(returnAddress)) {
                if (pending.response == null && now < pending.deadlineMillis) {
                    return null;
                }
                all.remove();
                return pending.response == null ? expired(pending) : pending.response;
            }
        }
        return new FeedResponse.Failed(FeedResponse.FailureCause.TOO_MANY_REQUESTS, "the request was not accepted");
    }

    /**
     * The requests that have an answer now. The application of this node gets it when {@code status} shows what it is about;
     * a follower waits itself.
     */
    List<FollowEffects.Answered> answers(long now, @Nullable FeedStatus status) {
        open.values().removeIf(pending -> {
            FeedResponse response = pending.response;
            if (response != null && (pending.returnAddress.link() != ReturnAddress.OWN || isShown(response, status))) {
                answered.add(new FollowEffects.Answered(pending.returnAddress, response));
                return true;
            } else if (now >= pending.deadlineMillis) {
                answered.add(new FollowEffects.Answered(pending.returnAddress, expired(pending)));
                return true;
            }
            return false;
        });
        List<FollowEffects.Answered> all = List.copyOf(answered);
        answered.clear();
        return all;
    }

    private static boolean isShown(FeedResponse response, @Nullable FeedStatus status) {
        ClusterRevision clusterRevision = response.shownAt();
        return clusterRevision == null || (status != null && status.has(clusterRevision));
    }

    private static FeedResponse expired(Open pending) {
        if (pending.response != null) {
            return new FeedResponse.Failed(
                    pending.request instanceof FeedRequest.Write ? FeedResponse.FailureCause.OUTCOME_UNKNOWN
                            : FeedResponse.FailureCause.UNAVAILABLE,
                    "this node did not receive the state with the result in time");
        }
        return pending.sent && pending.request instanceof FeedRequest.Write
                ? new FeedResponse.Failed(FeedResponse.FailureCause.OUTCOME_UNKNOWN, "no member has answered in time")
                : new FeedResponse.Failed(FeedResponse.FailureCause.UNAVAILABLE, "no member was reached in time");
    }

    long deadlineMillis() {
        return open.values().stream().mapToLong(Open::deadlineMillis).min().orElse(Long.MAX_VALUE);
    }
}
