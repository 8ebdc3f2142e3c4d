package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import javax.net.ssl.X509ExtendedKeyManager;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.FileCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.wire.FeedSettings;
import io.quarkiverse.raftconfig.fleet.followers.wire.TcpFeedTransport;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.ConfiguredSettingNames;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;

/** A TLS configuration of Quarkus, used between nodes before Quarkus itself has read it. */
@Tag("core")
class FileCredentialsTest {
    private static final String PASSWORD = "correct horse";
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    /** Certificates that sign themselves, in key stores of one each. */
    @TempDir
    static Path made;
    @TempDir
    Path files;

    @BeforeAll
    static void makeCertificates() throws IOException, InterruptedException {
        make("a", "san=dns:a", "-1d", "30");
        make("renewed-a", "san=dns:a", "-1d", "60");
        make("b", "san=dns:b,dns:*.example.org", "-1d", "30");
        make("expired-a", "san=dns:a", "-10d", "5");
        make("expired-b", "san=dns:b", "-10d", "5");
        make("stranger", "san=dns:b", "-1d", "30");
    }

    private static void make(String name, String names, String start, String days) throws IOException, InterruptedException {
        Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                // Each test reads these stores many times, and the usual 10,000 iterations would take most of its time.
                "-J-Dkeystore.pkcs12.keyPbeIterationCount=1", "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.macIterationCount=1", "-J-XX:TieredStopAtLevel=1", "-genkeypair",
                "-keystore", made.resolve(name + ".p12").toString(), "-storepass", PASSWORD, "-alias", name, "-dname",
                "CN=" + name,
                "-keyalg", "EC", "-groupname", "secp256r1", "-ext", names, "-startdate", start, "-validity", days)
                .redirectErrorStream(true).redirectOutput(made.resolve("keytool.log").toFile()).start();
        assertThat(keytool.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(keytool.exitValue()).as(Files.readString(made.resolve("keytool.log"))).isZero();
    }

    @BeforeEach
    void trustThoseOfTheCluster() throws IOException, GeneralSecurityException {
        for (String type : List.of("PKCS12", "JKS")) {
            KeyStore trusted = KeyStore.getInstance(type);
            trusted.load(null, null);
            for (String name : List.of("a", "renewed-a", "b", "expired-b")) {
                trusted.setCertificateEntry(name, store(name).getCertificate(name));
            }
            write(trusted, "trusted." + type.toLowerCase(Locale.ROOT));
            KeyStore own = KeyStore.getInstance(type);
            own.load(null, null);
            own.setKeyEntry("other", store("b").getKey("b", PASSWORD.toCharArray()), PASSWORD.toCharArray(),
                    store("b").getCertificateChain("b"));
            own.setKeyEntry("own", store("a").getKey("a", PASSWORD.toCharArray()), PASSWORD.toCharArray(),
                    store("a").getCertificateChain("a"));
            write(own, "own." + type.toLowerCase(Locale.ROOT));
        }
        writePem("a");
        Files.writeString(files.resolve("trusted.pem"), pem("a") + pem("renewed-a") + pem("b") + pem("expired-b"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "pem", "p12", "jks" })
    void readsWhatQuarkusReads(String type) throws Exception {
        assertThat(credentials(settings(type)).problem(chain("a"), A)).isNull();
    }

    @Test
    void readsEnvironmentVariablesToo() throws Exception {
        Map<String, String> variables = new HashMap<>();
        settings("pem").forEach((name, value) -> variables.put(ConfiguredSettingNames.variable(name), value));
        variables.put("QUARKUS_RAFT_CONFIG_PEER_TLS_CONFIGURATION_NAME", "peers");
        variables.remove("PEER_TLS_CONFIGURATION_NAME");

        PeerTls tls = TestSettings.read(LaunchMode.NORMAL, Map.of(), variables).tls();

        assertThat(credentials(tls).problem(chain("b"), B)).isNull();
    }

    @Test
    void aCertificateSpeaksForTheNodesThatItNames() throws Exception {
        FileCredentials credentials = credentials(settings("pem"));

        assertThat(credentials.problem(chain("b"), B)).isNull();
        assertThat(credentials.problem(chain("b"), A)).contains("DNS names b, *.example.org", "needs the node id a");
        assertThat(credentials.problem(chain("b"), new NodeId("x.example.org"))).contains("needs the node id x.example.org");
        assertThat(credentials.problem(chain("stranger"), B)).contains("CN=stranger", "does not trust");
        assertThat(credentials.problem(chain("expired-b"), B)).contains("expired at ");
    }

    @Test
    void oneCertificateMaySpeakForAll() throws Exception {
        Map<String, String> settings = settings("pem");
        settings.put("peer.identity", "cluster");
        FileCredentials credentials = credentials(settings);

        assertThat(credentials.problem(chain("b"), A)).isNull();
        assertThat(credentials.problem(chain("stranger"), B)).isNotNull();
    }

    /** A follower has a new name at each start, which no certificate can have. */
    @Test
    void aCertificateAllowsToFollowAndToServe() throws Exception {
        // given a member and a follower with certificates from files
        PeerTls tls = TestSettings.read(LaunchMode.NORMAL, settings("pem")).tls();
        FeedSettings settings = FeedSettings.of("127.0.0.1", 0, 10, new TimeLimits(10));
        try (VertxLoop here = new VertxLoop(); VertxLoop there = new VertxLoop()) {
            TcpFeedTransport member = new TcpFeedTransport(here, settings, tls.withFollowers(A, credentials(tls)), A);
            NodeId pod = new NodeId("shop-7d9c-x2x4k");
            TcpFeedTransport follower = new TcpFeedTransport(there, settings, tls.withFollowers(pod, null), pod);
            CompletableFuture<String> accepted = new CompletableFuture<>();

            // when one follows the other
            int port = onLoop(here, () -> member.open(link -> accepted.complete(link.name() + " " + link.mayServe())));
            FeedLink link = onLoop(there, () -> follower.dial("127.0.0.1:" + port));

            // then each knows the certificate of the other
            assertThat(accepted.get(60, TimeUnit.SECONDS)).isEqualTo("a true");
            assertThat(onLoop(there, () -> CompletableFuture.completedFuture(link.name()))).isEqualTo("a");
            onLoop(there, follower::close);
            onLoop(here, member::close);
        }
    }

    /** In each rolling restart, nodes of two steps that follow each other are connected. */
    @Test
    void aClusterMovesFromASecretToCertificatesInThreeSteps() throws Exception {
        String secret = "0123456789abcdef0123456789abcdef";
        List<Map<String, String>> steps = List.of(Map.of("peer.secret", secret), both("peer.secret", secret),
                both("peer.previous-secret", secret), both("peer.identity", "cluster"));

        for (int from = 0; from < steps.size(); from++) {
            for (int to = 0; to < steps.size(); to++) {
                assertThat(connects(steps.get(from), steps.get(to))).as("step %d to step %d", from, to)
                        .isEqualTo(Math.abs(from - to) <= 1);
            }
        }
    }

    private Map<String, String> both(String name, String value) {
        Map<String, String> settings = settings("pem");
        settings.put("peer.identity", "cluster");
        settings.put(name, value);
        return settings;
    }

    private static boolean connects(Map<String, String> from, Map<String, String> to) throws Exception {
        PeerTls there = TestSettings.read(LaunchMode.NORMAL, to).tls();
        PeerTls here = TestSettings.read(LaunchMode.NORMAL, from).tls();
        assertThat(List.of(here.plainText(), there.plainText())).containsOnly(false);
        FeedSettings settings = FeedSettings.of("127.0.0.1", 0, 10, new TimeLimits(10));
        try (VertxLoop ofServer = new VertxLoop(); VertxLoop ofClient = new VertxLoop()) {
            TcpFeedTransport server = new TcpFeedTransport(ofServer, settings, new PeerSecurity(there.credentials(A), false),
                    A);
            TcpFeedTransport client = new TcpFeedTransport(ofClient, settings, new PeerSecurity(here.credentials(B), false), B);
            int port = onLoop(ofServer, () -> server.open(link -> {
            }));
            try {
                onLoop(ofClient, () -> client.dial("127.0.0.1:" + port));
                return true;
            } catch (ExecutionException e) {
                return false;
            } finally {
                onLoop(ofClient, client::close);
                onLoop(ofServer, server::close);
            }
        }
    }

    private static <T> T onLoop(VertxLoop loop, Supplier<CompletionStage<T>> task) throws Exception {
        CompletableFuture<CompletionStage<T>> begun = new CompletableFuture<>();
        loop.execute(() -> begun.complete(task.get()));
        return begun.get(60, TimeUnit.SECONDS).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void filesAreReadAgainAndKeptIfTheyCannotBe() throws Exception {
        FileCredentials credentials = credentials(settings("pem"));
        X509ExtendedKeyManager before = credentials.keyManager();
        assertThat(credentials.reload()).isFalse();

        // when the files have a new certificate, then new handshakes have it, and one that has begun keeps the old one
        writePem("renewed-a");
        assertThat(credentials.reload()).isTrue();
        assertThat(shown(credentials.keyManager())).isEqualTo(chain("renewed-a"));
        assertThat(shown(before)).isEqualTo(chain("a"));

        // when a file is half written, gone, or that of another node, then nothing changes
        String whole = Files.readString(files.resolve("own.crt"));
        Files.writeString(files.resolve("own.crt"), whole.substring(0, whole.length() / 2));
        assertThatThrownBy(credentials::reload).isInstanceOfAny(IOException.class, GeneralSecurityException.class);
        Files.delete(files.resolve("own.crt"));
        assertThatThrownBy(credentials::reload).isInstanceOfAny(IOException.class, GeneralSecurityException.class);
        writePem("b");
        assertThatThrownBy(credentials::reload).hasMessageContaining("needs the node id a");
        Files.writeString(files.resolve("own.crt"), pem("a"));
        assertThatThrownBy(credentials::reload).hasMessageContaining("the private key is not the one of the certificate");
        writePem("expired-a");
        assertThatThrownBy(credentials::reload).hasMessageContaining("expired at");
        assertThat(shown(credentials.keyManager())).isEqualTo(chain("renewed-a"));
    }

    private static X509Certificate[] shown(X509ExtendedKeyManager keys) {
        return keys.getCertificateChain(keys.chooseServerAlias("EC", null, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "quarkus.tls.peers.trust-all                             | true   | trust-all=true: then any node could join",
            "quarkus.tls.peers.key-store.credentials-provider.name   | vault  | credentials provider",
            "quarkus.tls.peers.trust-store.credentials-provider.name | vault  | credentials provider",
            "quarkus.tls.peers.key-store.p12.path                    | x.p12  | set one of quarkus.tls.peers.key-store.pem, .p12 and .jks",
    })
    void whatWouldNotWorkIsRejected(String name, String value, String message) throws Exception {
        Map<String, String> settings = settings("pem");
        settings.put(name, value);
        assertThatThrownBy(() -> credentials(settings)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("quarkus.raft-config.peer.tls-configuration-name").hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "quarkus.tls.peers.key-store.p12.path     | nowhere.p12 | nowhere.p12",
            "quarkus.tls.peers.key-store.p12.password | wrong       | password",
            "quarkus.tls.peers.key-store.p12.alias    | other       | needs the node id a",
    })
    void aStartWithFilesThatCannotBeUsedSaysWhy(String name, String value, String message) throws Exception {
        Map<String, String> settings = settings("p12");
        settings.put(name, value);
        PreloadedCredentials preloaded = new PreloadedCredentials(TestSettings.read(LaunchMode.NORMAL, settings).tls(), A);

        assertThatThrownBy(() -> preloaded.of(A)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("The certificates of quarkus.tls.peers").hasMessageContaining(message)
                .hasMessageNotContaining(PASSWORD);
    }

    private static FileCredentials credentials(Map<String, String> settings) throws IOException, GeneralSecurityException {
        return credentials(TestSettings.read(LaunchMode.NORMAL, settings).tls());
    }

    private static FileCredentials credentials(PeerTls tls) throws IOException, GeneralSecurityException {
        return (FileCredentials) Objects.requireNonNull(tls.credentials(A));
    }

    private Map<String, String> settings(String type) {
        Map<String, String> settings = new HashMap<>(Map.of("peer.tls-configuration-name", "peers"));
        String keys = "quarkus.tls.peers.key-store." + type + ".";
        String trusted = "quarkus.tls.peers.trust-store." + type + ".";
        if (type.equals("pem")) {
            settings.put(keys + "0.cert", files.resolve("own.crt").toString());
            settings.put(keys + "0.key", files.resolve("own.key").toString());
            settings.put(trusted + "certs", files.resolve("trusted.pem").toString());
        } else {
            String extension = type.equals("p12") ? ".pkcs12" : ".jks";
            settings.put(keys + "path", files.resolve("own" + extension).toString());
            settings.put(keys + "password", PASSWORD);
            settings.put(keys + "alias", "own");
            settings.put(keys + "alias-password", PASSWORD);
            settings.put(trusted + "path", files.resolve("trusted" + extension).toString());
            settings.put(trusted + "password", PASSWORD);
        }
        return settings;
    }

    private static KeyStore store(String name) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream file = Files.newInputStream(made.resolve(name + ".p12"))) {
            store.load(file, PASSWORD.toCharArray());
        }
        return store;
    }

    private static X509Certificate[] chain(String name) throws IOException, GeneralSecurityException {
        return new X509Certificate[] { (X509Certificate) store(name).getCertificate(name) };
    }

    private void write(KeyStore store, String name) throws IOException, GeneralSecurityException {
        try (OutputStream file = Files.newOutputStream(files.resolve(name))) {
            store.store(file, PASSWORD.toCharArray());
        }
    }

    private void writePem(String name) throws IOException, GeneralSecurityException {
        Files.writeString(files.resolve("own.crt"), pem(name));
        Files.writeString(files.resolve("own.key"),
                pem("PRIVATE KEY", store(name).getKey(name, PASSWORD.toCharArray()).getEncoded()));
    }

    private static String pem(String name) throws IOException, GeneralSecurityException {
        return pem("CERTIFICATE", chain(name)[0].getEncoded());
    }

    private static String pem(String what, byte[] bytes) {
        return "-----BEGIN " + what + "-----\n"
                + Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII)).encodeToString(bytes)
                + "\n-----END " + what + "-----\n";
    }
}
