package io.quarkiverse.raftconfig.it.twins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Until a value changes, {@code live} changes nothing. After that, the service has lost nothing, and each answer about it is
 * true. The judges are twins without the extension: one that runs beside it has the state, and one that is started with the
 * values that were called {@code live} has the behavior. They lack the {@code @ConfigScoped} beans, so a restart judges those.
 */
class TwinsIT {

    private final Random random = new Random(Long.getLong("twins.seed", 1));
    private final SoftAssertions softly = new SoftAssertions();
    private final Map<String, String> stored = new TreeMap<>();
    /** What the responses say that the twin with {@code safe} uses instead of the deployed values. */
    private final Map<String, String> inUse = new TreeMap<>();
    private final Twin plain;
    private final Twin safe;
    private final Twin all;
    private int round;

    TwinsIT() throws IOException {
        plain = Twin.plain(Map.of());
        safe = Twin.live("safe", Map.of());
        all = Twin.live("all", Map.of());
    }

    @AfterEach
    void close() {
        List.of(plain, safe, all).forEach(Twin::close);
        softly.assertAll();
    }

    @Test
    void withNothingStoredTheyBehaveTheSameFromStartToStop() throws Exception {
        // given an application in which each shape works
        Map<String, String> behavior = plain.behavior();
        assertThat(behavior).allSatisfy((name, value) -> assertThat(value).as(name).doesNotStartWith(Report.FAILED));

        // when each twin is used and stopped, then nothing differs
        for (Twin twin : List.of(safe, all)) {
            compare("the behavior of " + twin, unscoped(twin.behavior()), behavior);
        }
        compareState();
        compareState();
        for (Twin twin : List.of(plain, safe, all)) {
            twin.stop();
            softly.assertThat(twin.events()).as("the events of %s", twin).filteredOn(it -> !Change.isScoped(it))
                    .containsExactly("a session is closed", "a session is closed", "farewell to /main for null");
            softly.assertThat(twin.log()).as("%s", twin).doesNotContain("ERROR", "Exception");
        }
    }

    @Test
    void eachChangeDoesWhatItsResponseSays() throws Exception {
        use();

        changeAndCompare(change -> true);

        restartAndCompare();
    }

    @Test
    @Tag("restarts")
    void manyChangesAndRemovalsLoseNothingWhenTheOldInstancesAreDestroyed() throws Exception {
        use();

        changeAndCompare(change -> Change.isScoped(change.name()) || random.nextBoolean());
        for (int i = 0; i < 5; i++) {
            changeAndCompare(change -> random.nextBoolean());
        }
        changeAndCompare(change -> !stored.containsKey(change.name()));

        // An old instance stays for up to a minute.
        for (Twin twin : List.of(safe, all)) {
            await().atMost(Twin.PATIENCE).untilAsserted(() -> assertThat(twin.events()).contains(
                    "scoped.poller main is destroyed", "scoped.till main is destroyed", "scoped.connection main is destroyed"));
        }
        compareState();
        restartAndCompare();
    }

    /** Creates all beans but the late ones, and gives them something to lose. */
    private void use() throws Exception {
        compareState();
        for (Twin twin : List.of(plain, safe, all)) {
            twin.earlyBehavior();
        }
    }

    /** One round. The changes are independent, so they share one judge. */
    private void changeAndCompare(Predicate<Change> chosen) throws Exception {
        round++;
        List<Change> changes = new ArrayList<>(Change.all().stream().filter(chosen).toList());
        Collections.shuffle(changes, random);
        for (Change change : changes) {
            String value = change.value(round);
            String earlier = stored.get(change.name());
            write(change, value.equals(earlier) || (earlier != null && random.nextInt(3) == 0) ? null : value);
        }

        Map<String, String> ofSafe = unscoped(safe.behavior());
        Map<String, String> ofAll = all.behavior();
        try (Twin judge = Twin.plain(inUse)) {
            Map<String, String> expected = judge.behavior();
            compare("in round " + round + ", the behavior of " + safe, ofSafe, expected);
            // With all, a name that is kept may be changed by half.
            Change.all().stream().filter(it -> it.kind() != Change.Kind.LIVE).forEach(it -> {
                ofAll.remove(it.name());
                expected.remove(it.name());
            });
            compare("in round " + round + ", the behavior of " + all, unscoped(ofAll), expected);
        }
        compareState();
    }

    private void write(Change change, @Nullable String value) throws Exception {
        String insisting = change.kind().isIgnored() ? "&unchecked=accept" : "";
        for (Twin twin : List.of(safe, all)) {
            if (change.kind().isIgnored() && value != null) {
                softly.assertThat(twin.write(change.name(), value, "").toString()).contains("read-before-store",
                        change.place());
            }
            checkResponse(twin, change, value, twin.write(change.name(), value, "dryRun=true" + insisting));
            JsonNode response = twin.write(change.name(), value, "await=applied" + insisting);
            checkResponse(twin, change, value, response);
            if (twin.equals(safe) && response.path("effect").asText().equals("live")) {
                inUse.compute(change.name(), (name, earlier) -> value);
            }
        }
        stored.compute(change.name(), (name, earlier) -> value);
    }

    private void checkResponse(Twin twin, Change change, @Nullable String value, JsonNode response) {
        String description = "in round " + round + ", " + change.name() + " on " + twin + ": " + response;
        Change.Kind kind = change.kind();
        boolean isSafe = twin.equals(safe);
        softly.assertThat(response.path("effect").asText()).as(description).isEqualTo(kind.effect(isSafe, round > 1));
        // After a removal, a place may have the right value again.
        if (value != null) {
            checkPlaces(description, response.path("keptBy"), kind.isKept(isSafe, round > 1) ? change.place() : null);
            checkPlaces(description, response.path("ignoredBy"), kind.isIgnored() ? change.place() : null);
        }
    }

    private void checkPlaces(String description, JsonNode places, @Nullable String expected) {
        softly.assertThat(places.isEmpty() ? expected == null
                : expected != null && places.size() == 1 && places.get(0).asText().contains(expected))
                .as("%s; the expected place is %s", description, expected).isTrue();
    }

    /** A restart brings each stored value. It is pending for exactly the names whose behavior it changes. */
    private void restartAndCompare() throws Exception {
        Map<String, String> deployed = plain.behavior();
        Map<String, String> ofSafe = safe.behavior();
        Map<String, String> ofAll = all.behavior();
        JsonNode pendingOfSafe = pending(safe);
        JsonNode pendingOfAll = pending(all);

        try (Twin restarted = safe.restart()) {
            Map<String, String> expected = restarted.behavior();
            checkPending(safe, pendingOfSafe, differences(ofSafe, expected));
            checkPending(all, pendingOfAll, differences(ofAll, expected));
            softly.assertThat(pending(restarted)).as("pending after the restart").isEmpty();
            // So no change is without consequences. The interval of a paused job can't be observed.
            softly.assertThat(differences(unscoped(expected), deployed)).as("what a restart has changed")
                    .containsExactlyInAnyOrderElementsOf(Change.all().stream().filter(it -> it.kind() != Change.Kind.IGNORED)
                            .map(Change::name).filter(stored::containsKey)
                            .filter(it -> !Change.isScoped(it) && !it.equals("paused.every")).toList());
        }
        softly.assertThat(safe.events()).as("the events of %s", safe).contains("farewell to " + ofSafe.get("farewell.path"));
    }

    private JsonNode pending(Twin twin) throws Exception {
        JsonNode pending = twin.effective().path("restartPending");
        JsonNode status = twin.status();
        softly.assertThat(status.path("restartPending").asInt()).as("restartPending of %s", twin).isEqualTo(pending.size());
        softly.assertThat(status.path("stale")).as("stale of %s", twin).isEmpty();
        return pending;
    }

    private void checkPending(Twin twin, JsonNode pending, List<String> outdated) {
        softly.assertThat(pending.findValuesAsText("name")).as("restartPending of %s", twin)
                .containsExactlyInAnyOrderElementsOf(outdated);
        for (JsonNode entry : pending) {
            Change.all().stream().filter(it -> it.name().equals(entry.path("name").asText()))
                    .forEach(it -> checkPlaces("restartPending of " + twin + ": " + entry, entry.path("places"), it.place()));
        }
    }

    private void compareState() throws Exception {
        Map<String, String> expected = plain.state();
        assertThat(expected).allSatisfy((name, value) -> assertThat(value).as(name).doesNotStartWith(Report.FAILED));
        expected.put("scoped.charges", "1");
        for (Twin twin : List.of(safe, all)) {
            compare("after round " + round + ", the state of " + twin, twin.state(), expected);
        }
    }

    private void compare(String description, Map<String, String> actual, Map<String, String> expected) {
        differences(actual, expected).forEach(name -> softly.fail("%s: %s is \"%s\", and not \"%s\"", description, name,
                actual.get(name), expected.get(name)));
    }

    private static List<String> differences(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream()).distinct()
                .filter(it -> !Objects.equals(one.get(it), other.get(it))).toList();
    }

    private static Map<String, String> unscoped(Map<String, String> observations) {
        Map<String, String> rest = new TreeMap<>(observations);
        rest.keySet().removeIf(Change::isScoped);
        return rest;
    }
}
