package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;

import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * The certificates of this node, and the check of those of its peers. From any thread. The certificates may be replaced at
 * any time: new handshakes then use the new ones.
 */
public interface PeerCredentials {
    X509ExtendedKeyManager keyManager();

    /** Accepts the certificates of this cluster, in both directions. Does not compare host names: see {@link #problem}. */
    X509ExtendedTrustManager trustManager();

    /** Accepts the certificates of those that connect to this node. */
    default X509ExtendedTrustManager trustOfClients() {
        return trustManager();
    }

    /**
     * Why a peer with this certificate can't be {@code node}, for people; null if it can.
     *
     * @param chain as sent by the peer, its own certificate first. It is checked again even if it was accepted before
     */
    @Nullable
    String problem(X509Certificate[] chain, NodeId node);

    /** The DNS names among the alternative names of {@code certificate} (RFC 5280, 4.2.1.6). */
    static List<String> dnsNames(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null ? List.of()
                    : names.stream().filter(name -> name.get(0).equals(2)).map(name -> (String) name.get(1)).toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }
}
