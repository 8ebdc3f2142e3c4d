package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

import io.quarkiverse.raftconfig.properties.secrets.Hkdf;

/**
 * The shared token: it allows any application to follow the nodes of a cluster, and to read all properties. It is made from
 * the secret of the peers, which can't be computed from it. It has the public key of their authority, by which a follower
 * recognizes them, and another secret. The authority of that one certifies followers, and only a followers' port accepts it.
 */
public final class SharedFollowerToken {
    private static final String LABEL = "raft-config follow 1";

    static final String PREFIX = "raftfollow_";
    private static final int SECRET_BYTES = 32;
    /** SubjectPublicKeyInfo of a key on the curve P-256. */
    private static final int KEY_BYTES = 91;

    private final byte[] secret;
    private final PublicKey peers;

    private SharedFollowerToken(byte[] secret, PublicKey peers) {
        this.secret = secret;
        this.peers = peers;
    }

    /** @param peerSecret without white space at its ends */
    public static SharedFollowerToken of(String peerSecret) {
        try {
            return new SharedFollowerToken(derived(peerSecret), PeerAuthority.of(peerSecret).publicKey());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java can't make the keys for TLS", e);
        }
    }

    /**
     * @param text as {@link #text} has returned it; white space at its ends is ignored
     * @throws IllegalArgumentException if it is no token; the message continues "the token", and does not contain it
     */
    public static SharedFollowerToken parse(String text) {
        ByteBuffer content = ByteBuffer.wrap(TokenText.content(PREFIX, text));
        if (content.capacity() != SECRET_BYTES + KEY_BYTES) {
            throw TokenText.damaged();
        }
        byte[] secret = new byte[SECRET_BYTES];
        byte[] key = new byte[KEY_BYTES];
        content.get(secret).get(key);
        try {
            return new SharedFollowerToken(secret, KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(key)));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("has no valid key");
        }
    }

    /** For the setting {@code follow-token}. It is a secret. */
    public String text() {
        return TokenText.of(PREFIX, ByteBuffer.allocate(SECRET_BYTES + KEY_BYTES).put(secret).put(peers.getEncoded()).array());
    }

    /** The key of the authority that certifies the nodes which serve. */
    PublicKey peers() {
        return peers;
    }

    /** The authority that certifies the holders of this token. */
    PeerAuthority followers() throws GeneralSecurityException {
        return followers(secret);
    }

    /** The authority that certifies the holders of the tokens made from {@code peerSecret}. */
    static PeerAuthority followersOf(String peerSecret) throws GeneralSecurityException {
        return followers(derived(peerSecret));
    }

    private static byte[] derived(String peerSecret) {
        return new Hkdf(peerSecret).key(LABEL, SECRET_BYTES);
    }

    private static PeerAuthority followers(byte[] secret) throws GeneralSecurityException {
        return PeerAuthority.of(Base64.getEncoder().encodeToString(secret));
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "SharedFollowerToken";
    }
}
