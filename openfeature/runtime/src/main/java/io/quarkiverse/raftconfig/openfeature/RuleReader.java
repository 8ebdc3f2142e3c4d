package io.quarkiverse.raftconfig.openfeature;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import io.github.jamsesso.jsonlogic.JsonLogic;
import io.github.jamsesso.jsonlogic.ast.JsonLogicArray;
import io.github.jamsesso.jsonlogic.ast.JsonLogicBoolean;
import io.github.jamsesso.jsonlogic.ast.JsonLogicNode;
import io.github.jamsesso.jsonlogic.ast.JsonLogicNull;
import io.github.jamsesso.jsonlogic.ast.JsonLogicNumber;
import io.github.jamsesso.jsonlogic.ast.JsonLogicOperation;
import io.github.jamsesso.jsonlogic.ast.JsonLogicString;
import io.github.jamsesso.jsonlogic.ast.JsonLogicVariable;
import io.quarkiverse.raftconfig.runtime.schema.InvalidValue;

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

    private record Reference(String name, Returned returned) {
    }

    /** Which values of an expression become the name of the variant: those that JsonLogic counts as true, or as false. */
    private record Returned(boolean ifTruthy, boolean ifFalsy) {
        static final Returned ALWAYS = new Returned(true, true);
        static final Returned NEVER = new Returned(false, false);

        boolean includes(@Nullable Object value) {
            return JsonLogic.truthy(value) ? ifTruthy : ifFalsy;
        }

        Returned ofArgument(String operator, int index, int count) {
            boolean isLast = index == count - 1;
            return switch (operator) {
                case "if" -> index % 2 == 1 || isLast ? this : NEVER;
                case "or" -> isLast ? this : new Returned(ifTruthy, false);
                case "and" -> isLast ? this : new Returned(false, ifFalsy);
                case "var" -> index == 1 ? this : NEVER;
                default -> NEVER;
            };
        }
    }

    /** @param mistakes see {@link FlagConverter#read} */
    RuleReader(Set<String> variants, JsonObject evaluators, Consumer<InvalidValue> mistakes) {
        this.variants = variants;
        this.evaluators = evaluators;
        this.mistakes = mistakes;
    }

    Flag.Targeting read(JsonObject targeting) {
        return new Rule(node(targeting, "targeting", Returned.ALWAYS));
    }

    private JsonLogicNode node(JsonElement json, String path, Returned returned) {
        if (json.isJsonNull()) {
            return JsonLogicNull.NULL;
        } else if (json instanceof JsonObject object) {
            FlagConverter.require(object.size() == 1, path + " must have exactly one operator");
            String operator = object.keySet().iterator().next();
            return operator.equals("$ref") ? reference(object.get(operator), path, returned)
                    : operation(operator, elements(object.get(operator)), path, returned);
        }
        expect(isAllowed(Json.plain(json), returned), path + " is not one of the variants");
        if (json instanceof JsonPrimitive value) {
            return value.isString() ? new JsonLogicString(value.getAsString())
                    : value.isNumber() ? new JsonLogicNumber(value.getAsDouble()) : new JsonLogicBoolean(value.getAsBoolean());
        }
        return array(elements(json), (element, i) -> node(element, path + "[" + i + "]", Returned.NEVER));
    }

    private JsonLogicNode reference(JsonElement name, String path, Returned returned) {
        FlagConverter.require(!path.contains("$ref"), path + " is in an evaluator, and so can't refer to one");
        FlagConverter.require(name.isJsonPrimitive() && evaluators.has(name.getAsString()),
                path + " refers to a rule that is not in the $evaluators of this flag");
        return resolved.computeIfAbsent(new Reference(name.getAsString(), returned),
                it -> node(evaluators.get(it.name()), path + ".$ref", it.returned()));
    }

    private JsonLogicNode operation(String operator, List<JsonElement> json, String parent, Returned returned) {
        FlagConverter.require(operator.equals("var") || Operators.ALL.containsKey(operator),
                parent + " has an unknown operator");
        String path = parent + "." + operator;
        int count = json.size();
        expect(takes(operator, count), path + " has a wrong number of arguments");
        expect(!CONDITIONS.contains(operator) || (isAllowed(true, returned) && isAllowed(false, returned)),
                path + " returns true or false, which are not the names of variants. Put it into an if");
        JsonLogicArray arguments = array(json, (argument, i) -> {
            String place = path + "[" + i + "]";
            if (operator.equals("fractional") && (i > 0 || count == 1 || argument.isJsonArray())) {
                return share(argument, place, returned);
            } else if (operator.equals("sem_ver") && argument.isJsonPrimitive()) {
                String text = argument.getAsString();
                expect(i == 1 ? Operators.COMPARISONS.containsKey(text) : Operators.version(text) != null,
                        place + (i == 1 ? " must be one of = != < <= > >= ^ ~" : " is not a semantic version"));
            }
            return node(argument, place, returned.ofArgument(operator, i, count));
        });
        if (operator.equals("fractional") && count > 0) {
            checkSeedAndWeights(arguments, path);
        }
        return operator.equals("var")
                ? new JsonLogicVariable(count > 0 ? arguments.get(0) : JsonLogicNull.NULL,
                        count > 1 ? arguments.get(1) : JsonLogicNull.NULL)
                : new JsonLogicOperation(operator, arguments);
    }

    private JsonLogicNode share(JsonElement json, String path, Returned returned) {
        List<JsonElement> parts = elements(json);
        FlagConverter.require(json.isJsonArray() && (parts.size() == 1 || parts.size() == 2),
                path + " must be [variant, weight]");
        expect(parts.size() == 1 || parts.get(1).isJsonObject()
                || (Json.plain(parts.get(1)) instanceof Integer weight && weight >= 0),
                path + "[1] must be a whole number from 0 to " + Integer.MAX_VALUE);
        return array(parts, (part, i) -> node(part, path + "[" + i + "]", i == 0 ? returned : Returned.NEVER));
    }

    /** With these mistakes, {@code fractional} would choose no variant for any user. */
    private void checkSeedAndWeights(JsonLogicArray arguments, String path) {
        JsonLogicNode seed = arguments.get(0);
        expect(!(seed instanceof JsonLogicNumber || seed instanceof JsonLogicBoolean || seed instanceof JsonLogicNull),
                path + "[0] is the seed, and must be text");
        double total = 0;
        boolean hasComputedWeight = false;
        for (JsonLogicNode argument : arguments) {
            if (argument instanceof JsonLogicArray share) {
                if (share.size() < 2) {
                    total++;
                } else if (share.get(1) instanceof JsonLogicNumber weight) {
                    total += weight.getValue();
                } else {
                    hasComputedWeight = true;
                }
            }
        }
        expect((total > 0 || hasComputedWeight) && total <= Integer.MAX_VALUE,
                path + " must have weights whose sum is from 1 to " + Integer.MAX_VALUE);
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

    private boolean isAllowed(@Nullable Object value, Returned returned) {
        return !returned.includes(value) || variants.contains(Operators.text(value));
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
