package io.quarkiverse.raftconfig.it.live;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static io.quarkiverse.raftconfig.it.live.LiveApplication.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import jakarta.inject.Inject;

import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;

import io.quarkiverse.raftconfig.it.http.Api;
import io.quarkus.test.junit.QuarkusTest;

/** Which names of REST clients can be stored, and that they are one setting. */
@QuarkusTest
class ClientNamesTest {
    private static final String STOCK = Stock.class.getName();

    @Inject
    @RestClient
    Stock stock;
    @Inject
    @RestClient
    Carrier carrier;

    private HttpServer server;

    /** It answers with the path and a header of the request. */
    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = (exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Authorization"))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void removeValues() {
        API.removeAll("carrier", "stock", "Stock", "rest-client.read-timeout");
        server.stop(0);
    }

    @Test
    void eachNameOfTheAddressChangesIt() {
        List<String> names = new ArrayList<>();
        for (String setting : List.of("url", "uri")) {
            Stream.of("stock", "\"stock\"", "Stock", "\"Stock\"", '"' + STOCK + '"')
                    .forEach(it -> names.add("quarkus.rest-client." + it + "." + setting));
            Stream.of("stock", STOCK).forEach(it -> names.add(it + "/mp-rest/" + setting));
        }

        for (String name : names) {
            String path = "/" + names.indexOf(name);
            API.patch("", replacing(names, name, address() + path))
                    .expect(200);

            awaitAnswer(path + "/level null");
            assertThat(API.restartPending()).as(name).noneMatch(it -> it.contains("tock"));
        }
    }

    @Test
    void namesBehindExpressionsAndDefaultsAreLive() {
        Map.of("stock.patience", "900", "stock.tenant", "other", "quarkus.rest-client.read-timeout", "800")
                .forEach((name, value) -> assertThat(API.set(name, value)).as(name).isEqualTo("live"));

        assertThat(API.restartPending()).noneMatch(it -> it.contains("stock") || it.contains("rest-client"));
        assertThat(declarations("stock.tenant")).singleElement().matches(it -> it.path("effect").asText().equals("live"));
    }

    @Test
    void aHeaderWithCredentialsIsSentButNotShown() {
        String name = "quarkus.rest-client.stock.headers.Authorization";

        assertThat(API.set(name, "Bearer 4711")).isEqualTo("live");
        API.set("quarkus.rest-client.stock.url", address());

        awaitAnswer("/level Bearer 4711");
        assertThat(
                List.of(API.get(Api.pathOf(name)).body(), API.get("/export").expect(200).body(), API.effective("").toString()))
                .allMatch(it -> it.contains("Authorization") && !it.contains("4711"));
        assertThat(API.restartPending()).doesNotContain(name);
    }

    @Test
    void aHeaderThatNoRequestCanHaveIsRejected() {
        API.put("quarkus.rest-client.stock.headers.X-New", "a\r\nb").expect(422);
        API.put("quarkus.rest-client.headers.X:New", "a").expect(422);
        API.put("stock.tenant", "a\nb").expect(422);
    }

    @Test
    void aStoredUrlReplacesTheDeployedUri() {
        API.put("quarkus.rest-client.carrier.url", "?trial=none&comment=test", address())
                .expect(201);

        soon().ignoreExceptions().untilAsserted(() -> assertThat(carrier.price()).isEqualTo("/price null"));
    }

    @Test
    void aHigherSourceWinsUnderAnyName() {
        System.setProperty("quarkus.rest-client.stock.uri", address() + "/property");
        try {
            JsonNode answer = API.put("stock/mp-rest/url", address() + "/stored").expect(201).json();

            assertThat(answer.findPath("shadowedBy").path("source").asText()).isEqualTo("SysPropConfigSource");
            awaitAnswer("/property/level null");
        } finally {
            System.clearProperty("quarkus.rest-client.stock.uri");
        }
    }

    @Test
    void allNamesOfAnAddressNeedItsTrial() {
        for (String name : List.of("quarkus.rest-client.carrier.url", "quarkus.rest-client.\"Carrier\".uri",
                "carrier/mp-rest/url",
                Carrier.class.getName() + "/mp-rest/override-uri")) {
            assertThat(API.put(name, address()).expect(422).body()).as(name).contains("must be tried");
        }
    }

    @Test
    void otherSettingsStayProtected() {
        for (String name : List.of("stock.trust-store", "stock.verify-host", "stock.proxy-address", "stock.providers",
                "stock.override-uri", "stok.url")) {
            assertThat(API.put("quarkus.rest-client." + name, "x").expect(422).body()).as(name).contains("is protected");
        }
    }

    @Test
    void theConsoleGetsEachSettingOnceWithItsTypeBeforeAnythingIsStored() {
        assertThat(API.effective("quarkus.rest-client.").path("notStored").findValuesAsText("name")).contains(
                "quarkus.rest-client.stock.url", "quarkus.rest-client.stock.connect-timeout",
                "quarkus.rest-client.stock.headers.X-Tenant", "quarkus.rest-client.carrier.uri",
                "quarkus.rest-client.read-timeout")
                .doesNotContain("quarkus.rest-client.stock.uri", "quarkus.rest-client.carrier.url")
                .noneMatch(it -> it.contains("Stock"));
        assertThat(declarations("quarkus.rest-client.stock.read-timeout")).singleElement().satisfies(it -> {
            assertThat(it.path("type").asText()).isEqualTo(Long.class.getName());
            assertThat(it.has("otherName")).isFalse();
        });
        assertThat(declarations("stock/mp-rest/readTimeout")).singleElement().matches(it -> it.path("otherName").asBoolean());
    }

    private void awaitAnswer(String expected) {
        soon().pollInterval(Duration.ofMillis(20)).ignoreExceptions()
                .untilAsserted(() -> assertThat(stock.level()).isEqualTo(expected));
    }

    private String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** A patch that leaves only {@code name}. */
    private static String replacing(List<String> all, String name, String value) {
        var patch = new ObjectMapper().createObjectNode();
        all.forEach(patch::putNull);
        return patch.put(name, value).toString();
    }

    private static List<JsonNode> declarations(String name) {
        return API.get("/schema").json().path("declarations").valueStream().filter(it -> it.path("name").asText().equals(name))
                .toList();
    }
}
