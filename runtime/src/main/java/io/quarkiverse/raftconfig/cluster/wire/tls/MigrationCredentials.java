package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;

import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * For a cluster that moves from a secret to certificates, or back: this node presents the first of the credentials, and accepts
 * both. The move takes three rolling restarts:
 *
 * <pre>
 * a node has                    presents       accepts
 * the secret                    the secret's   the secret's
 * the secret and files          the secret's   both
 * the previous secret and files the files'     both
 * files                         the files'     the files'
 * </pre>
 */
public record MigrationCredentials(PeerCredentials presented, PeerCredentials accepted) implements PeerCredentials {
    @Override
    public X509ExtendedKeyManager keyManager() {
        return presented.keyManager();
    }

    @Override
    public X509ExtendedTrustManager trustManager() {
        return new Either(presented.trustManager(), accepted.trustManager());
    }

    @Override
    public X509ExtendedTrustManager trustOfClients() {
        return new Either(presented.trustOfClients(), accepted.trustOfClients());
    }

    @Override
    public @Nullable String problem(X509Certificate[] chain, NodeId node) {
        String problem = accepted.problem(chain, node);
        return problem == null ? null : presented.problem(chain, node);
    }

    private static final class Either extends NodeTrustManager {
        private final X509ExtendedTrustManager one;
        private final X509ExtendedTrustManager other;

        Either(X509ExtendedTrustManager one, X509ExtendedTrustManager other) {
            this.one = one;
            this.other = other;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            try {
                other.checkClientTrusted(chain, authType);
            } catch (CertificateException | IllegalArgumentException e) {
                one.checkClientTrusted(chain, authType);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            try {
                other.checkServerTrusted(chain, authType);
            } catch (CertificateException | IllegalArgumentException e) {
                one.checkServerTrusted(chain, authType);
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return Stream.of(one, other).flatMap(it -> Stream.of(it.getAcceptedIssuers())).toArray(X509Certificate[]::new);
        }
    }
}
