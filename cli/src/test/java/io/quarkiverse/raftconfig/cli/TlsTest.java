package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

/** A store with a private certificate authority. */
@Tag("applications")
class TlsTest {
    private static final String PASSWORD = "for-tests";

    @Test
    void trustsACertificateOnlyFromTheCaFile(@TempDir Path directory) throws Exception {
        // given a store with a self-signed certificate
        Path keys = directory.resolve("keys.p12");
        Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg", "EC", "-alias", "store", "-dname", "CN=store", "-ext", "san=ip:127.0.0.1,dns:store.invalid",
                "-storepass", PASSWORD,
                "-keystore", keys.toString()).start();
        assertThat(keytool.waitFor()).isZero();
        KeyStore keyStore = KeyStore.getInstance(keys.toFile(), PASSWORD.toCharArray());
        try (FakeStore store = new FakeStore(server(keyStore))) {
            store.answer(json(FakeStore.WRITTEN));
            User user = new User(store.url());

            // then it gets no request
            assertThat(user.run("set", "x", "1").failure(3)).contains("RAFT_CONFIG_CA_FILE");
            Path ca = Files.writeString(directory.resolve("ca.pem"), "");
            user.variables.put("RAFT_CONFIG_CA_FILE", ca.toString());
            assertThat(user.run("set", "x", "1").failure(2)).contains("has no valid certificates");
            assertThat(store.requests()).isEmpty();

            // until the file has its certificate
            Files.writeString(ca, "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder().encodeToString(keyStore.getCertificate("store").getEncoded())
                    + "\n-----END CERTIFICATE-----\n");
            assertThat(user.run("get", "x").success()).isEqualTo("1\n");

            // also under a name that only a proxy knows
            try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                CompletableFuture<String> tunnel = CompletableFuture.supplyAsync(() -> tunnel(proxy, URI.create(store.url())));
                user.variables.put("https_proxy", "http://ann:p%40ss@127.0.0.1:" + proxy.getLocalPort());
                user.run("set", "x", "1", "--store", "https://store.invalid").success();
                assertThat(tunnel.join()).startsWith("CONNECT store.invalid:443").contains("Basic YW5uOnBAc3M=");
            }
        }
    }

    /** Asks for a login, and then connects one client with {@code target}. Returns the head of its request. */
    private static String tunnel(ServerSocket proxy, URI target) {
        while (true) {
            try (Socket client = proxy.accept()) {
                String head = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))
                        .lines()
                        .takeWhile(it -> !it.isEmpty()).collect(Collectors.joining("\n"));
                boolean hasLogin = head.contains(": Basic ");
                client.getOutputStream().write((hasLogin ? "HTTP/1.1 200 OK\r\n\r\n"
                        : "HTTP/1.1 407 No\r\nProxy-Authenticate: Basic realm=\"p\"\r\nConnection: close\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
                if (hasLogin) {
                    try (Socket server = new Socket(target.getHost(), target.getPort())) {
                        new Thread(() -> copy(server, client)).start();
                        copy(client, server);
                    }
                    return head;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException closed) {
            // Either side may end the connection.
        }
    }

    private static HttpsServer server(KeyStore keyStore) throws Exception {
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keyStore, PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }
}
