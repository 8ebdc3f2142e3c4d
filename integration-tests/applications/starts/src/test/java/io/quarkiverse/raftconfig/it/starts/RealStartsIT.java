package io.quarkiverse.raftconfig.it.starts;

import static io.quarkiverse.raftconfig.it.starts.Samples.BANK;
import static io.quarkiverse.raftconfig.it.starts.Samples.COFFEE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * What the store says about a write is what happens. The judge is a start of the same application without the extension, with
 * the values in a file. Each rejected write gets a start of its own. Accepted writes of different parts share one.
 */
@Tag("restarts")
class RealStartsIT {

    private static final long SEED = Long.getLong("starts.seed", 1);
    private static final String API = "/raft-config/v1";
    private static final String WRITE = API + "/properties?timeout=60s";

    private static Started store;
    private static Map<String, String> deployed = Map.of();
    private static int barrier;

    private final List<String> untrue = Collections.synchronizedList(new ArrayList<>());

    /** What the store has said about a dry run. */
    private record Said(Sample sample, JsonNode response) {

        boolean isAccepted() {
            return response.has("changes");
        }

        boolean is(String effect) {
            return response.findValuesAsText("effect").stream().allMatch(effect::equals);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        store = Started.withStore();
        // An application in use: it has read some names again and again.
        for (int i = 0; i < 5; i++) {
            deployed = Objects.requireNonNull(store.observations(), store.log());
        }
    }

    @AfterAll
    static void stop() {
        store.close();
    }

    @Test
    void allWritesAreWhatTheStoreSays() throws Exception {
        List<Said> all = dryRuns();
        List<Said> rejected = all.stream().filter(it -> !it.isAccepted()).toList();
        assertThat(rejected).hasSizeBetween(100, all.size() - 100);
        Started.archiveClasses();

        judge(batches(all), rejected);
    }

    static Stream<Arguments> rejections() {
        return Stream.of(
                Arguments.of(COFFEE + "/recommend/Timeout/value", "2s", "Fault Tolerance"),
                Arguments.of("report.cron", "*/5 * * * *", "Jobs#report"),
                Arguments.of("bank.timeout", "2s", "quarkus.rest-client.bank.read-timeout"),
                Arguments.of("quarkus.http.limits.max-body-size", "much", "VertxHttpConfig"),
                Arguments.of(BANK + "/mp-rest/connection-pool-size", "abc", "RestClientsConfig"),
                Arguments.of("prices.dozen", "98765", "Fields#prices"),
                Arguments.of("ports[0].name", "xyz", "Fields#ports"),
                Arguments.of("bean.pool.max-size", "98765", "BeanStyle does not read it"),
                Arguments.of("bag.weight", "heavy", "bag.mass"),
                Arguments.of("pool.least", "98765", "min-size"));
    }

    @ParameterizedTest
    @MethodSource("rejections")
    void aRejectionNamesTheReaderAndNotTheValue(String name, String value, String reader) throws Exception {
        JsonNode violation = dryRun(Map.of(name, value)).path("violations").path(0);

        assertThat(violation.path("field").asText()).isEqualTo(name);
        assertThat(violation.path("message").asText()).contains(reader).doesNotContain(value);
    }

    @ParameterizedTest
    @CsvSource({ "former.rate, live", "tried.soil, live", "CircuitBreaker/delay, restart" })
    void whatAListedPropertyIsReadByNeedsItsTrial(String name, String effect) throws Exception {
        JsonNode change = dryRun(Map.of(name, "5")).path("changes").path(0);
        HttpResponse<String> untried = store.send("PATCH", WRITE, Map.of(name, "5"));

        assertThat(change.path("effect").asText()).isEqualTo(effect);
        assertThat(untried.statusCode()).isEqualTo(422);
        assertThat(untried.body()).contains("must be tried");
    }

    @Test
    void theResponseSaysWhyAValueIsNotUsedHere() throws Exception {
        JsonNode changes = dryRun(new TreeMap<>(Map.of("%dev.bag.mass", "5", "%prod.bag.mass", "5", "bag.mas", "5")))
                .path("changes");

        assertThat(changes).extracting(it -> it.path("name").asText(), it -> it.has("inactiveProfile"),
                it -> it.path("didYouMean").asText()).containsExactlyInAnyOrder(tuple("%dev.bag.mass", true, ""),
                        tuple("%prod.bag.mass", false, ""), tuple("bag.mas", false, "bag.mass"));
    }

    @Test
    void onlyTheApplicationGetsASecretOfAMapping() throws Exception {
        Map<String, @Nullable String> changes = new HashMap<>(Map.of("shop.pin", "canary", "shop.keys.front.door", "canary"));
        afterWriting(changes);

        for (String path : List.of("/properties", "/properties/shop.pin", "/export", "/revisions", "/spring/starts/prod")) {
            HttpResponse<String> response = store.send("GET", API + path, null);
            assertThat(response.statusCode()).as(path).isEqualTo(200);
            assertThat(response.body()).as(path).doesNotContain("canary");
        }
        changes.replaceAll((name, value) -> null);
        afterWriting(changes);
    }

    @Test
    void aCheckLoadsNoClassThatAValueNames() throws Exception {
        assertThat(dryRun(Map.of("Retry/abortOn", Loud.class.getName())).has("changes")).isTrue();

        assertThat(store.log()).doesNotContain(Loud.HEARD);
    }

    private static List<Said> dryRuns() throws Exception {
        List<Said> all = new ArrayList<>();
        for (Sample sample : Samples.all(SEED)) {
            all.add(new Said(sample, dryRun(sample.values())));
        }
        return all;
    }

    private static JsonNode dryRun(Map<String, String> values) throws Exception {
        HttpResponse<String> response = store.send("PATCH", WRITE + "&dryRun=true", values);
        assertThat(response.statusCode()).as("%s: %s", values, response.body()).isIn(200, 422);
        return Started.JSON.readTree(response.body());
    }

    /** The accepted writes. A batch has at most one for each part. */
    private static List<List<Said>> batches(List<Said> all) {
        List<List<Said>> batches = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        all.stream().filter(Said::isAccepted).forEach(it -> {
            int batch = counts.merge(it.sample().part(), 1, Integer::sum) - 1;
            if (batch == batches.size()) {
                batches.add(new ArrayList<>());
            }
            batches.get(batch).add(it);
        });
        return batches;
    }

    private void judge(List<List<Said>> accepted, List<Said> rejected) throws Exception {
        List<Callable<Boolean>> starts = new ArrayList<>();
        accepted.forEach(it -> starts.add(() -> works(it)));
        rejected.forEach(it -> starts.add(() -> restarted(List.of(it)) != null && untrue.add("works, but is rejected: " + it)));
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (Future<Boolean> start : threads.invokeAll(starts)) {
                start.get();
            }
        } finally {
            threads.shutdown();
        }
        assertThat(untrue).as("with -Dstarts.seed=%d", SEED).isEmpty();
    }

    /** Halves a batch that fails, to find the cause. */
    private boolean works(List<Said> batch) throws Exception {
        Map<String, String> restarted = restarted(batch);
        if (restarted != null) {
            compareEffects(batch, restarted);
        } else if (batch.size() == 1) {
            untrue.add("fails, but is accepted: " + batch.getFirst());
        } else {
            boolean first = works(batch.subList(0, batch.size() / 2));
            if (works(batch.subList(batch.size() / 2, batch.size())) && first) {
                untrue.add("fail together, though they concern different parts: " + batch);
            }
        }
        return restarted != null;
    }

    private static @Nullable Map<String, String> restarted(List<Said> batch) throws Exception {
        try (Started plain = Started.plain(values(batch))) {
            return plain.observations();
        }
    }

    /** Makes the writes, looks at the running application, and takes them back. */
    private synchronized void compareEffects(List<Said> batch, Map<String, String> restarted) throws Exception {
        Map<String, @Nullable String> changes = new HashMap<>(values(batch));
        Map<String, String> running = afterWriting(changes);
        String node = Started.JSON.readTree(store.send("GET", API + "/status", null).body()).path("nodeId").asText();
        List<String> pending = Started.JSON
                .readTree(store.send("GET", API + "/nodes/" + node + "/effective?limit=1000", null).body())
                .path("restartPending").findValuesAsText("name");
        for (Said said : batch) {
            String part = said.sample().part();
            String now = running.get(part);
            boolean isTrue;
            if (said.is("unused")) {
                isTrue = Objects.equals(now, deployed.get(part)) && Objects.equals(now, restarted.get(part));
            } else {
                isTrue = Objects.equals(now, (said.is("live") ? restarted : deployed).get(part));
            }
            boolean isPending = said.sample().values().keySet().stream().map(it -> it.replace("%prod.", ""))
                    .anyMatch(pending::contains);
            if (isPending ? !said.is("restart") : !Objects.equals(now, restarted.get(part))) {
                untrue.add((isPending ? "needs no restart, but is pending: " : "needs a restart, but is not pending: ") + said);
            }
            if (!isTrue) {
                untrue.add("was %s, is %s, and %s after a restart: %s".formatted(deployed.get(part), now, restarted.get(part),
                        said));
            }
        }
        changes.replaceAll((name, value) -> null);
        afterWriting(changes);
    }

    /** Live values follow a moment later, so a second write shows when they have. */
    private static Map<String, String> afterWriting(Map<String, @Nullable String> changes) throws Exception {
        HttpResponse<String> written = store.send("PATCH", WRITE, changes);
        assertThat(written.statusCode()).as(written.body()).isEqualTo(200);
        String next = String.valueOf(++barrier);
        store.send("PATCH", WRITE, Map.of("barrier", next));
        await().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ZERO).until(store::observations,
                it -> it != null && next.equals(it.get("barrier")));
        return Objects.requireNonNull(store.observations());
    }

    private static Map<String, String> values(List<Said> batch) {
        Map<String, String> values = new TreeMap<>();
        batch.forEach(it -> values.putAll(it.sample().values()));
        return values;
    }
}
