package io.quarkiverse.raftconfig.rest.docs;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.stream.EventReader;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;

/** Runs the script in {@code docs/how-to/http.md} with the {@code EventSource} of Node.js, which behaves as in a browser. */
@Tag("applications")
class WatchPageTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String EVENT_SOURCE = "--experimental-eventsource";
    /** Adds the page address, which Node.js does not have, and prints each log line and error of the page. */
    private static final String BROWSER = """
            const AnyEventSource = EventSource;
            globalThis.EventSource = class extends AnyEventSource {
              constructor(path) {
                super('http://localhost:PORT' + path);
                this.addEventListener('error', () => process.stdout.write('error\\n'));
              }
            };
            console.log = (type, data) => process.stdout.write(type + ' ' + data.revision + '\\n');
            """;

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(EventReader.class, EventReader.Event.class))
            .overrideRuntimeConfigKey("quarkus.raft-config.limits.watches", "1");

    @Test
    void aPageReconnectsAfterItWasRejected() throws Exception {
        assertThat(hasEventSource()).as("Node.js 26 or later is installed").isTrue();
        Path log = Files.createTempFile(Path.of("target"), "page-", ".log");

        // given a page whose stream is rejected, because another client has the only one
        EventReader other = EventReader.open("");
        assertThat(other.response().statusCode()).isEqualTo(200);
        Process page = node(BROWSER.replace("PORT", "" + RestAssured.port) + script()).redirectOutput(log.toFile()).start();
        try {
            await().atMost(PATIENCE).until(() -> Files.readString(log).startsWith("error\n"));

            // when the other client disconnects, then the page gets the state and all later changes
            other.close();
            await().atMost(PATIENCE).until(() -> Files.readString(log).contains("snapshot "));
            int revision = given().contentType("text/plain").body("1").put("/raft-config/v1/properties/shop.a").then()
                    .statusCode(201).extract().jsonPath().getInt("revision");
            await().atMost(PATIENCE).until(() -> Files.readAllLines(log).contains("change " + revision));
        } finally {
            page.destroyForcibly().waitFor();
        }
    }

    private static String script() throws IOException {
        String text = Files.readString(Path.of("../../docs/how-to/http.md"));
        int begin = text.indexOf("```js\n") + "```js\n".length();
        return text.substring(begin, text.indexOf("```", begin));
    }

    private static boolean hasEventSource() throws InterruptedException {
        try {
            Process node = node("process.exit(typeof EventSource === 'function' ? 0 : 1)").start();
            return node.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS) && node.exitValue() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static ProcessBuilder node(String script) {
        return new ProcessBuilder(List.of("node", EVENT_SOURCE, "-e", script)).redirectError(ProcessBuilder.Redirect.DISCARD);
    }
}
