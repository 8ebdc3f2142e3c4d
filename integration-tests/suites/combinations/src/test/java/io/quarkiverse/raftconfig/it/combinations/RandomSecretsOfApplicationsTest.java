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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.sim.NewSeed;

/**
 * As {@link RandomSecretsTest}, for applications that share a store. They start with and without tokens, mount files, stop and
 * are retired. Their properties are written, imported, undone, rolled back, and promoted to a second store.
 * <p>
 * No response has a value that was secret or mounted. Each sequence also runs a second time, in which {@link #NEIGHBOUR} marks
 * nothing as secret. All other applications must then get the same responses, and have the same properties.
 */
class RandomSecretsOfApplicationsTest {
    private static final int SEEDS = 12;
    private static final int STEPS = 50;
    private static final Pattern VALUE = Pattern.compile("(value|mounted)\\d+x");

    private static final String NEIGHBOUR = "orders";
    private static final String SHARED = "";
    private static final List<String> APPLICATIONS = List.of(NEIGHBOUR, "billing", "stock");
    /** No word in these names makes them secret. */
    private static final List<String> NAMES = List.of("db.url", "stripe.key", "pin");

    private enum Action {
        PUT(3),
        PUT_SECRET(4),
        PUT_READABLE(1),
        REMOVE(2),
        IMPORT(2),
        IMPORT_PLACEHOLDER(2),
        UNDO(3),
        ROLL_BACK(1),
        PROMOTE(2),
        START(1),
        START_WITH_TOKEN(1),
        STOP(1),
        RETIRE(1);

        final int weight;

        Action(int weight) {
            this.weight = weight;
        }

        boolean suitsSharedNames() {
            return List.of(PUT, PUT_SECRET, PUT_READABLE, REMOVE, UNDO).contains(this);
        }
    }

    /** @param earlier the number of the step that an undo takes back, or to which a rollback returns; -1 for none */
    private record Step(int number, Action action, String owner, String name, int earlier) {
        String stored() {
            return owner.equals(SHARED) ? name : "%" + owner + "." + name;
        }

        String value() {
            return "value" + number + "x";
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void nothingHiddenIsShownAndNoApplicationDependsOnTheSecretsOfAnother(int seed) {
        Run withSecrets = checkSequence(seed);

        assertThat(withSecrets.hidden).isNotEmpty();
    }

    @RepeatedTest(SEEDS)
    @Tag("combinations")
    void theSameHoldsWithNewSeeds(@NewSeed int first, RepetitionInfo repetition) {
        checkSequence(first + repetition.getCurrentRepetition() - 1);
    }

    private Run checkSequence(int seed) {
        // given
        List<Step> steps = steps(new SplittableRandom(seed));
        Run withSecrets = new Run();
        Run withoutSecrets = new Run();

        for (Step step : steps) {
            // when
            boolean isSecretOfNeighbour = step.owner.equals(NEIGHBOUR) && step.action == Action.PUT_SECRET;
            List<String> seen = withSecrets.take(step);
            List<String> seenWithout = withoutSecrets
                    .take(isSecretOfNeighbour ? new Step(step.number, Action.PUT, step.owner, step.name, -1) : step);

            // then
            assertThat(seen).as("after %s", withSecrets.requests).isEqualTo(seenWithout);
        }
        withSecrets.readEverything();
        return withSecrets;
    }

    /** The steps don't depend on any response, so that both runs get the same ones. */
    private static List<Step> steps(SplittableRandom random) {
        List<Action> actions = new ArrayList<>();
        for (Action action : Action.values()) {
            IntStream.range(0, action.weight).forEach(i -> actions.add(action));
        }
        List<Step> steps = new ArrayList<>();
        Map<String, Integer> lastWrite = new HashMap<>();
        for (int number = 0; number < STEPS; number++) {
            Action action = anyOf(actions, random);
            String owner = action.suitsSharedNames() && random.nextInt(8) == 0 ? SHARED : anyOf(APPLICATIONS, random);
            int earlier = action == Action.UNDO ? lastWrite.getOrDefault(owner, -1) : random.nextInt(-1, Math.max(0, number));
            steps.add(new Step(number, action, owner, anyOf(NAMES, random), earlier));
            if (!List.of(Action.PROMOTE, Action.START, Action.START_WITH_TOKEN, Action.STOP).contains(action)) {
                lastWrite.put(owner, number);
            }
        }
        return steps;
    }

    private static <T> T anyOf(List<T> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }

    /** Two stores, and a simple rule of its own for the values that they must hide. */
    private static final class Run {
        private final Installation staging = new Installation(1, Safeguard.DIRECT,
                Instant.parse("2020-01-01T00:00:00Z"));
        private final Installation production = staging.emptyOne();
        private final Map<String, WiredNode> running = new HashMap<>();
        /** Of staging, before the first step and after each one. */
        private final List<Long> revisions = new ArrayList<>(List.of(0L));
        /** By stored name: true after a secret value, false after {@code secret=false}. */
        private final Map<String, Boolean> marks = new HashMap<>();
        private final Set<String> hidden = new HashSet<>();
        private final List<String> requests = new ArrayList<>();

        /** Returns all that must not depend on the secrets of the neighbour. */
        List<String> take(Step step) {
            String result = switch (step.action) {
                case PUT, PUT_SECRET, PUT_READABLE, IMPORT -> write(step);
                case REMOVE -> summary(send(staging, new Exchange("DELETE", "properties/" + step.stored())));
                case IMPORT_PLACEHOLDER -> importPlaceholder(step);
                case UNDO -> undo(step);
                case ROLL_BACK -> summary(send(staging, new Exchange("POST", "rollbacks").query("application", step.owner)
                        .header("If-Match", "*").body("application/json", "{\"toRevision\": " + after(step.earlier) + "}")));
                case PROMOTE -> promote(step.owner);
                case START, START_WITH_TOKEN -> start(step);
                case STOP -> stop(step.owner);
                case RETIRE -> stop(step.owner) + summary(send(staging, new Exchange("DELETE", "applications/" + step.owner)));
            };
            revisions.add(staging.revision());
            readInstance(step.owner);
            return List.of(step.owner.equals(NEIGHBOUR) ? "" : result, othersIn(staging), othersIn(production));
        }

        private long after(int step) {
            return revisions.get(step + 1);
        }

        private boolean isSecret(Step step) {
            return marks.getOrDefault(step.stored(), marks.getOrDefault(step.name, false));
        }

        private String write(Step step) {
            boolean isReadable = step.action == Action.PUT_READABLE;
            boolean isSecret = step.action == Action.PUT_SECRET || (isSecret(step) && !isReadable);
            Exchange request = step.action == Action.IMPORT ? importOf(step, step.value())
                    : Exchange.put(step.stored(), step.value());
            if (isReadable || step.action == Action.PUT_SECRET) {
                request.query("secret", isSecret);
            }
            if (staging.leader().stored().containsKey(step.stored())) {
                request.header("If-Match", "*");
            }
            if (isSecret) {
                hidden.add(step.value());
            }
            Answer answer = send(staging, request);
            assertThat(answer.isSuccess()).as("%s after %s", answer, requests).isTrue();
            if (isSecret || isReadable) {
                marks.put(step.stored(), isSecret);
            }
            return summary(answer);
        }

        private String importPlaceholder(Step step) {
            Answer answer = send(staging, importOf(step, "***"));
            if (isSecret(step)) {
                assertThat(answer.json().get("changes")).as("%s after %s", answer, requests).isEmpty();
            }
            return summary(answer);
        }

        private static Exchange importOf(Step step, String value) {
            return new Exchange("POST", "import").query("application", step.owner).query("secrets", "missing")
                    .query("drift", "overwrite").header("If-Match", "*").body("text/plain", step.name + "=" + value);
        }

        private String undo(Step step) {
            if (step.earlier < 0 || after(step.earlier) == after(step.earlier - 1)) {
                return "";
            }
            return summary(send(staging, new Exchange("POST", "undos").header("If-Match", "*").body("application/json",
                    "{\"revision\": " + after(step.earlier) + "}")));
        }

        /** As the command does. */
        private String promote(String application) {
            Answer export = send(staging, Exchange.get("export").query("application", application).query("format", "json"));
            List<String> lacking = export.json().propertyStream().filter(it -> it.getValue().isNull())
                    .map(it -> "%" + application + "." + it.getKey())
                    .filter(name -> !production.leader().stored().containsKey(name)).toList();
            Answer answer = send(production,
                    new Exchange("POST", "import").query("application", application).query("source", "promotion")
                            .query("secrets", "missing").header("If-Match", "*")
                            .body("application/json", export.body().getBytes()));
            assertThat(answer.json().path("missingSecrets")).extracting(JsonNode::asText).as("%s after %s", answer, requests)
                    .containsExactlyInAnyOrderElementsOf(lacking);
            return summary(answer);
        }

        /** A file of {@code quarkus.config.locations} has the ordinal of the packaged one. */
        private String start(Step step) {
            stop(step.owner);
            String value = "mounted" + step.number + "x";
            hidden.add(value);
            requests.add("start " + step + "\n");
            running.put(step.owner, staging.start(step.owner, NAMES, step.action == Action.START_WITH_TOKEN,
                    Map.of(step.name, value, "config_ordinal", step.number % 2 == 0 ? "250" : "260")));
            return "";
        }

        private String stop(String application) {
            WiredNode instance = running.remove(application);
            if (instance != null) {
                requests.add("stop " + application + "\n");
                staging.stop(instance);
            }
            return "";
        }

        private void readInstance(String application) {
            if (running.containsKey(application)) {
                for (String part : List.of("schema", "effective")) {
                    Answer answer = send(staging, Exchange.get("applications/" + application + "/" + part));
                    assertThat(answer.isSuccess()).as("%s after %s", answer, requests).isTrue();
                }
            }
        }

        void readEverything() {
            APPLICATIONS.forEach(this::readInstance);
            for (Installation store : List.of(staging, production)) {
                List.of("properties", "applications", "backup").forEach(path -> send(store, Exchange.get(path)));
                send(store, Exchange.get("revisions").query("limit", 2 * STEPS));
                List.of("properties", "yaml", "json").forEach(it -> send(store, Exchange.get("export").query("format", it)));
            }
        }

        /** The shared properties, and those of all applications but the neighbour. A secret has the value null. */
        private String othersIn(Installation store) {
            Answer export = store.send(store.leader(), Exchange.get("export").query("format", "json"));
            assertHides(export);
            return export.json().propertyStream().filter(it -> !it.getKey().startsWith("%" + NEIGHBOUR + ".")).toList()
                    .toString();
        }

        /** Without revisions and times, which the writes of the neighbour may shift. */
        private static String summary(Answer answer) {
            return answer.status() + " "
                    + List.of("name", "value", "old", "masked", "revealed", "missingSecrets", "keptSecrets")
                            .stream().map(answer.json()::findValues).toList();
        }

        private Answer send(Installation store, Exchange request) {
            Answer answer = store.send(store.leader(), request);
            requests.add(request + " " + answer.status() + "\n");
            assertThat(answer.status()).as("%s after %s", answer, requests).isLessThan(500);
            assertHides(answer);
            return answer;
        }

        private void assertHides(Answer answer) {
            assertThat(VALUE.matcher(answer.body().toString(StandardCharsets.ISO_8859_1)).results().map(MatchResult::group)
                    .filter(hidden::contains)).as("%s after %s", answer, requests).isEmpty();
        }
    }
}
