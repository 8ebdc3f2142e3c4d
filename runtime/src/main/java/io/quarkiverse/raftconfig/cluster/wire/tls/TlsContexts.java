package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ImmediateExecutor;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;

/**
 * The contexts for mutual TLS 1.3 between peers. All connections share them, so that a dial costs only its handshake.
 * Thread-safe.
 */
public final class TlsContexts {
    /** The first byte of a TLS connection. HTTP never begins with it. */
    public static final int FIRST_BYTE = 22;

    private static final String VERSION = "TLSv1.3";
    /**
     * Used if both JVMs allow it. AES is fast only in code of the optimizing compiler, which a JVM lacks after its start, and
     * always in the image of the store. Without that code, AES takes five times as long (docs/design/connections.md).
     */
    private static final String PREFERRED_CIPHER = "TLS_CHACHA20_POLY1305_SHA256";
    /** The protocol between peers (ALPN). */
    public static final String HTTP_2 = "h2";
    /**
     * Java neither offers nor stores a session that would last longer than the 7 days of RFC 8446, 4.6.1. So no session is
     * resumed, and every new connection is checked by its certificate.
     */
    private static final int SESSION_SECONDS = 7 * 24 * 3600 + 1;

    /** Of a handshake: the second one carries the certificate of the client (RFC 8446, 2). */
    private static final int ROUND_TRIPS = 2;

    public final PeerCredentials credentials;
    private final boolean plainText;
    private final String protocol;
    private volatile Context context;

    /** @param keys the certificates of this node that it presents */
    private record Context(X509ExtendedKeyManager keys, SSLContext client, SSLContext server) {
    }

    private TlsContexts(PeerCredentials credentials, boolean plainText, String protocol) {
        this.credentials = credentials;
        this.plainText = plainText;
        this.protocol = protocol;
        this.context = contextOf(credentials.keyManager());
    }

    @SuppressWarnings("ReferenceEquality")
    private Context contextOf(X509ExtendedKeyManager keys) {
        X509ExtendedTrustManager servers = credentials.trustManager();
        X509ExtendedTrustManager clients = credentials.trustOfClients();
        SSLContext client = contextOf(keys, servers);
        return new Context(keys, client, clients == servers ? client : contextOf(keys, clients));
    }

    private static SSLContext contextOf(X509ExtendedKeyManager keys, X509ExtendedTrustManager trusted) {
        try {
            SSLContext context = SSLContext.getInstance(VERSION);
            context.init(new KeyManager[] { keys }, new TrustManager[] { trusted }, null);
            context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
            context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no " + VERSION, e);
        }
    }

    /** With new certificates it is a new one: a handshake that has begun needs the old key. */
    @SuppressWarnings("ReferenceEquality")
    private Context context() {
        X509ExtendedKeyManager keys = credentials.keyManager();
        if (context.keys != keys) {
            context = contextOf(keys);
        }
        return context;
    }

    /**
     * Null without TLS.
     *
     * @param protocol what the connections carry (ALPN, RFC 7301). Both ends reject a connection for another protocol
     */
    public static @Nullable TlsContexts of(PeerSecurity security, String protocol) {
        PeerCredentials credentials = security.credentials();
        return credentials == null ? null : new TlsContexts(credentials, security.plainText(), protocol);
    }

    /** Whether connections without TLS are accepted, and used with peers that have no TLS. */
    public boolean allowsPlainText() {
        return plainText;
    }

    /** Whether a connection that was to use TLS failed because the other end answered in plain text. */
    public static boolean wasAnsweredInPlainText(Throwable failure) {
        return failure instanceof NotSslRecordException || failure.getCause() instanceof NotSslRecordException;
    }

    /** The certificates of the other end; null if the connection is in plain text. */
    public static X509Certificate @Nullable [] chain(@Nullable SSLSession session) {
        try {
            return session == null ? null : (X509Certificate[]) session.getPeerCertificates();
        } catch (SSLPeerUnverifiedException e) {
            throw new IllegalStateException("TLS has accepted a connection without a certificate", e);
        }
    }

    /** Whether the other end could also be a server: not with a follow token. */
    public boolean trustsAsServer(X509Certificate[] chain) {
        try {
            credentials.trustManager().checkServerTrusted(chain, "UNKNOWN");
            return true;
        } catch (CertificateException | IllegalArgumentException e) {
            return false;
        }
    }

    /** @param worker for the slow parts of a handshake */
    public SslHandler handler(boolean client, Executor worker) {
        return new Handler(engine(client), worker, failure -> {
        });
    }

    /**
     * Adds TLS to the options of a client.
     *
     * @param broken receives the failure when TLS ends a connection; on the loop. Vert.x reports only that it was closed
     */
    public HttpClientOptions client(HttpClientOptions options, Consumer<SSLException> broken) {
        return options.setSsl(true).setUseAlpn(true).setVerifyHost(false).setSslEngineOptions(new ClientEngines(broken));
    }

    /** Performs a handshake of {@code credentials} with themselves. */
    static SSLSession rehearse(PeerCredentials credentials) {
        TlsContexts tls = new TlsContexts(credentials, false, HTTP_2);
        SslHandler ofClient = tls.handler(true, ImmediateExecutor.INSTANCE);
        EmbeddedChannel client = new EmbeddedChannel(ofClient);
        EmbeddedChannel server = new EmbeddedChannel(tls.handler(false, ImmediateExecutor.INSTANCE));
        for (int i = 0; i < ROUND_TRIPS; i++) {
            pass(client, server);
            pass(server, client);
        }
        SSLSession session = ofClient.engine().getSession();
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
        return session;
    }

    private static void pass(EmbeddedChannel from, EmbeddedChannel to) {
        for (Object bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            to.writeInbound(bytes);
        }
    }

    private SSLEngine engine(boolean client) {
        // Without the peer's address: the certificate names a node, and no session is resumed.
        SSLEngine engine = (client ? context().client : context().server).createSSLEngine();
        engine.setUseClientMode(client);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] { VERSION });
        parameters.setApplicationProtocols(new String[] { protocol });
        if (!client) {
            parameters.setNeedClientAuth(true);
            parameters.setCipherSuites(Stream.of(parameters.getCipherSuites())
                    .sorted(Comparator.comparing(it -> !it.equals(PREFERRED_CIPHER))).toArray(String[]::new));
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    private static final class Handler extends SslHandler {
        private final Consumer<SSLException> broken;

        Handler(SSLEngine engine, Executor worker, Consumer<SSLException> broken) {
            super(engine, worker);
            this.broken = broken;
            // Both ends have deadlines of their own.
            setHandshakeTimeoutMillis(0);
        }

        /** Netty knows this of its own kinds of engine only. */
        @Override
        public @Nullable String applicationProtocol() {
            String protocol = engine().getApplicationProtocol();
            return protocol == null || protocol.isEmpty() ? null : protocol;
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) throws Exception {
            Throwable failure = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
            if (failure instanceof SSLException ofTls) {
                broken.accept(ofTls);
            }
            super.exceptionCaught(context, cause);
        }

        /** At once: TLS would first wait until the peer has read that this end closes. */
        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            var _ = context.close(promise);
        }
    }

    /** Gives Vert.x the engines of {@link TlsContexts}: it would create a context for each client, on the loop. */
    private final class ClientEngines extends JdkSSLEngineOptions {
        private final Consumer<SSLException> broken;

        ClientEngines(Consumer<SSLException> broken) {
            this.broken = broken;
            setUseWorkerThread(true);
        }

        @Override
        public ClientEngines copy() {
            return this;
        }

        @Override
        public SslContextFactory sslContextFactory() {
            return ClientContext::new;
        }

        private final class ClientContext extends SslContext {
            @Override
            protected SslHandler newHandler(ByteBufAllocator allocator, String host, int port, boolean startTls,
                    Executor worker) {
                return new Handler(newEngine(allocator), worker, broken);
            }

            @Override
            public SSLEngine newEngine(ByteBufAllocator allocator) {
                return engine(true);
            }

            @Override
            public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
                return newEngine(allocator);
            }

            @Override
            public boolean isClient() {
                return true;
            }

            @Override
            public List<String> cipherSuites() {
                return List.of(context().client.getDefaultSSLParameters().getCipherSuites());
            }

            @Override
            @SuppressWarnings("deprecation")
            public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
                return () -> List.of(HTTP_2);
            }

            @Override
            public SSLSessionContext sessionContext() {
                return context().client.getClientSessionContext();
            }
        }
    }
}
