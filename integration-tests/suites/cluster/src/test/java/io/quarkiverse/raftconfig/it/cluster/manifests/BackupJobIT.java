package io.quarkiverse.raftconfig.it.cluster.manifests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the nightly job of {@code k8s/backup.yaml} keeps, and what it deletes. Needs {@code curl}. */
@Tag("processes")
class BackupJobIT {
    private static final String BACKUP = "RAFTCFBK\0\1 and the rest";
    private static final String WHOLE = "HTTP/1.1 200 OK\r\nContent-Length: " + BACKUP.length() + "\r\n\r\n" + BACKUP;

    @TempDir
    private Path backups;
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private ServerSocket server;
    /** What the server sends before it closes the connection. */
    private volatile String response = WHOLE;

    @BeforeEach
    void serve() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread thread = new Thread(this::answer, "server");
        thread.setDaemon(true);
        thread.start();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void storesABackupThatOnlyItsOwnerReads() throws IOException {
        // when the job gets a backup
        BackupJob.Run run = run(Map.of());

        // then it is a file with just these bytes
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(files()).singleElement().asString().matches("shop-\\d{8}-\\d{6}\\.backup");
        Path file = backups.resolve(files().getFirst());
        assertThat(Files.readString(file, ISO_8859_1)).isEqualTo(BACKUP);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }

    @ParameterizedTest
    @MethodSource
    void failsAndKeepsWhatItHasWithout(String reason, String cause, String sent) throws IOException {
        // given old backups, and a server that does not send another one
        List<String> old = store(20, BACKUP);
        response = sent;

        // when the job runs
        BackupJob.Run run = run(Map.of());

        // then it fails because of that response, and changes nothing
        assertThat(run.exitCode()).as(reason + ": " + run.output()).isNotZero();
        assertThat(run.output()).as(reason).containsPattern(cause);
        assertThat(requests).containsExactly("GET /backup");
        assertThat(files()).isEqualTo(old);
    }

    /** The texts of curl depend on its version, but its codes don't: 18 is a partial body, and 52 an empty reply. */
    static Stream<Arguments> failsAndKeepsWhatItHasWithout() {
        String half = BACKUP.substring(0, 12);
        return Stream.of(
                arguments("a login", "curl: .*error: 401", "HTTP/1.1 401 Unauthorized\r\nContent-Length: 0\r\n\r\n"),
                arguments("a login, with a redirect", "returned status 302",
                        "HTTP/1.1 302 Found\r\nLocation: /login.html\r\nContent-Length: 0\r\n\r\n"),
                arguments("a login, with a page", "returned something else",
                        "HTTP/1.1 200 OK\r\nContent-Length: 13\r\n\r\n<html></html>"),
                arguments("a body", "returned something else", "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"),
                arguments("a response", "curl: \\(52\\)", ""),
                arguments("the end of the body", "curl: \\(18\\)",
                        "HTTP/1.1 200 OK\r\nContent-Length: " + BACKUP.length() + "\r\n\r\n" + half),
                arguments("the last chunk", "curl: \\(18\\)",
                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nc\r\n" + half + "\r\n"),
                arguments("a length", "returned a body without a length", "HTTP/1.1 200 OK\r\n\r\n" + half),
                arguments("a leader", "curl: .*error: 503", "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 2\r\n\r\n{}"));
    }

    @Test
    void keepsTheNewestFourteen() throws IOException {
        // given backups, some of them so old that the job has not run for long, and newer files that are empty
        List<String> old = store(20, BACKUP);
        Path empty = Files.createFile(backups.resolve("shop-20260201-030000.backup"));

        // when the job gets another one
        BackupJob.Run run = run(Map.of());

        // then fourteen remain, and the empty file does not count
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(files()).hasSize(15).containsAll(old.subList(7, 20)).contains(empty.getFileName().toString());
    }

    @Test
    void sendsWhatItsSecretHas() throws IOException {
        // when the job runs with each form of its secret
        assertThat(run(Map.of()).exitCode()).isZero();
        assertThat(run(Map.of("BACKUP_USER", "backup", "BACKUP_PASSWORD", "a b:c")).exitCode()).isZero();
        assertThat(run(Map.of("BACKUP_TOKEN", "abc.def")).exitCode()).isZero();

        // then the backup is requested in its name
        assertThat(requests).containsExactly("GET /backup", "GET /backup Basic " + base64("backup:a b:c"),
                "GET /backup Bearer abc.def");
    }

    @Test
    void getsATokenFromAnOpenIdConnectProvider() throws IOException {
        Map<String, String> secret = Map.of("BACKUP_USER", "job", "BACKUP_PASSWORD", "secret", "BACKUP_TOKEN_URL",
                uri("token"));

        // when the provider returns a token, then it is sent with the request
        assertThat(run(secret).exitCode()).isZero();
        assertThat(requests).containsExactly("POST /token Basic " + base64("job:secret"), "GET /backup Bearer new");
    }

    @ParameterizedTest
    @ValueSource(strings = { "BACKUP_USER", "BACKUP_TOKEN" })
    void sendsCredentialsInClearTextOnlyIfThatIsAllowed(String credential) throws IOException {
        // given another host, for which the server is the proxy, so that no name is looked up
        String url = "http://shop.test/backup";
        Map<String, String> variables = new HashMap<>(Map.of(credential, "canary", "http_proxy", uri("")));

        // then the job sends nothing
        BackupJob.Run run = BackupJob.run(url, backups, variables);
        assertThat(run.exitCode()).isNotZero();
        assertThat(run.output()).contains(url, "BACKUP_INSECURE=true").doesNotContain("canary");
        assertThat(requests).isEmpty();

        // until it is allowed
        variables.put("BACKUP_INSECURE", "true");
        assertThat(BackupJob.run(url, backups, variables).exitCode()).isZero();
        assertThat(requests).singleElement().asString().startsWith("GET " + url + " B");
    }

    @Test
    void sendsTheSecretOfAClientOnlyWithTls() throws IOException {
        BackupJob.Run run = run(Map.of("BACKUP_USER", "job", "BACKUP_PASSWORD", "secret", "BACKUP_TOKEN_URL",
                "http://id.test/token", "http_proxy", uri("")));

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.output()).contains("http://id.test/token", "BACKUP_INSECURE=true");
        assertThat(requests).isEmpty();
    }

    @Test
    void reachesItsTunnelWithoutAProxy() throws IOException {
        assertThat(run(Map.of("BACKUP_TOKEN", "abc", "http_proxy", uri(""))).exitCode()).isZero();

        // A proxy would get the whole URL.
        assertThat(requests).containsExactly("GET /backup Bearer abc");
    }

    private BackupJob.Run run(Map<String, String> secret) throws IOException {
        return BackupJob.run(uri("backup"), backups, secret);
    }

    private String uri(String path) {
        return "http://127.0.0.1:" + server.getLocalPort() + "/" + path;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1));
    }

    /** One for each day of January, the oldest first. */
    private List<String> store(int count, String content) throws IOException {
        List<String> names = IntStream.rangeClosed(1, count).mapToObj("shop-202601%02d-030000.backup"::formatted).toList();
        for (String name : names) {
            Files.writeString(backups.resolve(name), content, ISO_8859_1);
        }
        return names;
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(backups)) {
            return files.map(it -> it.getFileName().toString()).sorted().toList();
        }
    }

    private void answer() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
                String request = in.readLine().replace(" HTTP/1.1", "");
                int body = 0;
                for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
                    if (line.startsWith("Authorization: ")) {
                        request += line.substring("Authorization:".length());
                    } else if (line.startsWith("Content-Length: ")) {
                        body = Integer.parseInt(line.substring("Content-Length: ".length()));
                    }
                }
                in.skip(body);
                requests.add(request);
                String token = "{\"access_token\":\"new\",\"expires_in\":60}";
                String sent = request.startsWith("POST /token")
                        ? "HTTP/1.1 200 OK\r\nContent-Length: " + token.length() + "\r\n\r\n" + token
                        : response;
                socket.getOutputStream().write(sent.getBytes(ISO_8859_1));
            } catch (IOException e) {
                // The job may close a connection first.
            }
        }
    }
}
