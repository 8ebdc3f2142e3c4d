package io.quarkiverse.raftconfig.cluster.wire.http2;

import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.awaitConnected;
import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.soon;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;

import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.wire.tls.PeerAuthority;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Which nodes connect, and how, when peers use TLS. */
public class PeerTlsTest {
    private static final String SECRET = "the secret of these nodes, which is long enough";

    private final List<TransportNode> nodes = new ArrayList<>();
    private final Logged logged = Logged.forOperators();

    @AfterEach
    void closeAll() {
        nodes.forEach(TransportNode::close);
        logged.close();
    }

    /** As in the first rolling restart of a cluster that has had no TLS. */
    @Test
    void talksWithPeersThatHaveNoTlsYet() {
        // given nodes without TLS, and with it but not only
        TransportNode plain = node("b", PeerSecurity.NONE);
        TransportNode first = node("a", both("a"));
        TransportNode last = node("c", both("c"));

        // when each side dials the other
        first.connectTo(plain);
        plain.connectTo(last);
        first.connectTo(plain, last);

        // then all are connected
        awaitConnected(first, plain);
        awaitConnected(plain, last);
        awaitConnected(first, last);

        // and each knows which connections are not encrypted
        assertThat(first.call(first.transport::inPlainText)).containsExactly(plain.replica.node());
        assertThat(last.call(last.transport::inPlainText)).containsExactly(plain.replica.node());
        assertThat(plain.call(plain.transport::inPlainText)).containsExactly(first.replica.node(), last.replica.node());
    }

    @Test
    void rejectsPeersThatHaveNoTls() {
        // given a node that uses TLS only, and one that has none
        TransportNode a = node("a", TransportNode.tls("a", SECRET));
        TransportNode plain = node("b", PeerSecurity.NONE);

        // when each dials the other
        a.connectTo(plain);
        plain.connectTo(a);

        // then neither accepts the other
        awaitReason(a, plain, "it speaks without TLS, which this node requires");
        awaitReason(plain, a, "If it requires TLS, this node needs the same quarkus.raft-config.peer.secret");
        assertThat(a.connected).isEmpty();
        assertThat(plain.connected).isEmpty();

        // and both nodes log it
        awaitWarning("Node a can't connect to peer b: it speaks without TLS");
        awaitWarning("Node a rejected a connection from 127.0.0.1 to its peer port: it speaks without TLS");
        awaitWarning("Node b can't connect to peer a: it closed the connection without an answer");
    }

    /** Although both would accept plain text. */
    @Test
    void neverUsesPlainTextBecauseACertificateWasRejected() {
        TransportNode a = node("a", both("a"));
        TransportNode b = node("b", new PeerSecurity(SecretCredentials.of("another secret", null, new NodeId("b")), true));
        a.connectTo(b);
        b.connectTo(a);

        awaitReason(a, b, "its certificate is not from an authority that this node trusts");
        awaitReason(b, a, "its certificate is not from an authority that this node trusts");
        assertThat(a.connected).isEmpty();
        assertThat(b.connected).isEmpty();
        awaitWarning("Node a can't connect to peer b: its certificate is not from an authority that this node trusts");
        awaitWarning("Node a rejected a connection from 127.0.0.1 to its peer port: it rejects the certificate of this node");
    }

    /** In TLS 1.3 the dialling node learns of this last, after it has begun to send. */
    @Test
    void saysWhoRejectsItsCertificate() {
        // given nodes that accept this one's certificate no more, for different reasons
        SecretCredentials trusted = SecretCredentials.of(SECRET, null, new NodeId("b"));
        SecretCredentials others = SecretCredentials.of("another secret", null, new NodeId("b"));
        TransportNode a = node("a", TransportNode.tls("a", SECRET));

        // when it dials with a certificate of another authority, then it hears why, every time
        for (int i = 0; i < 20; i++) {
            TransportNode b = node("b", with(others.keyManager(), trusted.trustManager()));
            b.connectTo(a);
            awaitReason(b, a, "it rejects the certificate of this node");
            b.close();
            nodes.remove(b);
        }
        awaitWarning("Node a rejected a connection from 127.0.0.1 to its peer port: its certificate is not from an authority");

        // and without any
        TransportNode c = node("c", with(new Keys(), trusted.trustManager()));
        c.connectTo(a);
        awaitReason(c, a, "certificate");
        awaitWarning("Node a rejected a connection from 127.0.0.1 to its peer port: it shows no certificate");
        assertThat(a.connected).isEmpty();
    }

    @Test
    void saysThatACertificateHasExpired() throws Exception {
        // given a node in whose year the certificates of all others have expired
        SecretCredentials trusted = SecretCredentials.of(SECRET, null, new NodeId("a"));
        TransportNode a = node("a", with(trusted.keyManager(), trustAfterExpiry(SECRET)));
        TransportNode b = node("b", TransportNode.tls("b", SECRET));

        // when they dial each other
        a.connectTo(b);
        b.connectTo(a);

        // then both know
        awaitReason(a, b, "its certificate has expired");
        awaitReason(b, a, "it rejects the certificate of this node");
        awaitWarning("Node a can't connect to peer b: its certificate has expired");
        awaitWarning("Node a rejected a connection from 127.0.0.1 to its peer port: its certificate has expired");
    }

    /** Trusts the certificates of {@code secret}, in a year in which they have expired. */
    public static X509ExtendedTrustManager trustAfterExpiry(String secret) throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(Set.of(PeerAuthority.of(secret).anchor()), null);
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(Instant.parse("+10001-01-01T00:00:00Z")));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(new CertPathTrustManagerParameters(parameters));
        return (X509ExtendedTrustManager) trust.getTrustManagers()[0];
    }

    /** Else every node could speak, and vote, for all others. */
    @Test
    void letsNobodySpeakForAnotherNode() {
        // given a node that claims to be b with the certificate of c
        TransportNode a = node("a", TransportNode.tls("a", SECRET));
        TransportNode b = node("b", TransportNode.tls("c", SECRET));

        // when it dials, then it is refused
        b.connectTo(a);
        awaitReason(b, a, "has a certificate that is not for its node id");
        awaitWarning("Node a can't connect to peer b: its certificate is that of another node");
        awaitWarning("Node b was rejected by peer a, because this node has a certificate that is not for its node id");

        // and when it is dialled, then it is not believed
        a.connectTo(b);
        awaitReason(a, b, "its certificate is that of another node");
        assertThat(a.connected).isEmpty();
        assertThat(b.connected).isEmpty();
        awaitWarning("Node a can't connect to peer b: its certificate is that of another node. Perhaps its address");
    }

    @Test
    void saysThatAnAddressLeadsToAnotherNode() {
        // given a node that expects c where b is
        TransportNode a = node("a", TransportNode.tls("a", SECRET));
        TransportNode b = node("b", TransportNode.tls("b", SECRET));
        SortedMap<NodeId, String> wrong = new TreeMap<>();
        wrong.put(new NodeId("c"), b.address());
        a.connectTo(wrong);

        soon().untilAsserted(() -> assertThat(a.notConnected().get(new NodeId("c"))).contains("leads to another node"));
    }

    @Test
    void closesConnectionsWhoseCertificatesAreRejectedNowOneAtATime() {
        // given a node with two peers
        Set<X509Certificate> revoked = ConcurrentHashMap.newKeySet();
        SecretCredentials own = SecretCredentials.of(SECRET, null, new NodeId("a"));
        TransportNode a = node("a", with(own.keyManager(), own.trustManager(), (chain, node) -> revoked.contains(chain[0])
                ? "its certificate was revoked"
                : own.problem(chain, node)));
        Keys first = new Keys();
        Keys second = new Keys();
        List<X509Certificate> old = List.of(first.renew("b"), second.renew("c"));
        TransportNode b = node("b", with(first, own.trustManager()));
        TransportNode c = node("c", with(second, own.trustManager()));
        b.connectTo(a);
        c.connectTo(a);
        awaitConnected(a, b);
        awaitConnected(a, c);

        // when their certificates are replaced, and the old ones are rejected
        X509Certificate last = first.renew("b");
        second.renew("c");
        revoked.addAll(old);
        List<PeerConnection> before = a.call(() -> List.copyOf(a.transport.peers.connections()));
        CompletableFuture<Boolean> oneStays = a.callAfter(999,
                () -> a.transport.peers.connections().stream().anyMatch(before::contains));
        a.transport.certificatesChanged();

        // then both connect anew, and the second one stays for a second, in which the first one can come back
        assertThat(oneStays.join()).isTrue();
        soon().until(() -> a.connected.size() == 4);

        // and a peer without a new one can't reconnect
        revoked.add(last);
        a.transport.certificatesChanged();
        awaitReason(b, a, "has a certificate that is not for its node id");
        assertThat(a.isConnectedWith(c)).isTrue();
    }

    /** A handshake costs milliseconds, which would delay the messages of all peers. */
    @Test
    void computesNoHandshakeOnItsLoop() {
        Keys keys = new Keys();
        keys.renew("a");
        TransportNode a = node("a", with(keys, SecretCredentials.of(SECRET, null, new NodeId("a")).trustManager()));
        TransportNode b = node("b", TransportNode.tls("b", SECRET));

        b.connectTo(a);
        awaitConnected(a, b);

        assertThat(keys.askedBy).isNotEmpty().doesNotContain(a.call(Thread::currentThread));
    }

    /** It would have been trusted before, and perhaps not now. */
    @Test
    void resumesNoSession() throws Exception {
        // given a client that resumes sessions if it can: then it checks no certificate
        TransportNode a = node("a", TransportNode.tls("a", SECRET));
        SecretCredentials credentials = SecretCredentials.of(SECRET, null, new NodeId("b"));
        AtomicInteger checked = new AtomicInteger();
        X509TrustManager counting = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String authType) {
                throw new AssertionError("a server");
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String authType) {
                checked.incrementAndGet();
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        SSLContext client = SSLContext.getInstance("TLSv1.3");
        client.init(new KeyManager[] { credentials.keyManager() }, new TrustManager[] { counting }, null);

        // when it connects again and again, then certificates are shown each time
        for (int i = 1; i <= 3; i++) {
            try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", a.port())) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(US_ASCII));
                assertThat(socket.getInputStream().read()).isNotNegative();
            }
            assertThat(checked).hasValue(i);
        }
    }

    private static PeerSecurity with(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        return with(keys, trust, (chain, node) -> null);
    }

    private static PeerSecurity with(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust,
            BiFunction<X509Certificate[], NodeId, @Nullable String> problem) {
        return new PeerSecurity(new PeerCredentials() {
            @Override
            public X509ExtendedKeyManager keyManager() {
                return keys;
            }

            @Override
            public X509ExtendedTrustManager trustManager() {
                return trust;
            }

            @Override
            public @Nullable String problem(X509Certificate[] chain, NodeId node) {
                return problem.apply(chain, node);
            }
        }, false);
    }

    private static void awaitReason(TransportNode from, TransportNode to, String reason) {
        soon().untilAsserted(
                () -> assertThat(from.notConnected().get(to.replica.node())).contains(reason).doesNotContain("127.0.0.1"));
    }

    private void awaitWarning(String warning) {
        soon().untilAsserted(() -> assertThat(logged.messages()).filteredOn(said -> said.contains(warning)).hasSize(1));
    }

    private static PeerSecurity both(String id) {
        return new PeerSecurity(SecretCredentials.of(SECRET, null, new NodeId(id)), true);
    }

    private TransportNode node(String id, PeerSecurity security) {
        TransportNode node = new TransportNode(id, 1, null, TransportNode.settings(), security).open();
        nodes.add(node);
        return node;
    }

    /** Shows a certificate that can be replaced, or none. */
    private static final class Keys extends X509ExtendedKeyManager {
        private final Set<Thread> askedBy = ConcurrentHashMap.newKeySet();
        private volatile @Nullable X509ExtendedKeyManager now;

        /** @return the certificate that is shown from now on */
        X509Certificate renew(String id) {
            X509ExtendedKeyManager renewed = SecretCredentials.of(SECRET, null, new NodeId(id)).keyManager();
            now = renewed;
            return renewed.getCertificateChain(renewed.getClientAliases("EC", null)[0])[0];
        }

        private <T> @Nullable T of(Function<X509ExtendedKeyManager, @Nullable T> question) {
            askedBy.add(Thread.currentThread());
            X509ExtendedKeyManager asked = now;
            return asked == null ? null : question.apply(asked);
        }

        @Override
        public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
            return of(it -> it.getClientAliases(keyType, issuers));
        }

        @Override
        public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
            return of(it -> it.getServerAliases(keyType, issuers));
        }

        @Override
        public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return of(it -> it.chooseClientAlias(keyTypes, issuers, socket));
        }

        @Override
        public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return of(it -> it.chooseServerAlias(keyType, issuers, socket));
        }

        @Override
        public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
            return of(it -> it.chooseEngineClientAlias(keyTypes, issuers, engine));
        }

        @Override
        public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
            return of(it -> it.chooseEngineServerAlias(keyType, issuers, engine));
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return of(it -> it.getCertificateChain(alias));
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return of(it -> it.getPrivateKey(alias));
        }
    }
}
