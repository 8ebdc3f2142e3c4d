package io.quarkiverse.raftconfig.rest.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;

/**
 * Runs the commands of the guide to the HTTP API, in an application with its class. Compares the
 * responses with those that it shows, in which {@code "…"} stands for any value. Only blocks of {@code shell} are run.
 */
class GuideTest {
    private static final Path DOCS = Path.of("../../docs");
    private static final Path SHOP = Path.of("src/test/java/io/quarkiverse/raftconfig/rest/docs/SaleResource.java");
    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```", Pattern.DOTALL);
    private static final String ANYTHING = "…";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(SaleResource.class, Curl.class, StoredState.class))
            .overrideConfigKey("quarkus.raft-config.live", "safe")
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", StoredState.newDirectory().toString());

    private final ObjectMapper json = new ObjectMapper();

    private record Block(String kind, String text) {
    }

    @Test
    void itsCommandsReturnWhatItShows() throws Exception {
        // given the commands of the guide, and the responses that it shows
        List<Block> blocks = blocks();
        int played = 0;

        for (int i = 0; i < blocks.size(); i++) {
            if (!blocks.get(i).kind.equals("shell")) {
                continue;
            }
            // when they are run
            List<Curl> commands = Curl.all(api(blocks.get(i).text));
            String server = "http://localhost:" + RestAssured.port;
            HttpResponse<String> last = null;
            for (Curl command : commands) {
                last = command.play(server);
                played++;
            }
            Block shown = i + 1 < blocks.size() ? blocks.get(i + 1) : new Block("", "");

            // then the last one returns what the guide shows
            if (last != null && shown.kind.equals("json")) {
                JsonNode expected = json.readTree(shown.text);
                JsonNode answered = json.readTree(last.body());
                assertThat(forget(answered, expected)).as(blocks.get(i).text).isEqualTo(expected);
                assertThat(last.statusCode()).as(blocks.get(i).text).matches(it -> it < 300 || expected.has("status"));
            } else if (last != null && shown.kind.equals("text")) {
                // The bean gets the value a moment after a write.
                Curl read = commands.getLast();
                assertThat(read.verb()).isEqualTo("GET");
                await().atMost(ONE_MINUTE).untilAsserted(
                        () -> assertThat(read.play(server).body()).as(read.url()).isEqualTo(shown.text.strip()));
            } else if (last != null) {
                assertThat(last.statusCode()).as(blocks.get(i).text + last.body()).isLessThan(400);
            }
        }
        assertThat(played).isGreaterThan(10);
    }

    @Test
    void hasTheSourceOfTheTestedClass() throws IOException {
        String source = Files.readString(SHOP);
        assertThat(blocks()).filteredOn(it -> it.kind.equals("java")).extracting(Block::text)
                .contains(source.substring(source.indexOf("@Path")));
    }

    @Test
    void theReferenceExplainsEachProblem() throws IOException {
        Set<String> explained = first(page("reference/problems.md"), "[|,] \\d{3} `([a-z-]+)`");
        assertThat(explained).isEqualTo(first(page("reference/http-api.md"), "(?m)^\\| \\d+ \\| `([a-z-]+)` \\|"));
    }

    /** Replaces values that the guide shows as "…", or whose end it leaves out in that way. */
    private JsonNode forget(JsonNode answered, JsonNode expected) throws IOException {
        if (expected.isTextual() && expected.textValue().endsWith(ANYTHING)) {
            return answered.asText().startsWith(expected.textValue().replace(ANYTHING, "")) ? expected : answered;
        } else if (answered.isObject() && expected.isObject()) {
            var forgotten = json.createObjectNode();
            for (var field : answered.properties()) {
                JsonNode other = expected.get(field.getKey());
                forgotten.set(field.getKey(), other == null ? field.getValue() : forget(field.getValue(), other));
            }
            return forgotten;
        } else if (answered.isArray() && expected.isArray() && answered.size() == expected.size()) {
            var forgotten = json.createArrayNode();
            for (int i = 0; i < answered.size(); i++) {
                forgotten.add(forget(answered.get(i), expected.get(i)));
            }
            return forgotten;
        }
        return answered;
    }

    /** Replaces the shell variable of the guide. */
    private static String api(String shell) {
        return shell.replace("$API", "http://localhost:8080/raft-config/v1");
    }

    private static List<Block> blocks() throws IOException {
        return BLOCK.matcher(page("how-to/http.md")).results().map(it -> new Block(it.group(1), it.group(2))).toList();
    }

    private static String page(String name) throws IOException {
        return Files.readString(DOCS.resolve(name));
    }

    private static Set<String> first(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
