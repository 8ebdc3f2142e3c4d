package io.quarkiverse.raftconfig.openfeature;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;

/** Compares the rules with JsonLogic's {@code tests.json}, and with json-logic-js in Node.js. */
@Tag("flag-suites")
class JsonLogicSuiteTest {

    private static final int RULES = 100_000;
    private static final Set<String> OF_FLAGD = Set.of("fractional", "sem_ver", "starts_with", "ends_with");
    private static final List<String> OPERATORS = JsonLogicOperators.ALL.keySet().stream().filter(it -> !OF_FLAGD.contains(it))
            .sorted()
            .toList();
    private static final List<String> PATHS = List.of("a", "b", "c", "d", "a.0", "a.length", "b.a", "b.a.1", "", "current",
            "accumulator");
    private static final List<String> SINGLE_VALUES = List.of("null", "true", "false", "0", "1", "2", "3", "-1", "-2", "0.5",
            "-1.5",
            "0.1", "1010", "1e21", "2e23", "1e-7", "12345678901", "\"\"", "\" \"", "\"0\"", "\"1\"", "\" 2\\n\"", "\"1e1\"",
            "\"0x1F\"",
            "\"0b11\"", "\"1.\"", "\"1d\"", "\"-Infinity\"", "\"3 apples\"", "\"false\"", "\"true\"", "\"null\"", "\"a\"",
            "\"ab\"",
            "\"1,2\"", "\"1010\"", "\"2026-01-01\"", "\"2026-06-30\"", "\"\\ud83d\\ude00\\u00e4\"");
    /** Prints one answer for each line of rule and data. JSON lacks some numbers, so all become objects. */
    private static final String SCRIPT = """
            const logic = require(process.argv[1]);
            const numbers = (key, value) => typeof value === 'number' ? { double: Object.is(value, -0) ? '-0' : String(value) } : value;
            const escaped = (text) => text.replace(/[^ -~]/g, (it) => '\\\\u' + it.charCodeAt(0).toString(16).padStart(4, '0'));
            console.log(require('fs').readFileSync(0, 'utf8').trim().split('\\n').map((line) => {
                const [rule, data] = JSON.parse(line);
                return escaped(JSON.stringify(logic.apply(rule, data), numbers));
            }).join('\\n'));
            """;

    private final Path directory = Path.of(System.getProperty("jsonlogic", ""));
    private final Random random = new Random(Long.getLong("jsonlogic.seed", 1));

    @Test
    void allSharedTestsPass() throws IOException {
        List<JsonArray> tests = JsonParser.parseString(Files.readString(directory.resolve("tests.json"))).getAsJsonArray()
                .asList()
                .stream().filter(JsonElement::isJsonArray).map(JsonElement::getAsJsonArray).toList();

        assertThat(tests).hasSizeGreaterThan(250).allSatisfy(test -> assertThat(JsonLogicTest.answer(test.get(0), test.get(1)))
                .as("%s", test).isEqualTo(JsonLogicTest.value(test.get(2))));
    }

    @Test
    void seededRulesGiveTheAnswersOfTheReference(@TempDir Path temporary) throws IOException, InterruptedException {
        // given
        List<String> cases = IntStream.range(0, RULES).mapToObj(i -> "[" + operation(3) + "," + object(2) + "]").toList();
        Path answers = temporary.resolve("answers");

        // when
        Process node = new ProcessBuilder("node", "-e", SCRIPT, directory.resolve("logic.js").toString())
                .redirectInput(Files.write(temporary.resolve("cases"), cases).toFile()).redirectOutput(answers.toFile())
                .redirectErrorStream(true).start();
        assertThat(node.waitFor()).withFailMessage(() -> "Node.js failed; see " + answers).isZero();

        // then
        List<String> expected = Files.readAllLines(answers);
        List<String> different = new ArrayList<>();
        for (int i = 0; i < RULES; i++) {
            JsonArray given = JsonParser.parseString(cases.get(i)).getAsJsonArray();
            Object answer = JsonLogicTest.answer(given.get(0), given.get(1));
            if (!isSame(answer, FlagJson.plain(JsonParser.parseString(expected.get(i))))) {
                different.add(given + " gives " + answer + ", not " + expected.get(i));
            }
        }
        assertThat(different.stream().sorted((a, b) -> a.length() - b.length()).limit(10)).as("of %d", different.size())
                .isEmpty();
    }

    private static boolean isSame(@Nullable Object answer, @Nullable Object expected) {
        return switch (answer) {
            case Double number -> expected instanceof Map<?, ?> map && map.get("double") instanceof String text
                    && number.equals(Double.valueOf(text));
            case List<?> list when expected instanceof List<?> other -> list.size() == other.size()
                    && IntStream.range(0, list.size()).allMatch(i -> isSame(list.get(i), other.get(i)));
            case Map<?, ?> map when expected instanceof Map<?, ?> other -> map.keySet().equals(other.keySet())
                    && map.keySet().stream().allMatch(it -> isSame(map.get(it), other.get(it)));
            case null, default -> Objects.equals(answer, expected);
        };
    }

    /** With a number of arguments that a write accepts. */
    private String operation(int depth) {
        String name = oneOf(OPERATORS);
        JsonLogicOperators.Operator operator = Objects.requireNonNull(JsonLogicOperators.ALL.get(name));
        int count = random.nextInt(operator.argumentsMin(), Math.min(4, operator.argumentsMax()) + 1);
        List<String> arguments = IntStream.range(0, count).mapToObj(i -> {
            if (name.equals("missing_some") && i == 1) {
                return "[" + path() + "," + path() + "]";
            }
            return name.equals("missing") || (name.equals("var") && i == 0) ? path() : argument(depth - 1);
        }).toList();
        return "{\"" + name + "\":" + arguments + "}";
    }

    private String argument(int depth) {
        return switch (random.nextInt(depth > 0 ? 8 : 4)) {
            case 0, 1 -> oneOf(SINGLE_VALUES);
            case 2, 3 -> "{\"var\":" + path() + "}";
            case 4 -> IntStream.range(0, random.nextInt(4)).mapToObj(i -> argument(depth - 1)).toList().toString();
            default -> operation(depth);
        };
    }

    private String object(int depth) {
        return List.of("a", "b", "c").stream().map(name -> "\"" + name + "\":" + data(depth))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private String data(int depth) {
        return switch (random.nextInt(depth > 0 ? 6 : 1)) {
            case 1, 2 -> IntStream.range(0, random.nextInt(4)).mapToObj(i -> data(depth - 1)).toList().toString();
            case 3 -> object(depth - 1);
            default -> oneOf(SINGLE_VALUES);
        };
    }

    private String path() {
        return "\"" + oneOf(PATHS) + "\"";
    }

    private String oneOf(List<String> all) {
        return all.get(random.nextInt(all.size()));
    }
}
