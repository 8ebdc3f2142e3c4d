package io.quarkiverse.raftconfig.openfeature;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.FlagEvaluationDetails;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Value;
import io.quarkiverse.raftconfig.runtime.schema.InvalidValue;

/** The evaluator suite of open-feature/flagd-testbed 3.9.0, without the examples for the former hash. An unknown step fails. */
@Tag("flag-suites")
class FlagdSuiteTest {
    private static final Pattern QUOTED = Pattern.compile("\"((?:\\\\.|[^\"])*)\"");

    private final Path suite = Path.of(System.getProperty("flagd.testbed", ""), "evaluator");
    private final FlagProvider provider = new FlagProvider(() -> null);
    private final OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
    private final Client client = api.getClient();

    @BeforeEach
    void start() {
        api.setProviderAndWait(provider);
    }

    @AfterEach
    void stop() {
        api.shutdown();
    }

    @TestFactory
    List<DynamicTest> allScenariosPass() throws IOException {
        provider.update(flags());
        List<DynamicTest> tests = new ArrayList<>();
        try (Stream<Path> files = Files.list(suite.resolve("gherkin"))) {
            for (Path file : files.sorted().toList()) {
                Stream.of(Files.readString(file).split("\n\\s*Scenario")).skip(1).flatMap(FlagdSuiteTest::examples)
                        .forEach(steps -> tests.add(DynamicTest.dynamicTest(steps, () -> run(steps))));
            }
        }
        assertThat(tests).hasSize(125);
        return tests;
    }

    @Test
    void onlyTheFlagsThatAreWrongOnPurposeCannotBeWritten() throws IOException {
        List<String> rejected = new ArrayList<>();
        flags().forEach((key, text) -> {
            try {
                new FlagConverter().convert(text);
            } catch (InvalidValue e) {
                rejected.add(key);
            }
        });

        assertThat(rejected).hasSize(7)
                .allMatch(it -> it.matches(".*(wrong-args|invalid-operator|nonexistent|negative|zero-weights).*"));
    }

    /** Each flag gets the evaluators of the file. */
    private Map<String, String> flags() throws IOException {
        JsonObject file = json(Files.readString(suite.resolve("flags/testkit-flags.json"))).getAsJsonObject();
        Map<String, String> flags = new HashMap<>();
        file.getAsJsonObject("flags").asMap().forEach((key, flag) -> {
            flag.getAsJsonObject().add("$evaluators", file.get("$evaluators"));
            flags.put(key, flag.toString());
        });
        return flags;
    }

    /** The steps of a scenario, once for each row of its examples. */
    private static Stream<String> examples(String scenario) {
        String[] parts = scenario.split("Examples:", -1);
        List<String> examples = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            if (!parts[i - 1].strip().endsWith("@fractional-v1")) {
                rows(parts[i]).forEach(row -> examples.add(Pattern.compile("<(\\w+)>").matcher(parts[0])
                        .replaceAll(column -> Matcher.quoteReplacement(row.get(column.group(1))))));
            }
        }
        return parts.length == 1 ? Stream.of(scenario) : examples.stream();
    }

    private static Stream<Map<String, String>> rows(String table) {
        List<String[]> rows = table.lines().map(String::strip).filter(it -> it.startsWith("|"))
                .map(it -> it.split("\\s*\\|\\s*", -1)).toList();
        return rows.stream().skip(1).map(row -> IntStream.range(1, row.length - 1).boxed()
                .collect(Collectors.toMap(i -> rows.getFirst()[i], i -> row[i])));
    }

    private void run(String scenario) {
        List<String> steps = scenario.lines().skip(1).map(String::strip).filter(it -> it.matches("\\w.*"))
                .map(it -> it.substring(it.indexOf(' ') + 1)).filter(it -> !it.equals("an evaluator")).toList();
        int when = steps.indexOf("the flag was evaluated with details");
        String type = steps.getFirst().replaceFirst("a (\\w+)-flag .*", "$1");
        List<String> flag = arguments(steps.getFirst());
        FlagEvaluationDetails<?> details = evaluate(type, flag.get(0), value(type, flag.get(1)),
                context(steps.subList(1, when)));
        Map<String, Object> metadata = details.getFlagMetadata().asUnmodifiableMap();
        assertThat(steps.subList(when + 1, steps.size())).as(scenario).isNotEmpty().allSatisfy(step -> {
            List<String> expected = arguments(step);
            switch (beginning(step)) {
                case "the resolved details value should be" ->
                    assertThat(Value.objectToValue(details.getValue())).isEqualTo(value(type, expected.getFirst()));
                case "the reason should be" -> assertThat(details.getReason()).isEqualTo(expected.getFirst());
                case "the error-code should be" -> assertThat(details.getErrorCode()).hasToString(expected.getFirst());
                case "the resolved metadata is empty" -> assertThat(metadata).isEmpty();
                case "the resolved metadata should contain" -> assertThat(metadata).isEqualTo(rows(scenario).collect(
                        Collectors.toMap(row -> row.get("key"),
                                row -> value(row.getOrDefault("metadata_type", ""), row.getOrDefault("value", ""))
                                        .asObject())));
                default -> throw new AssertionError("unknown step: " + step);
            }
        });
    }

    private static EvaluationContext context(List<String> steps) {
        Map<String, Value> context = new HashMap<>();
        for (String step : steps) {
            List<String> given = arguments(step);
            switch (beginning(step)) {
                case "a context containing a key" -> context.put(given.get(0), value(given.get(1), given.get(2)));
                case "a context containing a targeting key with value" -> context.put("targetingKey", new Value(given.get(0)));
                case "a context containing a nested property with outer key" ->
                    context.put(given.get(0), Value.objectToValue(Map.of(given.get(1), given.get(2))));
                default -> throw new AssertionError("unknown step: " + step);
            }
        }
        return new ImmutableContext(context);
    }

    private FlagEvaluationDetails<?> evaluate(String type, String key, Value fallback, EvaluationContext context) {
        return switch (type) {
            case "Boolean" -> client.getBooleanDetails(key, fallback.asBoolean(), context);
            case "String" -> client.getStringDetails(key, fallback.asString(), context);
            case "Integer" -> client.getIntegerDetails(key, fallback.asInteger(), context);
            case "Float" -> client.getDoubleDetails(key, fallback.asDouble(), context);
            case "Object" -> client.getObjectDetails(key, fallback, context);
            default -> throw new AssertionError("unknown type: " + type);
        };
    }

    private static Value value(String type, String text) {
        return switch (type) {
            case "String" -> new Value(text);
            case "Float" -> new Value(Double.valueOf(text));
            default -> Value.objectToValue(FlagJson.plain(json(text)));
        };
    }

    private static String beginning(String step) {
        return step.replaceFirst(" \".*", "");
    }

    private static List<String> arguments(String step) {
        return QUOTED.matcher(step).results().map(it -> it.group(1).translateEscapes()).toList();
    }

    private static JsonElement json(String text) {
        return FlagJson.read(text, mistake -> {
            throw mistake;
        });
    }
}
