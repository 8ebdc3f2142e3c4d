package io.quarkiverse.raftconfig.it.keycloak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.awaitility.Awaitility;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * What a reader of the page has at the end: Keycloak, three replicas, and nginx in front of them. Only addresses are those of
 * this machine, and a token expires sooner.
 */
final class Installation implements AutoCloseable {
    /** Keycloak builds itself at its first start. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final Path DIRECTORY = Path.of("target/installation").toAbsolutePath();
    private static final Map<String, String> SECRETS = Map.of(
            "SHOP_CLIENT_SECRET", "secret-of-the-client-shop-in-keycloak",
            "SHOP_COOKIE_SECRET", "secret-for-the-cookies-of-all-replicas",
            "SCRIPTS_CLIENT_SECRET", "secret-of-scripts",
            "ALICE_PASSWORD", "of alice",
            "SAM_PASSWORD", "of sam");

    private final List<Integer> ports = Ports.free(9);
    private final String keycloak = "http://127.0.0.1:" + ports.get(0);
    private final String shop = "https://localhost:" + ports.get(1);
    private final List<Process> processes = new ArrayList<>();
    private final Cluster cluster;

    Installation() throws IOException {
        String nginx = program("nginx").toString();
        program("openssl");
        program("jq");
        Files.createDirectories(DIRECTORY);
        cluster = Cluster.of(Path.of(System.getProperty("keycloak.app")), DIRECTORY.resolve("replicas"), Cluster.SMALL_JVM,
                ports.subList(2, 5), ports.subList(5, 8),
                Map.of("KEYCLOAK_URL", keycloak, "NGINX_ADDRESS", "127.0.0.1",
                        "SHOP_CLIENT_SECRET", SECRETS.get("SHOP_CLIENT_SECRET"),
                        "SHOP_COOKIE_SECRET", SECRETS.get("SHOP_COOKIE_SECRET")));
        try {
            startKeycloak();
            cluster.replicas().forEach(Replica::start);
            cluster.replicas().forEach(it -> it.awaitReady(START_TIMEOUT));
            startNginx(nginx);
        } catch (IOException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Fails if it is not installed: Maven would not show why a whole class was skipped. */
    static Path program(String... names) {
        Optional<Path> found = Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
                .flatMap(it -> Stream.of(names).map(name -> Path.of(it, name))).filter(Files::isExecutable).findFirst();
        return found.orElseThrow(
                () -> new IllegalStateException("Install " + names[0] + " (Debian: apt install " + names[0] + ")"));
    }

    private void startKeycloak() throws IOException {
        Path home = Path.of(System.getProperty("keycloak.home"));
        Path realm = home.resolve("data/import/realm.json");
        Files.createDirectories(realm.getParent());
        Files.writeString(realm, here(KeycloakPage.realm())
                .replace("\"redirectUris\": [", "\"redirectUris\": [\"http://127.0.0.1:" + ports.get(8) + "/*\", ")
                .replaceFirst("\\{", "{ \"accessTokenLifespan\": 10,"));
        start("keycloak", Path.of("/bin/sh").toString(), home.resolve("bin/kc.sh").toString(), "start-dev", "--import-realm",
                "--db=dev-mem", "--http-host=127.0.0.1", "--http-port=" + ports.get(0));
        URI uri = URI.create(keycloak + "/realms/shop/.well-known/openid-configuration");
        Awaitility.await().atMost(START_TIMEOUT).ignoreExceptions().until(() -> HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding()).statusCode() == 200);
    }

    private void startNginx(String nginx) throws IOException {
        assertThat(run("openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=localhost "
                + "-addext subjectAltName=DNS:localhost -keyout shop.key -out shop.crt")).isNotNull();
        String site = here(KeycloakPage.block("nginx", "nginx")).replace("listen 443", "listen 127.0.0.1:" + ports.get(1))
                .replace("/etc/nginx/", DIRECTORY + "/");
        for (int i = 0; i < 3; i++) {
            site = site.replace("10.0.0.1" + (i + 1) + ":8080", "127.0.0.1:" + ports.get(2 + i));
        }
        String temporary = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(it -> it + "_temp_path " + it + ";\n").reduce("", String::concat);
        Files.writeString(DIRECTORY.resolve("nginx.conf"), "pid nginx.pid;\nevents {}\nhttp {\naccess_log access.log;\n"
                + temporary + site + "}\n");
        start("nginx", nginx, "-p", DIRECTORY + "/", "-e", "error.log", "-c", "nginx.conf", "-g", "daemon off;");
    }

    private void start(String name, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(DIRECTORY.resolve(name + ".log").toFile());
        builder.environment().putAll(SECRETS);
        builder.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
        processes.add(Orphans.watch(builder.start()));
    }

    /** The module {@code store} with this Keycloak, as {@code docs/store.md} has it. It is not started yet. */
    Replica store(Path directory) {
        Replica store = new Replica("store", ports.get(8), directory, Path.of(System.getProperty("keycloak.store")),
                Cluster.SMALL_JVM,
                SECRETS);
        store.set("quarkus.raft-config.followers.port", "");
        store.writeFile("config/application.properties", here(KeycloakPage.block("store.md", "OpenID Connect", "properties")));
        return store;
    }

    /** Runs commands of the page, and returns what they print. */
    String run(String commands) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", here(commands)).directory(DIRECTORY.toFile())
                .redirectError(DIRECTORY.resolve("commands.log").toFile());
        builder.environment().putAll(SECRETS);
        // For curl, in place of an authority that everybody trusts.
        builder.environment().put("CURL_CA_BUNDLE", DIRECTORY.resolve("shop.crt").toString());
        Process process = Orphans.watch(builder.start());
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(Files.readString(DIRECTORY.resolve("commands.log"))).isZero();
        return output;
    }

    private String here(String text) {
        return text.replace("https://shop.example.com", shop).replace("https://keycloak.example.com", keycloak);
    }

    /** The address of the application, as users know it. */
    String shop() {
        return shop;
    }

    String keycloak() {
        return keycloak;
    }

    Cluster cluster() {
        return cluster;
    }

    /** Leaves no process behind. */
    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
        cluster.close();
        processes.forEach(it -> it.onExit().join());
    }
}
