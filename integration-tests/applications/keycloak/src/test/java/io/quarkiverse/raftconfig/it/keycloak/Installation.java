package io.quarkiverse.raftconfig.it.keycloak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * What a reader of the page has at the end: Keycloak, three replicas, and nginx in front of them. Only addresses are those of
 * this machine, and a token expires sooner.
 */
final class Installation implements AutoCloseable {
    private static final Path DIRECTORY = Path.of("target/installation").toAbsolutePath();

    private final List<Integer> ports = Ports.free(7);
    private final String shop = "https://localhost:" + ports.getFirst();
    private final Keycloak keycloak;
    private final List<Process> processes = new ArrayList<>();
    private final Cluster cluster;

    Installation() throws IOException {
        String nginx = program("nginx").toString();
        program("openssl");
        program("jq");
        keycloak = new Keycloak(DIRECTORY, shop);
        cluster = Cluster.of(Path.of(System.getProperty("keycloak.app")), DIRECTORY.resolve("replicas"), Cluster.SMALL_JVM,
                ports.subList(1, 4), ports.subList(4, 7),
                Map.of("KEYCLOAK_URL", keycloak.address(), "NGINX_ADDRESS", "127.0.0.1",
                        "SHOP_CLIENT_SECRET", Keycloak.SECRETS.get("SHOP_CLIENT_SECRET"),
                        "SHOP_COOKIE_SECRET", Keycloak.SECRETS.get("SHOP_COOKIE_SECRET")));
        try {
            keycloak.awaitReady();
            cluster.replicas().forEach(Replica::start);
            cluster.replicas().forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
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

    static Browser chromium(Playwright playwright) {
        return playwright.chromium()
                .launch(new BrowserType.LaunchOptions().setExecutablePath(program("chromium", "google-chrome"))
                        .setArgs(List.of("--disable-background-networking", "--disable-component-update", "--disable-sync")));
    }

    private void startNginx(String nginx) throws IOException {
        assertThat(run("openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=localhost "
                + "-addext subjectAltName=DNS:localhost -keyout shop.key -out shop.crt")).isNotNull();
        String site = here(KeycloakPage.block("nginx", "nginx")).replace("listen 443", "listen 127.0.0.1:" + ports.getFirst())
                .replace("/etc/nginx/", DIRECTORY + "/");
        for (int i = 0; i < 3; i++) {
            site = site.replace("10.0.0.1" + (i + 1) + ":8080", "127.0.0.1:" + ports.get(1 + i));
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
        processes.add(Orphans.watch(builder.start()));
    }

    /** Runs commands of the page, and returns what they print. */
    String run(String commands) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", here(commands)).directory(DIRECTORY.toFile())
                .redirectError(DIRECTORY.resolve("commands.log").toFile());
        builder.environment().putAll(Keycloak.SECRETS);
        // For curl, in place of an authority that everybody trusts.
        builder.environment().put("CURL_CA_BUNDLE", DIRECTORY.resolve("shop.crt").toString());
        Process process = Orphans.watch(builder.start());
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(Files.readString(DIRECTORY.resolve("commands.log"))).isZero();
        return output;
    }

    private String here(String text) {
        return text.replace("https://shop.example.com", shop).replace("https://keycloak.example.com", keycloak.address());
    }

    /** The address of the application, as users know it. */
    String shop() {
        return shop;
    }

    Keycloak keycloak() {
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
        keycloak.close();
        processes.forEach(it -> it.onExit().join());
    }
}
