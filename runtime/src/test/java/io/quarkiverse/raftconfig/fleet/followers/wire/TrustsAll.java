package io.quarkiverse.raftconfig.fleet.followers.wire;

import java.net.Socket;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.wire.tls.PeerCredentials;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Shows the certificate of others, and accepts every one. */
record TrustsAll(PeerCredentials others) implements PeerCredentials {
    @Override
    public X509ExtendedKeyManager keyManager() {
        return others.keyManager();
    }

    @Override
    public @Nullable String problem(X509Certificate[] chain, NodeId node) {
        return null;
    }

    @Override
    public X509ExtendedTrustManager trustManager() {
        return new X509ExtendedTrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String authType) {
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String authType) {
            }

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {
            }

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
    }
}
