package io.quarkiverse.raftconfig.it.starts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.pollinterval.FibonacciPollInterval.fibonacci;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.Ports;

/**
 * As a follower of another application, this one says the same about each generated write as it does as a member.
 * {@link RealStartsIT} shows that the member is right.
 */
@Tag("restarts")
class FollowerVerdictsIT {

    private static final String SETTING = "quarkus.raft-config.";
    private static final String OWN = "%orders.";
    private static final long SEED = Long.getLong("starts.seed", 1);

    private final String secret = UUID.randomUUID().toString();
    private final SoftAssertions softly = new SoftAssertions();

    private record Verdict(int status, List<List<String>> usages) {
        static Verdict of(JsonNode response) {
            return new Verdict(response.path("status").asInt(200), response.path("changes").valueStream()
                    .map(it -> List.of(it.path("effect").asText(), it.path("keptBy").toString(),
                            it.path("didYouMean").asText().replace(OWN, "")))
                    .toList());
        }
    }

    @Test
    void eachOwnPropertyGetsTheVerdictAndTheEffectOfAMember() throws Exception {
        int port = Ports.free();
        try (Started alone = Started.withStoreOnJvm(); Started store = store(port); Started orders = orders(port)) {
            // given a member and a follower in use
            for (int i = 0; i < 5; i++) {
                assertThat(orders.observations()).as(orders.log()).isNotNull().hasSameSizeAs(alone.observations());
            }
            // An own property can't have another profile.
            List<Sample> samples = Samples.all(SEED).stream()
                    .filter(it -> it.values().keySet().stream().noneMatch(name -> name.startsWith("%"))).toList();

            // when each write is sent to both, then the responses agree
            int rejected = 0;
            for (Sample sample : samples) {
                JsonNode expected = dryRun(alone, sample.values());
                compare(sample, completeDryRun(store, sample), expected);
                rejected += expected.has("violations") ? 1 : 0;
            }
            System.out.printf("%d writes compared, %d of them rejected%n", samples.size(), rejected);
            softly.assertThat(rejected).isBetween(100, samples.size() - 100);
            softly.assertAll();
        }
    }

    private void compare(Sample sample, JsonNode actual, JsonNode expected) {
        String description = "with -Dstarts.seed=%s, %s:%n%s%ninstead of%n%s".formatted(SEED, sample, actual, expected);
        softly.assertThat(Verdict.of(actual)).as("%s", description).isEqualTo(Verdict.of(expected));
        // The member declares the same names, but must not be their judge.
        softly.assertThat(actual.path("violations").findValuesAsText("message")).as("%s", description)
                .allMatch(it -> it.contains("the application orders"));
        // A short value may be a part of any text.
        sample.values().values().stream().filter(it -> it.length() > 3 && !expected.toString().contains(it))
                .forEach(
                        it -> softly.assertThat(actual.path("violations").toString()).as("%s", description).doesNotContain(it));
    }

    /** On a busy machine, the follower may answer too late. */
    private static JsonNode completeDryRun(Started store, Sample sample) {
        Map<String, String> own = new TreeMap<>();
        sample.values().forEach((name, value) -> own.put(OWN + name, value));
        return await().atMost(Duration.ofMinutes(3)).pollDelay(Duration.ZERO).pollInterval(fibonacci()).until(
                () -> dryRun(store, own),
                it -> !it.has("unchecked") && !it.has("partlyChecked"));
    }

    private static JsonNode dryRun(Started member, Map<String, String> values) throws Exception {
        return Started.JSON.readTree(member.send("PATCH", "/raft-config/v1/properties?dryRun=true&timeout=30s", values).body());
    }

    private Started store(int port) throws IOException {
        return Started.withSettings(Map.of(SETTING + "application", "store", SETTING + "peer.secret", secret,
                SETTING + "followers.host", "127.0.0.1", SETTING + "followers.port", String.valueOf(port),
                SETTING + "followers.settings", "true"));
    }

    private Started orders(int port) throws IOException {
        return Started.withSettings(Map.of(SETTING + "application", "orders", SETTING + "peer.secret", secret,
                SETTING + "follow", "127.0.0.1:" + port));
    }
}
