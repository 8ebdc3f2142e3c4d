package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.sim.NewSeed;

/**
 * Random sequences of operations on a few names. Once a name was secret, no later value of it is in a response, an export, the
 * log or a backup. Each value is unique, and the test decides by its own simple rule which ones must stay hidden.
 */
class RandomSecretsTest {
    private static final int SEEDS = 30;
    private static final int STEPS = 40;
    private static final Pattern VALUE = Pattern.compile("value\\d+x");

    /** The application {@code orders} has the profile {@code prod}. No running application has {@code staging}. */
    private static final List<String> PROFILES = List.of("", "%prod.", "%staging.", "%orders.");
    private static final String WHOLE_MAP = "keys";
    /** Each list has the forms of one name. */
    private static final List<List<String>> FORMS = List.of(List.of("stripe.key"), List.of("pins", "pins[0]", "pins[1]"),
            List.of("banks[0].pin", "banks[1].pin"), List.of(WHOLE_MAP, "keys.eu", "keys.\"eu\"", "keys[eu]"));

    private final Logger logger = Logger.getLogger("io.quarkiverse.raftconfig");
    private final StringBuilder log = new StringBuilder();
    private final Handler recorder = new Handler() {
        @Override
        public void publish(LogRecord line) {
            log.append(new SimpleFormatter().format(line));
        }

        @Override
        public void flush() {
        }

        @Override
        public void close() {
        }
    };

    /** True after a secret value, false after {@code secret=false}. */
    private final Map<Name, Boolean> marks = new HashMap<>();
    private final Set<String> hidden = new HashSet<>();
    private final List<String> steps = new ArrayList<>();
    private Installation installation = new Installation(1, Safeguard.DIRECT,
            Instant.parse("2020-01-01T00:00:00Z"));
    private SplittableRandom random = new SplittableRandom(0);

    private record Name(String profile, List<String> forms, String form) {
        String stored() {
            return profile + form;
        }

        boolean inheritsFrom(Name other) {
            return forms.equals(other.forms)
                    && (profile.equals(other.profile) || List.of("", "%prod.").contains(other.profile));
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    @BeforeEach
    void recordTheLog() {
        logger.setLevel(java.util.logging.Level.ALL);
        logger.setUseParentHandlers(false);
        logger.addHandler(recorder);
    }

    @AfterEach
    void stopRecording() {
        logger.removeHandler(recorder);
        logger.setUseParentHandlers(true);
        logger.setLevel(null);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noLaterValueOfASecretIsShown(int seed) {
        checkSequence(seed);

        assertThat(hidden).as("the secrets of %s", steps).isNotEmpty();
        assertThat(log).contains("put ");
    }

    @RepeatedTest(SEEDS)
    @Tag("combinations")
    void theSameHoldsWithNewSeeds(@NewSeed int first, RepetitionInfo repetition) {
        checkSequence(first + repetition.getCurrentRepetition() - 1);
    }

    private void checkSequence(int seed) {
        // given
        random = new SplittableRandom(seed);
        installation.startOrdersWithItsToken(bytes -> {
        });

        // when
        for (int i = 0; i < STEPS; i++) {
            switch (random.nextInt(20)) {
                case 0, 1, 2 -> send(new Exchange("DELETE", "properties/" + anyName().stored()));
                case 3, 4, 5 -> rollBack();
                case 6 -> installation.time().passMillis(2_500);
                case 7 -> restartOrRestore();
                case 8 -> dropTheHistory();
                default -> write(anyName(), "value" + i + "x");
            }
        }

        // then
        assertNothingIsShown();
    }

    private Name anyName() {
        List<String> forms = anyOf(FORMS);
        return new Name(anyOf(PROFILES), forms, anyOf(forms));
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private boolean isSecret(Name name) {
        return marks.getOrDefault(name,
                marks.entrySet().stream().anyMatch(it -> it.getValue() && name.inheritsFrom(it.getKey())));
    }

    private void write(Name name, String value) {
        String text = name.form().equals(WHOLE_MAP) ? "eu=" + value : value;
        String way = anyOf(List.of("put", "put", "secret", "secret", "readable", "at", "until", "import", "dry run"));
        Exchange request = way.equals("import")
                ? new Exchange("POST", "import").header("If-Match", "*").body("text/plain", name.stored() + "=" + text)
                : Exchange.put(name.stored(), text);
        switch (way) {
            case "secret", "readable" -> request.query("secret", way.equals("secret"));
            case "at", "until" -> request.query(way, "2s");
            case "dry run" -> request.query("dryRun", true);
            default -> {
            }
        }
        if (installation.leader().stored().containsKey(name.stored())) {
            request.header("If-Match", "*");
        }
        boolean isSecret = way.equals("secret") || (isSecret(name) && !way.equals("readable"));
        if (isSecret) {
            hidden.add(value);
        }
        if (send(request).isSuccess() && !way.equals("dry run") && (isSecret || way.equals("readable"))) {
            if (!isSecret && isSecret(name)) {
                assertThat(log).as("after %s", steps).contains("make the secret " + name.stored() + " readable");
            }
            marks.put(name, isSecret);
        }
    }

    /** What a response calls masked must be masked for other readers too. */
    private void rollBack() {
        Answer answer = send(new Exchange("POST", "rollbacks").header("If-Match", "*").body("application/json",
                "{\"toRevision\": " + Math.max(0, installation.revision() - random.nextInt(1, 12)) + "}"));
        for (JsonNode change : answer.json().path("changes")) {
            JsonNode now = send(Exchange.get("properties/" + change.get("name").asText())).json();
            assertThat(now.hasNonNull("value") && change.has("masked")).as("%s after %s", now, steps).isFalse();
        }
    }

    private void restartOrRestore() {
        if (random.nextBoolean()) {
            steps.add("restart");
            installation.restartAll();
        } else {
            byte[] backup = send(Exchange.get("backup")).body().getBytes();
            installation = installation.emptyOne();
            installation.restore(backup);
        }
    }

    private void dropTheHistory() {
        assertNothingIsShown();
        steps.add("drop the history");
        installation.dropHistory();
    }

    private void assertNothingIsShown() {
        List.of("properties", "revisions", "plans", "backup").forEach(path -> send(Exchange.get(path)));
        List.of("properties", "yaml", "json").forEach(format -> send(Exchange.get("export").query("format", format)));
        assertHidesSecrets(log.toString());
    }

    private Answer send(Exchange request) {
        Answer answer = installation.send(installation.leader(), request);
        steps.add(request + " " + answer.status() + "\n");
        assertThat(answer.status()).as("%s after %s", answer, steps).isLessThan(500);
        assertHidesSecrets(answer.body().toString(StandardCharsets.ISO_8859_1));
        return answer;
    }

    private void assertHidesSecrets(String text) {
        assertThat(VALUE.matcher(text).results().map(MatchResult::group).filter(hidden::contains)).as("after %s", steps)
                .isEmpty();
    }
}
