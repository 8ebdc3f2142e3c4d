package io.quarkiverse.raftconfig.openfeature;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import io.github.jamsesso.jsonlogic.ast.JsonLogicArray;
import io.github.jamsesso.jsonlogic.ast.JsonLogicBoolean;
import io.github.jamsesso.jsonlogic.ast.JsonLogicNode;
import io.github.jamsesso.jsonlogic.ast.JsonLogicNull;
import io.github.jamsesso.jsonlogic.ast.JsonLogicNumber;
import io.github.jamsesso.jsonlogic.ast.JsonLogicOperation;
import io.github.jamsesso.jsonlogic.ast.JsonLogicString;
import io.github.jamsesso.jsonlogic.ast.JsonLogicVariable;
import io.quarkiverse.raftconfig.schema.InvalidValue;

/**
 * Reads and checks the targeting of one flag. A problem names its place by known operators and indexes, such as
 * {@code targeting.if[1]}, so it reveals no text of the flag.
 */
final class RuleReader {
    private static final Set<String> CONDITIONS = Set.of("==", "===", "!=", "!==", "!", "!!", "<", "<=", ">", ">=", "in", "all",
            "some", "none", "sem_ver", "starts_with", "ends_with");

    private final Set<String> variants;
    private final JsonObject evaluators;
    private final Consumer<InvalidValue> mistakes;
    /** Otherwise many references to a large evaluator would multiply its size. */
    private final Map<Reference, JsonLogicNode> resolved = new HashMap<>();

    private record Reference(String name, boolean isResult) {
    }

    /** @param mistakes see {@link FlagConverter#read} */
    RuleReader(Set<String> variants, JsonObject evaluators, Consumer<InvalidValue> mistakes) {
        this.variants = variants;
        this.evaluators = evaluators;
        this.mistakes = mistakes;
    }

    Flag.Targeting read(JsonObject targeting) {
        return new Rule(node(targeting, "targeting", true));
    }

    /** @param isResult whether its value becomes the name of the variant */
    private JsonLogicNode node(JsonElement json, String path, boolean isResult) {
        if (json.isJsonNull()) {
            return JsonLogicNull.NULL;
        } else if (json instanceof JsonObject object) {
            FlagConverter.require(object.size() == 1, path + " must have exactly one operator");
            String operator = object.keySet().iterator().next();
            return operator.equals("$ref") ? reference(object.get(operator), path, isResult)
                    : operation(operator, elements(object.get(operator)), path, isResult);
        }
        expect(!isResult || variants.contains(Operators.text(Json.plain(json))), path + " is not one of the variants");
        if (json instanceof JsonPrimitive value) {
            return value.isString() ? new JsonLogicString(value.getAsString())
                    : value.isNumber() ? new JsonLogicNumber(value.getAsDouble()) : new JsonLogicBoolean(value.getAsBoolean());
        }
        return array(elements(json), (element, i) -> node(element, path + "[" + i + "]", false));
    }

    private JsonLogicNode reference(JsonElement name, String path, boolean isResult) {
        FlagConverter.require(!path.contains("$ref"), path + " is in an evaluator, and so can't refer to one");
        FlagConverter.require(name.isJsonPrimitive() && evaluators.has(name.getAsString()),
                path + " refers to a rule that is not in the $evaluators of this flag");
        return resolved.computeIfAbsent(new Reference(name.getAsString(), isResult),
                it -> node(evaluators.get(it.name()), path + ".$ref", it.isResult()));
    }

    private JsonLogicNode operation(String operator, List<JsonElement> json, String parent, boolean isResult) {
        FlagConverter.require(operator.equals("var") || Operators.ALL.containsKey(operator),
                parent + " has an unknown operator");
        String path = parent + "." + operator;
        int count = json.size();
        expect(takes(operator, count), path + " has a wrong number of arguments");
        expect(!isResult || !CONDITIONS.contains(operator) || (variants.contains("true") && variants.contains("false")),
                path + " returns true or false, which are not the names of variants. Put it into an if");
        JsonLogicArray arguments = array(json, (argument, i) -> {
            String place = path + "[" + i + "]";
            if (operator.equals("fractional") && (i > 0 || count == 1 || argument.isJsonArray())) {
                return share(argument, place, isResult);
            } else if (operator.equals("sem_ver") && argument.isJsonPrimitive()) {
                String text = argument.getAsString();
                expect(i == 1 ? Operators.COMPARISONS.containsKey(text) : Operators.version(text) != null,
                        place + (i == 1 ? " must be one of = != < <= > >= ^ ~" : " is not a semantic version"));
            }
            return node(argument, place, isResult && returns(operator, i, count));
        });
        return operator.equals("var")
                ? new JsonLogicVariable(count > 0 ? arguments.get(0) : JsonLogicNull.NULL,
                        count > 1 ? arguments.get(1) : JsonLogicNull.NULL)
                : new JsonLogicOperation(operator, arguments);
    }

    private JsonLogicNode share(JsonElement json, String path, boolean isResult) {
        List<JsonElement> parts = elements(json);
        FlagConverter.require(json.isJsonArray() && (parts.size() == 1 || parts.size() == 2),
                path + " must be [variant, weight]");
        expect(parts.size() == 1 || parts.get(1).isJsonObject()
                || (Json.plain(parts.get(1)) instanceof Integer weight && weight >= 0),
                path + "[1] must be a whole number from 0 to " + Integer.MAX_VALUE);
        return array(parts, (part, i) -> node(part, path + "[" + i + "]", isResult && i == 0));
    }

    private static boolean takes(String operator, int count) {
        return switch (operator) {
            case "var" -> count <= 2;
            case "!", "!!" -> count == 1;
            case "==", "===", "!=", "!==", "in", "starts_with", "ends_with" -> count == 2;
            case "/", "%", "all", "some", "none", "map", "filter", "missing_some" -> count == 2;
            case "<", "<=", ">", ">=", "substr" -> count == 2 || count == 3;
            case "sem_ver", "reduce" -> count == 3;
            default -> count >= 1;
        };
    }

    /** Whether the argument is there to be returned, and not to be tested. */
    private static boolean returns(String operator, int index, int count) {
        return switch (operator) {
            case "if" -> index % 2 == 1 || index == count - 1;
            case "and", "or" -> index == count - 1;
            case "var" -> index == 1;
            default -> false;
        };
    }

    /** In JsonLogic, a single argument needs no brackets. */
    private static List<JsonElement> elements(JsonElement json) {
        return json.isJsonArray() ? json.getAsJsonArray().asList() : List.of(json);
    }

    private static JsonLogicArray array(List<JsonElement> elements, BiFunction<JsonElement, Integer, JsonLogicNode> reader) {
        return new JsonLogicArray(IntStream.range(0, elements.size()).mapToObj(i -> reader.apply(elements.get(i), i)).toList());
    }

    private void expect(boolean condition, String mistake) {
        if (!condition) {
            mistakes.accept(FlagConverter.invalid(mistake));
        }
    }
}
