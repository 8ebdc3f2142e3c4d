package io.quarkiverse.raftconfig.it.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusIntegrationTest;

/** Each kind gets a new value in the native executable too. Only {@code -Dnative} runs this. */
@QuarkusIntegrationTest
@Tag("native")
class PackagedIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TestHTTPResource("/")
    @SuppressWarnings("NullAway.Init") // set by Quarkus
    URL root;

    @ParameterizedTest
    @CsvSource({
            "bean, door.sign, Hello, Welcome, Welcome",
            "mapping, hours.opens, 9, 7, 7",
            "job-has-run, jobs.report, false, 1s, true",
            "pool, quarkus.datasource.jdbc.max-size, 4, 6, 6" })
    void itFollows(String probe, String name, String before, String value, String after) throws Exception {
        assertThat(probe(probe)).isEqualTo(before);

        set(name, value);

        await().atMost(PATIENCE).until(() -> probe(probe), after::equals);
    }

    @Test
    void aRestClientFollows() throws Exception {
        set("quarkus.rest-client.stock.url", root + "probes");
        set("stock.tenant", "first");
        await().atMost(PATIENCE).until(() -> probe("client"), "first"::equals);

        set("stock.tenant", "second");

        await().atMost(PATIENCE).until(() -> probe("client"), "second"::equals);
    }

    @Test
    void aCacheFollows() throws Exception {
        String cached = probe("cache");
        assertThat(probe("cache")).isEqualTo(cached);

        set("quarkus.cache.caffeine.rates.expire-after-write", "1ms");

        await().atMost(PATIENCE).until(() -> !probe("cache").equals(cached));
    }

    @Test
    void aFallbackMethodIsCalled() throws Exception {
        assertThat(probe("fallback")).isEqualTo("the last quote, after 3 attempts");
    }

    @ParameterizedTest
    @CsvSource({
            "hours.opens, noon, whole number",
            "jobs.report, often, @Scheduled",
            "jobs.tick, */5 * * * *, @Scheduled",
            "quarkus.rest-client.stock.url, ftp://stock.invalid, REST client",
            "quarkus.datasource.jdbc.max-size, 0, max-size",
            "quarkus.cache.caffeine.prices.maximum-size, -1, negative",
            "quarkus.fault-tolerance.global.retry.delay, 999999999, Fault Tolerance for" })
    void aBadValueIsRejected(String name, String value, String reason) throws Exception {
        HttpResponse<String> response = put(name, value);

        assertThat(response.statusCode()).as(response.body()).isEqualTo(422);
        assertThat(response.body()).contains(reason);
    }

    private void set(String name, String value) throws IOException, InterruptedException {
        assertThat(put(name, value).body()).contains("\"effect\":\"live\"");
    }

    private HttpResponse<String> put(String name, String value) throws IOException, InterruptedException {
        return HTTP.send(request("raft-config/v1/properties/" + URLEncoder.encode(name, StandardCharsets.UTF_8))
                .header("Content-Type", "text/plain").PUT(HttpRequest.BodyPublishers.ofString(value)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String probe(String name) throws IOException, InterruptedException {
        return HTTP.send(request("probes/" + name).build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(root + path)).timeout(PATIENCE);
    }
}
