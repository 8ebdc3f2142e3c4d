package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Credentials from a secret that all nodes of a cluster share. Each node derives the same certificate authority from it, and
 * uses that to issue a certificate for its own node id. They exist only in memory and do not expire.
 * <p>
 * The secret is changed in two rolling restarts. In the first one, nodes get the new secret and the previous one:
 *
 * <pre>
 * knows        presents a certificate of   accepts certificates of
 * old          old                         old; new, because "new and old" also presents that old vouches for it
 * new and old  new                         new, old
 * new          new                         new
 * </pre>
 *
 * The holders of the {@link SharedFollowerToken} have an authority of their own, and those of an {@link ApplicationToken}
 * another.
 * Only a followers' port accepts these. So they can follow, and nobody follows them:
 *
 * <pre>
 * has          presents a certificate of   accepts servers of   accepts clients of
 * the secret   the peers                   the peers            the peers, holders of a token
 * a token      holders of that token       the peers            the peers
 * </pre>
 *
 * No output contains the secret.
 */
public record SecretCredentials(X509ExtendedKeyManager keyManager, X509ExtendedTrustManager trustManager,
        X509ExtendedTrustManager trustOfClients) implements PeerCredentials {

    /**
     * For connections between peers. Takes some tens of milliseconds, most of them once per process.
     *
     * @param previousSecret which other nodes may still have; null for none
     * @throws IllegalArgumentException if a secret is empty
     */
    public static SecretCredentials of(String secret, @Nullable String previousSecret, NodeId self) {
        return of(secret, previousSecret, self, false, false);
    }

    /**
     * For links with followers and with the nodes that serve them.
     *
     * @param previousSecret which other nodes may still have, and from which tokens may still be made; null for none
     */
    public static SecretCredentials withFollowers(String secret, @Nullable String previousSecret, NodeId self) {
        return withFollowers(secret, previousSecret, self, true);
    }

    /** @param acceptsSharedToken as {@code followers.shared-token} */
    static SecretCredentials withFollowers(String secret, @Nullable String previousSecret, NodeId self,
            boolean acceptsSharedToken) {
        return of(secret, previousSecret, self, true, acceptsSharedToken);
    }

    private static SecretCredentials of(String secret, @Nullable String previousSecret, NodeId self, boolean withFollowers,
            boolean acceptsSharedToken) {
        if (secret.isEmpty() || (previousSecret != null && previousSecret.isEmpty())) {
            throw new IllegalArgumentException("a secret of the peers is empty");
        }
        try {
            PeerAuthority authority = PeerAuthority.of(secret);
            KeyPair own = PeerAuthority.newKeyPair();
            List<X509Certificate> chain = new ArrayList<>();
            chain.add(authority.certify(self, own.getPublic()));
            Set<TrustAnchor> anchors = new HashSet<>();
            anchors.add(authority.anchor());
            if (previousSecret != null && !previousSecret.equals(secret)) {
                PeerAuthority previous = PeerAuthority.of(previousSecret);
                chain.add(previous.vouchFor(authority.publicKey()));
                anchors.add(previous.anchor());
            }
            SingleCertificateKeyManager certificate = new SingleCertificateKeyManager(own.getPrivate(),
                    chain.toArray(X509Certificate[]::new));
            X509ExtendedTrustManager peers = trust(anchors);
            if (!withFollowers) {
                return new SecretCredentials(certificate, peers, peers);
            }
            for (String accepted : previousSecret == null ? List.of(secret) : List.of(secret, previousSecret)) {
                anchors.add(ApplicationToken.authorityOf(accepted).anchor());
                if (acceptsSharedToken) {
                    anchors.add(SharedFollowerToken.followersOf(accepted).anchor());
                }
            }
            return new SecretCredentials(certificate, peers, trust(anchors));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java can't make the certificates for TLS between nodes", e);
        }
    }

    /**
     * For a node that has only the shared token. It can follow. It has no lasting identity: the name in its certificate is for
     * logs only, and a holder of that token can choose any.
     */
    public static SecretCredentials of(SharedFollowerToken token, NodeId self) {
        try {
            PeerAuthority authority = token.followers();
            KeyPair own = PeerAuthority.newKeyPair();
            X509ExtendedTrustManager peers = trust(Set.of(new TrustAnchor(authority.vouchFor(token.peers()), null)));
            return new SecretCredentials(
                    new SingleCertificateKeyManager(own.getPrivate(), authority.certify(self, own.getPublic())), peers,
                    peers);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java can't make the certificates for TLS with a follow token", e);
        }
    }

    /** For a node that has a token for its application. */
    public static SecretCredentials of(ApplicationToken token) {
        try {
            X509ExtendedTrustManager peers = trust(Set.of(token.anchorOfPeers()));
            return new SecretCredentials(token.keyManager(), peers, peers);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java can't make the certificates for TLS with a follow token", e);
        }
    }

    /**
     * Performs a TLS handshake within this process. That loads the classes and providers on which a cold JVM would spend
     * some tenths of a second at its first connection. For another thread, while the store opens.
     */
    public static void warmUp() {
        var _ = TlsContexts.rehearse(of("nobody has this secret", null, new NodeId("nobody")));
    }

    /** Accepts what these authorities have certified. */
    private static X509ExtendedTrustManager trust(Set<TrustAnchor> anchors) throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, null);
        parameters.setRevocationEnabled(false);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    /** A holder of a token is no peer, whatever its name. */
    @Override
    public @Nullable String problem(X509Certificate[] chain, NodeId node) {
        try {
            trustManager.checkClientTrusted(chain, "UNKNOWN");
        } catch (CertificateException | IllegalArgumentException e) {
            return "its certificate is not made from the secret of this node";
        }
        return PeerCredentials.dnsNames(chain[0]).equals(List.of(node.value())) ? null
                : "its certificate is that of another node";
    }
}
