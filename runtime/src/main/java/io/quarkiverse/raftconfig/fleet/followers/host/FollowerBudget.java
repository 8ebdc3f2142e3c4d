package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;

/**
 * The memory that a node holds for followers with a token: incomplete frames, requests in progress, and answers that a follower
 * has not read. It is counted by token, because a follower can open more links, and its requests outlive a link. Followers that
 * may serve are trusted like members, and are not counted. Not thread-safe.
 */
final class FollowerBudget {

    /** More than the largest frame. */
    static final long TOKEN_BYTES_MAX = 20 << 20;

    /** If all tokens together have more than {@link #SHARED_BYTES}, each gets only {@link #ASSURED_BYTES}. */
    static final long SHARED_BYTES = 32 << 20;
    static final long ASSURED_BYTES = 2 << 20;

    /** The least that a request counts. So one token can't use up the default of {@code limits.in-flight}. */
    static final long REQUEST_BYTES = 32 << 10;

    /** Of a request that waits for a revision, maybe for a day. The node does some work for it with each frame. */
    static final long AWAIT_BYTES = 256 << 10;

    /** Of an answer that only rejects a request. */
    static final long REJECTION_BYTES = 1 << 10;

    private final Map<String, Long> bytesByToken = new HashMap<>();
    private long totalBytes;

    /** Bytes that are given back together. */
    final class Claim {
        /** Empty for the shared token; null if nothing is counted. */
        private final @Nullable String token;
        private long bytes;

        private Claim(@Nullable String token) {
            this.token = token;
        }

        /** Returns false, and adds nothing, if the token has no room. */
        boolean add(long more) {
            if (token == null) {
                return true;
            }
            long held = bytesByToken.getOrDefault(token, 0L) + more;
            if (held > (totalBytes + more > SHARED_BYTES ? ASSURED_BYTES : TOKEN_BYTES_MAX)) {
                return false;
            }
            bytesByToken.put(token, held);
            totalBytes += more;
            bytes += more;
            return true;
        }

        /** @param other of the same token; it is empty afterwards */
        void takeOver(Claim other) {
            bytes += other.bytes;
            other.bytes = 0;
        }

        void release() {
            if (bytes > 0) {
                bytesByToken.computeIfPresent(token, (same, held) -> held == bytes ? null : held - bytes);
                totalBytes -= bytes;
                bytes = 0;
            }
        }
    }

    /** Returns a claim of no bytes. */
    Claim claim(FollowerIdentity follower) {
        return new Claim(follower.mayServe() ? null : Objects.requireNonNullElse(follower.tokenKey(), ""));
    }

    static long bytesOf(FeedRequest request) {
        return switch (request) {
            case FeedRequest.Write write -> REQUEST_BYTES + write.command().length();
            case FeedRequest.Read read -> REQUEST_BYTES + (read.command() == null ? 0 : read.command().length());
            case FeedRequest.Check _,FeedRequest.Await _,FeedRequest.RollCall _ -> AWAIT_BYTES;
        };
    }
}
