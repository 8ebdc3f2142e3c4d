package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.NodeId;

/** Credentials from certificate files, which may be replaced while the node runs. */
public final class FileCredentials implements PeerCredentials {
    /** The key types, with the signature algorithm that checks whether a key belongs to its certificate. */
    private static final Map<String, String> KEY_TYPES = Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA", "EdDSA",
            "EdDSA");

    private final TlsFiles files;
    private final boolean namesNodes;
    private final NodeId self;
    private final X509ExtendedTrustManager trust = new Trust();
    private volatile Generation current;

    /**
     * @throws IOException if a file can't be read
     * @throws GeneralSecurityException if one can't be used
     */
    FileCredentials(TlsFiles files, boolean namesNodes, NodeId self) throws IOException, GeneralSecurityException {
        this.files = files;
        this.namesNodes = namesNodes;
        this.self = self;
        this.current = read();
    }

    /** Those among {@code credentials} that are from files; null if there are none. */
    public static @Nullable FileCredentials in(@Nullable PeerCredentials credentials) {
        if (credentials instanceof MigrationCredentials migration) {
            FileCredentials presented = in(migration.presented());
            return presented != null ? presented : in(migration.accepted());
        }
        return credentials instanceof FileCredentials files ? files : null;
    }

    /**
     * Reads the files again. New handshakes use their new content.
     *
     * @return whether the files have changed
     * @throws IOException if a file can't be read; the old credentials stay in use
     * @throws GeneralSecurityException if a file is invalid; the old credentials stay in use
     */
    public boolean reload() throws IOException, GeneralSecurityException {
        Generation now = read();
        if (now.holdsSameAs(current)) {
            return false;
        } else if (now.hasExpired() && !current.hasExpired()) {
            throw new CertificateException(
                    "the certificate of this node expired at " + now.firstToExpire().getNotAfter().toInstant());
        }
        current = now;
        return true;
    }

    private Generation read() throws IOException, GeneralSecurityException {
        TlsFiles.Stores stores = files.read();
        List<List<X509Certificate>> own = new ArrayList<>();
        for (String type : KEY_TYPES.keySet()) {
            String[] aliases = stores.keys().getServerAliases(type, null);
            for (String alias : aliases == null ? new String[0] : aliases) {
                List<X509Certificate> chain = List.of(stores.keys().getCertificateChain(alias));
                check(chain.getFirst(), stores.keys().getPrivateKey(alias));
                own.add(chain);
            }
        }
        if (own.isEmpty()) {
            throw new CertificateException("the key store has no private key with a certificate");
        }
        return new Generation(stores, own);
    }

    private void check(X509Certificate certificate, PrivateKey key) throws GeneralSecurityException {
        if (!speaksFor(certificate, self)) {
            throw new CertificateException("the certificate of this node " + names(certificate, self) + ". If all nodes share "
                    + "one certificate, set quarkus.raft-config.peer.identity=cluster");
        }
        // While the files are being replaced, one may be new and the other old.
        byte[] message = new byte[1];
        Signature signature = Signature.getInstance(KEY_TYPES.get(key.getAlgorithm()));
        signature.initSign(key);
        signature.update(message);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(message);
        if (!signature.verify(signed)) {
            throw new CertificateException("the private key is not the one of the certificate");
        }
    }

    public TlsFiles files() {
        return files;
    }

    /** This node's own certificate, or the first of them that expires. */
    public X509Certificate firstToExpire() {
        return current.firstToExpire();
    }

    @Override
    public X509ExtendedKeyManager keyManager() {
        return current.stores.keys();
    }

    @Override
    public X509ExtendedTrustManager trustManager() {
        return trust;
    }

    @Override
    public @Nullable String problem(X509Certificate[] chain, NodeId node) {
        try {
            trust.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        } catch (CertificateException e) {
            return e.getMessage();
        }
        return speaksFor(chain[0], node) ? null : "its certificate " + names(chain[0], node);
    }

    private boolean speaksFor(X509Certificate certificate, NodeId node) {
        // No wildcards: such a certificate would identify every node.
        return !namesNodes || PeerCredentials.dnsNames(certificate).contains(node.value());
    }

    private static String names(X509Certificate certificate, NodeId node) {
        String names = String.join(", ", PeerCredentials.dnsNames(certificate));
        return "has " + (names.isEmpty() ? "no DNS name" : "the DNS names " + names) + ", but needs the node id " + node
                + " as one of them";
    }

    /**
     * The content of the files at one time.
     *
     * @param own certificates of this node, each with the authorities behind it
     */
    private record Generation(TlsFiles.Stores stores, List<List<X509Certificate>> own) {
        X509Certificate firstToExpire() {
            return own.stream().map(chain -> chain.getFirst()).min(Comparator.comparing(X509Certificate::getNotAfter))
                    .orElseThrow();
        }

        boolean hasExpired() {
            return firstToExpire().getNotAfter().toInstant().isBefore(Instant.now());
        }

        boolean holdsSameAs(Generation other) {
            return own.equals(other.own) && stores.revoked().equals(other.stores.revoked())
                    && stores.issuers().equals(other.stores.issuers());
        }

        /**
         * Checks a certificate. The JDK's own messages don't show when a certificate expired or who issued it.
         *
         * @param trusted asks the JDK, too
         */
        void check(X509Certificate[] chain, TrustCheck trusted) throws CertificateException {
            Instant now = Instant.now();
            if (now.isAfter(chain[0].getNotAfter().toInstant())) {
                throw new CertificateExpiredException("its certificate expired at " + chain[0].getNotAfter().toInstant());
            } else if (now.isBefore(chain[0].getNotBefore().toInstant())) {
                throw new CertificateNotYetValidException(
                        "its certificate is not valid before " + chain[0].getNotBefore().toInstant()
                                + ", but the clock of this node shows " + now);
            } else if (Stream.of(chain).anyMatch(it -> stores.revoked().stream().anyMatch(list -> list.isRevoked(it)))) {
                throw new CertificateException("its certificate was revoked");
            }
            try {
                trusted.check();
            } catch (CertificateException e) {
                throw e.getCause() instanceof CertPathBuilderException
                        ? new CertificateException("its certificate was issued by "
                                + chain[0].getIssuerX500Principal() + ", which this node does not trust", e)
                        : e;
            }
        }
    }

    private interface TrustCheck {
        void check() throws CertificateException;
    }

    private final class Trust extends NodeTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            Generation now = current;
            now.check(chain, () -> now.stores.trusted().checkClientTrusted(chain, authType));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            Generation now = current;
            now.check(chain, () -> now.stores.trusted().checkServerTrusted(chain, authType));
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return current.stores.trusted().getAcceptedIssuers();
        }
    }
}
