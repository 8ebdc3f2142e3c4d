package io.quarkiverse.raftconfig.cluster.follow;

import org.jspecify.annotations.Nullable;

/**
 * What a follower has shown in its handshake.
 *
 * @param tokenKey as in {@link Token}; null unless the kind is {@link Kind#APPLICATION_TOKEN}
 */
public record Proof(Kind kind, @Nullable String tokenKey) {

    public static final Proof PEER = new Proof(Kind.PEER, null);
    public static final Proof SHARED_TOKEN = new Proof(Kind.SHARED_TOKEN, null);
    public static final Proof PLAIN_TEXT = new Proof(Kind.PLAIN_TEXT, null);

    public enum Kind {
        /** The secret or a certificate of the peers. */
        PEER,
        SHARED_TOKEN,
        APPLICATION_TOKEN,
        /** It speaks in plain text. */
        PLAIN_TEXT
    }

    public static Proof ofToken(String key) {
        return new Proof(Kind.APPLICATION_TOKEN, key);
    }

    /** Whether it can have followers of its own, and report for them. */
    public boolean mayServe() {
        return kind == Kind.PEER || kind == Kind.PLAIN_TEXT;
    }
}
