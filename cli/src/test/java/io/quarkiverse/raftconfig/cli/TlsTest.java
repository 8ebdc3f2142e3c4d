package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;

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
                "-keyalg", "EC", "-alias", "store", "-dname", "CN=store", "-ext", "san=ip:127.0.0.1", "-storepass", PASSWORD,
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
