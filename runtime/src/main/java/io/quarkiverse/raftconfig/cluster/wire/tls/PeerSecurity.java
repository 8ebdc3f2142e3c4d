package io.quarkiverse.raftconfig.cluster.wire.tls;

import org.jspecify.annotations.Nullable;

/**
 * How connections between nodes are secured.
 *
 * @param credentials null without TLS
 * @param plainText whether connections without TLS are accepted, and used with peers that have no TLS
 */
public record PeerSecurity(@Nullable PeerCredentials credentials, boolean plainText) {
    /** Without TLS. */
    public static final PeerSecurity NONE = new PeerSecurity(null, true);

    public PeerSecurity {
        if (credentials == null && !plainText) {
            throw new IllegalArgumentException("without credentials there is no TLS");
        }
    }
}
