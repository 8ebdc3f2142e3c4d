package io.quarkiverse.raftconfig.fleet.followers;

import org.jspecify.annotations.Nullable;

/**
 * The credentials that a follower has presented in its handshake. They decide what it receives, and whether it may serve
 * others.
 *
 * @param tokenKey as in {@code StoredToken}; null unless the kind is {@link Kind#APPLICATION_TOKEN}
 */
public record FollowerIdentity(Kind kind, @Nullable String tokenKey) {

    public static final FollowerIdentity PEER = new FollowerIdentity(Kind.PEER, null);
    public static final FollowerIdentity SHARED_TOKEN = new FollowerIdentity(Kind.SHARED_TOKEN, null);
    public static final FollowerIdentity PLAIN_TEXT = new FollowerIdentity(Kind.PLAIN_TEXT, null);

    public enum Kind {
        /** The secret or a certificate of the peers. */
        PEER,
        SHARED_TOKEN,
        APPLICATION_TOKEN,
        /** It speaks in plain text. */
        PLAIN_TEXT
    }

    public static FollowerIdentity ofToken(String key) {
        return new FollowerIdentity(Kind.APPLICATION_TOKEN, key);
    }

    /** Whether it can have followers of its own, and report for them. */
    public boolean mayServe() {
        return kind == Kind.PEER || kind == Kind.PLAIN_TEXT;
    }
}
