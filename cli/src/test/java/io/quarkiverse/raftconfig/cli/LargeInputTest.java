package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Input of any size ends with a message that names it and the limit. */
class LargeInputTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());
    @TempDir
    Path directory;

    /** It has only zeros, and takes no room on most disks. */
    static Path sparseFile(Path file, int length) throws IOException {
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
            content.setLength(length);
        }
        return file;
    }

    @ParameterizedTest
    @ValueSource(strings = { "apply - --json", "set x --secret --json" })
    void rejectsMoreInputThanAnyStoreAccepts(String command) {
        user.bytes = new byte[(32 << 20) + 1];

        User.Run run = user.run(command.split(" "));

        assertThat(run.failure(1))
                .isEqualTo("Can't send standard input: it has more than 32M, which is the limit of the command.\n");
        assertThat(run.out()).contains("urn:raft-config:problem:too-large");
        assertThat(store.requests()).isEmpty();
    }

    @Test
    void sendsOneOfSeveralValuesThatIsLongerThanTheParserAllows() throws IOException {
        // given a value with more characters than Jackson reads, and a store that rejects it
        Path file = Files.writeString(directory.resolve("large"), "x".repeat(20_000_001));
        store.at("/properties/a", json("{'name':'a','value':'0'}"));
        store.answer(FakeStore.of(413, "application/problem+json",
                "{\"type\":\"urn:raft-config:problem:too-large\",\"detail\":\"The body is too large\"}"));

        // when it is written together with another value
        user.run("set", "a", "1", "--and-file", "b=" + file).failure(1);

        // then the store has got the values, and not an empty body
        assertThat(store.writes().getLast().body().length()).isGreaterThan(20_000_001);
    }

    @ParameterizedTest
    @ValueSource(strings = { "RAFT_CONFIG_STORES", "RAFT_CONFIG_CA_FILE" })
    void rejectsALargeFileOfSettings(String variable) throws IOException {
        Path file = sparseFile(directory.resolve("large"), 400 << 20);
        user.variables.putAll(Map.of("RAFT_CONFIG_STORE", "a", "RAFT_CONFIG_A_URL", store.url(), variable, file.toString()));

        assertThat(user.run("get", "x").failure(2)).startsWith("Can't read " + file + ": it has more than 4M");
    }

    @Test
    void anEmptyExportKeepsALargeFile() throws IOException {
        Path file = sparseFile(directory.resolve("large"), 400 << 20);
        store.answer(FakeStore.of(200, "text/plain", ""));

        assertThat(user.run("export", file.toString()).failure(5)).contains(file + " was not replaced");
    }

    @Test
    void writesTheFileAsItWasInThePreview() throws IOException {
        // given a file that is edited after its preview
        Path file = Files.writeString(directory.resolve("a.properties"), "x=1");
        store.at("/properties", json("{'revision':1}"));
        store.at("/status", json("{}"));
        store.answer(exchange -> {
            Files.writeString(file, "x=2");
            json("{'changes':[{'name':'x','type':'NEW','value':'1'}]}").send(exchange);
        });
        user.input = "y\n";

        user.run("apply", file.toString(), "--source", "s").success();

        assertThat(store.writes()).extracting(FakeStore.Received::body).containsExactly("x=1");
    }

    @ParameterizedTest
    @ValueSource(strings = { "[", "{'a':" })
    void survivesDeepJson(String level) {
        store.answer(json("{'a':" + level.repeat(100_000)));

        assertThat(user.run("token", "create", "--app", "orders").failure(4)).contains("the JSON has more than 128 levels");
    }

    @Test
    void survivesAHugeExponent() {
        store.answer(json("{'a':1e99999999999}"));

        assertThat(user.run("token", "create", "--app", "orders").failure(4)).contains("value that is too large");
    }

    @Test
    void aSmallHeapIsALimitForAPipe() throws Exception {
        assertThat(runWithSmallHeap("restore", "-").failure(1))
                .containsPattern("Can't send standard input: it does not fit into the \\d+M of memory");
    }

    @Test
    void aSmallHeapIsALimitForAResponse() throws Exception {
        store.answer(exchange -> {
            exchange.sendResponseHeaders(200, 400 << 20);
            exchange.getResponseBody().flush();
        });

        assertThat(runWithSmallHeap("export").failure(2)).containsPattern("The response does not fit into the \\d+M of memory");
    }

    @Test
    void aSmallHeapIsNoLimitForAFile() throws Exception {
        Path file = sparseFile(directory.resolve("backup"), 20 << 20);
        store.answer(json("{'revision':7,'takenAt':'2026-01-01T00:00:00Z'}"));

        assertThat(runWithSmallHeap("restore", file.toString()).success()).contains("Restored revision 7");

        assertThat(store.writes().getFirst().body().length()).isEqualTo(20 << 20);
    }

    /** Its standard input has 400M. */
    private User.Run runWithSmallHeap(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectInput(sparseFile(directory.resolve("input"), 400 << 20).toFile());
        builder.environment().clear();
        builder.environment().putAll(user.variables);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output).doesNotContain("OutOfMemoryError", "\tat ");
        return new User.Run(process.waitFor(), output, output);
    }
}
