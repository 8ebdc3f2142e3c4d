package io.quarkiverse.raftconfig.it.orders;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jboss.logmanager.formatters.PatternFormatter;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkus.test.QuarkusDevModeTest;
import io.vertx.core.json.JsonObject;

/**
 * The page in the Dev UI of an application without the HTTP API. It is in this module because those of the extension have that
 * API, or no HTTP server. It is one test, because each would start dev mode again.
 */
class DevUiPageTest {
    private static final int PORT = Ports.free();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @RegisterExtension
    static final QuarkusDevModeTest APPLICATION = new QuarkusDevModeTest()
            .withApplicationRoot(jar -> jar.addClasses(Till.class, TillResource.class).addAsResource(new StringAsset("""
                    quarkus.http.port=%s
                    quarkus.raft-config.application=orders
                    quarkus.raft-config.data-dir=target/dev-ui-%s
                    till.fees.card=2
                    till.cards[0]=visa
                    till.pin=hidden-1
                    bank.password=hidden-2
                    """.formatted(PORT, UUID.randomUUID())), "application.properties"))
            .setLogRecordPredicate(it -> String.valueOf(it.getMessage()).startsWith("RAFTCFG01262"));

    @Test
    void changesValuesUntilDevModeFollows() throws Exception {
        assertThat(get("/q/dev-ui/devui-data.js")).contains("qwc-raft-config-properties.js");
        listsDeclaredValues();
        changesAndRemovesAValue();
        aStoredListHidesTheDeployedElements();
        showsWhyAValueIsRejected();
        explainsStoredValuesThatAreNotUsed();
        showsNoSecret();
        warnsThatAnEditHasNoEffect();
        onlyReadsWhileItFollows();
    }

    private static void listsDeclaredValues() throws Exception {
        assertThat(row("sign.text")).containsEntry("value", "Welcome").containsEntry("source", "default")
                .containsEntry("effect", "live");
        assertThat(row("till.discount")).containsEntry("value", "5").containsEntry("source", "default");
        assertThat(row("till.fees.card")).containsEntry("value", "2");
        assertThat(call("list", Map.of()).encode()).contains("@Max").doesNotContain("\"till.fees\"");
    }

    private static void changesAndRemovesAValue() throws Exception {
        // when a shared and an own value are stored, then the application and the page have the own one
        assertThat(put("sign.text", "Hello")).containsEntry("changed", true);
        put("%orders.sign.text", "Sale");
        assertThat(get("/till")).isEqualTo("Sale");
        assertThat(row("sign.text")).containsEntry("value", "Sale").containsEntry("storedAs", "%orders.sign.text");

        // when that is removed, then they have the shared one
        call("remove", Map.of("name", "%orders.sign.text"));
        assertThat(get("/till")).isEqualTo("Hello");
        assertThat(row("sign.text")).containsEntry("value", "Hello").containsEntry("source", "stored");
    }

    private static void aStoredListHidesTheDeployedElements() throws Exception {
        assertThat(row("till.cards[0]")).containsEntry("value", "visa");

        put("till.cards", "amex");

        assertThat(call("list", Map.of()).encode()).contains("amex").doesNotContain("visa");
        call("remove", Map.of("name", "till.cards"));
    }

    private static void showsWhyAValueIsRejected() throws Exception {
        Map<String, Object> outcome = put("till.discount", "80");

        assertThat(outcome).containsEntry("changed", false);
        assertThat(outcome.get("problem")).asString().contains("till.discount", "50");
        assertThat(row("till.discount")).containsEntry("value", "5");
    }

    private static void explainsStoredValuesThatAreNotUsed() throws Exception {
        put("sign.txet", "Typo");
        put("%prod.sign.text", "Later");

        assertThat(row("sign.txet")).containsEntry("effect", "unused").asString().contains("Did you mean sign.text?");
        assertThat(row("%prod.sign.text")).containsEntry("value", "Later").asString().contains("profile is not active");
    }

    private static void showsNoSecret() throws Exception {
        // given secrets that are deployed, then the list has only their names
        assertThat(call("list", Map.of()).encode()).contains("till.pin", "bank.password").doesNotContain("hidden-");

        // when they are stored, then the same holds
        for (String name : new String[] { "till.pin", "bank.password", "%prod.bank.password" }) {
            assertThat(put(name, "hidden-3")).containsEntry("changed", true);
            assertThat(row(name)).containsEntry("hidden", true).containsEntry("source", "stored");
        }
        assertThat(call("list", Map.of()).encode()).doesNotContain("hidden-");

        // but a password in a URL needs no further step here
        assertThat(put("bank.archive", "postgres://ann:pw@db")).containsEntry("changed", true);
        call("remove", Map.of("name", "bank.archive"));
    }

    private static void warnsThatAnEditHasNoEffect() throws Exception {
        // given stored values: one that the file has too, and one that replaces only a default in the code
        put("till.fees.card", "2");
        put("%orders.till.discount", "10");
        assertThat(APPLICATION.getLogRecords()).isEmpty();

        // when the file gets another value for a stored name
        APPLICATION.modifyResourceFile("application.properties", it -> it + "sign.text=Edited\n");

        // then the stored one still applies, and the log names all that differ from the file, without their values
        assertThat(get("/till")).isEqualTo("Hello");
        assertThat(APPLICATION.getLogRecords()).map(new PatternFormatter("%s")::format).singleElement().asString()
                .contains("Editing application.properties has no effect on bank.password, sign.text, till.pin, because")
                .doesNotContain("hidden-", "Hello", "Edited");
    }

    private static void onlyReadsWhileItFollows() throws Exception {
        // given dev mode that follows a store which is down
        APPLICATION.modifyResourceFile("application.properties", it -> it.replaceAll(".*(data-dir|sign.text).*", "") + """
                quarkus.raft-config.follow-in-dev-mode=true
                quarkus.raft-config.follow=127.0.0.1:%s
                quarkus.raft-config.startup.mode=best-effort
                quarkus.raft-config.startup.timeout=100ms
                """.formatted(Ports.free()));
        assertThat(get("/till")).isEqualTo("Welcome");

        // then the page lists values, and the server rejects changes
        assertThat(call("list", Map.of()).getBoolean("readOnly")).isTrue();
        assertThat(row("sign.text")).containsEntry("value", "Welcome");
        assertThat(put("sign.text", "Hello").get("problem")).asString().contains("follows a store");
        assertThat(call("remove", Map.of("name", "sign.text")).getString("problem")).contains("follows a store");
    }

    private static Map<String, Object> put(String name, String value) throws Exception {
        return call("put", Map.of("name", name, "value", value)).getMap();
    }

    private static Map<String, Object> row(String name) throws Exception {
        return call("list", Map.of()).getJsonArray("rows").stream().map(JsonObject.class::cast)
                .filter(it -> it.getString("name").equals(name)).findFirst().orElseThrow().getMap();
    }

    /** Calls a method as the page does. */
    private static JsonObject call(String method, Map<String, Object> parameters) throws Exception {
        Answer answer = new Answer();
        WebSocket socket = HTTP.newWebSocketBuilder()
                .buildAsync(URI.create("ws://localhost:" + PORT + "/q/dev-ui/json-rpc-ws"), answer).get(1, MINUTES);
        try {
            socket.sendText(JsonObject.of("jsonrpc", "2.0", "id", 1, "method", "quarkus-raft-config-core_" + method, "params",
                    new JsonObject(parameters)).encode(), true).get(1, MINUTES);
            JsonObject response = answer.response.get(1, MINUTES);
            assertThat(response.getMap()).doesNotContainKey("error");
            return response.getJsonObject("result").getJsonObject("object");
        } finally {
            socket.sendClose(WebSocket.NORMAL_CLOSURE, "").get(1, MINUTES);
        }
    }

    private static String get(String path) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create("http://localhost:" + PORT + path)).build(), BodyHandlers.ofString())
                .body();
    }

    private static final class Answer implements WebSocket.Listener {
        final CompletableFuture<JsonObject> response = new CompletableFuture<>();
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                JsonObject message = new JsonObject(text.toString());
                text.setLength(0);
                // After a reload, the Dev UI also repeats the answers to requests of its own.
                if (message.getInteger("id", 0) == 1) {
                    response.complete(message);
                }
            }
            socket.request(1);
            return CompletableFuture.completedFuture(null);
        }
    }
}
