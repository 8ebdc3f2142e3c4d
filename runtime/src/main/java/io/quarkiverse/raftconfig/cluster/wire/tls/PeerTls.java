package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * How the nodes secure their connections, by the settings. {@link #toString} has no secret.
 *
 * @param secret the secret of the cluster, without white space at its ends; null for none
 * @param previousSecret also accepted; null for none
 * @param token the shared one, for a follower without a secret or certificate; null for none
 * @param applicationToken in its place; null for none
 * @param files the certificate files; null for none. With a secret too, the cluster moves from one to the other, see
 *        {@link MigrationCredentials}
 * @param namesNodes whether a certificate from a file identifies one node, by its DNS name, and not all of the cluster
 * @param plainText whether nodes may communicate without TLS
 * @param acceptsSharedToken whether followers of this node may use the shared token, or plain text
 */
public record PeerTls(@Nullable String secret, @Nullable String previousSecret, @Nullable SharedFollowerToken token,
        @Nullable ApplicationToken applicationToken, @Nullable TlsFiles files, boolean namesNodes, boolean plainText,
        boolean acceptsSharedToken) {

    public boolean hasCredentials() {
        return secret != null || files != null;
    }

    public boolean allowsPeers() {
        return hasCredentials() || plainText;
    }

    /**
     * Creates the credentials. This takes some tenths of a second in a new JVM.
     *
     * @param self the node that they are for
     * @return null without TLS
     * @throws IOException if a file can't be read
     * @throws GeneralSecurityException if one can't be used
     */
    public @Nullable PeerCredentials credentials(NodeId self) throws IOException, GeneralSecurityException {
        String shared = secret != null ? secret : previousSecret;
        return both(shared == null ? null : SecretCredentials.of(shared, secret == null ? null : previousSecret, self),
                files == null ? null : new FileCredentials(files, namesNodes, self));
    }

    /** The certificate from {@code peer.secret} is presented as long as that is set. */
    private @Nullable PeerCredentials both(@Nullable PeerCredentials ofSecret, @Nullable PeerCredentials ofFiles) {
        if (ofSecret == null || ofFiles == null) {
            return ofSecret == null ? ofFiles : ofSecret;
        }
        return secret != null ? new MigrationCredentials(ofSecret, ofFiles) : new MigrationCredentials(ofFiles, ofSecret);
    }

    /** Whether this node can prove that it may follow others, or need not. */
    public boolean allowsFollowing() {
        return allowsPeers() || token != null || applicationToken != null;
    }

    /**
     * Creates the credentials for links with followers, and with the nodes that this one follows.
     *
     * @param self a name for the logs of other nodes
     * @param ofPeers those that this node uses with its peers, and keeps up to date; null for a follower
     * @throws IOException if a file can't be read
     * @throws GeneralSecurityException if one can't be used
     */
    public PeerSecurity withFollowers(NodeId self, @Nullable PeerCredentials ofPeers)
            throws IOException, GeneralSecurityException {
        if (applicationToken != null) {
            // Never in plain text, in which it would get all properties.
            return new PeerSecurity(SecretCredentials.of(applicationToken), false);
        } else if (token != null) {
            return new PeerSecurity(SecretCredentials.of(token, self), plainText);
        }
        String shared = secret != null ? secret : previousSecret;
        FileCredentials upToDate = FileCredentials.in(ofPeers);
        PeerCredentials credentials = both(
                shared == null ? null
                        : SecretCredentials.withFollowers(shared, secret == null ? null : previousSecret, self,
                                acceptsSharedToken),
                // Followers have no lasting names that a certificate could have.
                files == null ? null : upToDate != null ? upToDate : new FileCredentials(files, false, self));
        return credentials == null ? PeerSecurity.NONE : new PeerSecurity(credentials, plainText && acceptsSharedToken);
    }

    @Override
    public String toString() {
        return "PeerTls[secret=" + (secret == null ? "none" : "set") + ", previousSecret="
                + (previousSecret == null ? "none" : "set") + ", token="
                + (token == null && applicationToken == null ? "none" : "set") + ", files=" + files
                + ", plainText=" + plainText + "]";
    }
}
