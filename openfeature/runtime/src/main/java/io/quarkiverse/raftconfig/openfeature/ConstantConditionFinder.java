package io.quarkiverse.raftconfig.openfeature;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

/**
 * Finds conditions that have the same result for every context, because the types of their arguments don't fit.
 * A rule can refer to a
 * large evaluator many times, so each text and each list is examined once.
 */
final class ConstantConditionFinder {

    private static final String TIMESTAMP = "$flagd.timestamp";
    private static final String FLAG_KEY = "$flagd.flagKey";
    private static final Set<String> ARITHMETIC = Set.of("+", "-", "/", "%", "min", "max");
    /** As milliseconds this is the year 2001, and as seconds 33658. */
    private static final double MILLIS_MIN = 1e12;

    /** As in {@code a < b < c}. More arguments are a mistake of their own. */
    private static final int COMPARED_MAX = 3;

    private final JsonObject evaluators;
    private final boolean readsContext;
    private final IdentityHashMap<JsonElement, Double> numbers = new IdentityHashMap<>();
    private final IdentityHashMap<JsonElement, List<JsonElement>> samples = new IdentityHashMap<>();

    /**
     * @param evaluators of the flag
     * @param readsContext false within {@code map} and the like, where {@code var} reads an element
     */
    ConstantConditionFinder(JsonObject evaluators, boolean readsContext) {
        this.evaluators = evaluators;
        this.readsContext = readsContext;
    }

    private enum Type {
        TEXT("text"),
        NUMBER("a number"),
        BOOLEAN("true or false");

        final String description;

        Type(String description) {
            this.description = description;
        }
    }

    /** What is wrong, as the rest of a sentence about the operator; null if nothing is. */
    @Nullable
    String problem(String operator, List<JsonElement> written) {
        List<JsonElement> arguments = written.stream().limit(COMPARED_MAX).map(this::resolved).toList();
        if (operator.equals("var")) {
            return arguments.size() == 1 ? ofVariable(text(arguments.get(0))) : null;
        } else if (arguments.size() < 2) {
            return null;
        }
        JsonElement first = arguments.get(0);
        JsonElement second = arguments.get(1);
        String problem = switch (operator) {
            case "===", "!==" -> ofStrictComparison(first, second);
            case "==", "!=", "<", "<=", ">",
                    ">=" ->
                arguments.stream().filter(it -> type(it) == Type.NUMBER && it.isJsonObject())
                        .flatMap(number -> arguments.stream().map(other -> ofNumberWith(number, other)))
                        .filter(it -> it != null)
                        .findFirst().orElse(null);
            case "in" -> ofMembership(first, second);
            case "starts_with", "ends_with" -> arguments.stream().anyMatch(this::isNoText) ? "it needs two texts" : null;
            default -> null;
        };
        if (problem == null) {
            return null;
        }
        return (operator.startsWith("!") ? "always matches: "
                : operator.equals("in") && second.isJsonArray() ? "has an element that can never match: " : "can never match: ")
                + problem;
    }

    private @Nullable String ofVariable(@Nullable String name) {
        boolean isUnknown = name != null && name.startsWith("$flagd.")
                && (!readsContext || !(name.equals(TIMESTAMP) || name.startsWith(FLAG_KEY)));
        return isUnknown
                ? "never has a value: there are only " + FLAG_KEY + " and " + TIMESTAMP + ", and not for the elements of a list"
                : null;
    }

    private @Nullable String ofStrictComparison(JsonElement left, JsonElement right) {
        Type a = type(left);
        Type b = type(right);
        return a == null || b == null || a == b || !(left.isJsonObject() || right.isJsonObject()) ? null
                : "it compares " + a.description + " with " + b.description
                        + ("targetingKey".equals(variable(left)) || "targetingKey".equals(variable(right))
                                ? ". targetingKey is always text, so put the keys in quotes"
                                : "");
    }

    private @Nullable String ofNumberWith(JsonElement number, JsonElement other) {
        double value = other.isJsonPrimitive()
                ? numbers.computeIfAbsent(other, it -> JavaScriptCoercion.number(FlagJson.plain(it)))
                : 0;
        if (TIMESTAMP.equals(variable(number)) && (Double.isNaN(value) || value >= MILLIS_MIN)) {
            return TIMESTAMP + " is the number of seconds since 1970, not a date or milliseconds";
        }
        return Double.isNaN(value) ? "it compares a number with text that is not a number" : null;
    }

    private @Nullable String ofMembership(JsonElement part, JsonElement whole) {
        if (!whole.isJsonArray()) {
            return isNoText(whole) ? "its second argument must be a list or text" : null;
        }
        return !part.isJsonObject() ? null
                : samples.computeIfAbsent(whole, this::firstOfEachType).stream().map(it -> ofStrictComparison(part, it))
                        .filter(it -> it != null).findFirst().orElse(null);
    }

    private List<JsonElement> firstOfEachType(JsonElement list) {
        Set<@Nullable Type> seen = new HashSet<>();
        List<JsonElement> first = new ArrayList<>();
        for (JsonElement element : list.getAsJsonArray()) {
            if (seen.add(type(resolved(element)))) {
                first.add(resolved(element));
            }
        }
        return first;
    }

    private boolean isNoText(JsonElement json) {
        Type type = type(json);
        return json.isJsonArray() || (type != null && type != Type.TEXT);
    }

    /** Null if it depends on the context, and for lists. */
    private @Nullable Type type(JsonElement json) {
        if (json.isJsonPrimitive()) {
            return json.getAsJsonPrimitive().isString() ? Type.TEXT
                    : json.getAsJsonPrimitive().isNumber() ? Type.NUMBER : Type.BOOLEAN;
        } else if (!(json instanceof JsonObject)) {
            return null;
        }
        JsonObject operation = json.getAsJsonObject();
        String variable = variable(json);
        if ("targetingKey".equals(variable) || FLAG_KEY.equals(variable) || operation.has("cat") || operation.has("substr")) {
            return Type.TEXT;
        }
        return TIMESTAMP.equals(variable) || ARITHMETIC.stream().anyMatch(operation::has) ? Type.NUMBER : null;
    }

    /** The attribute of the context that {@code json} reads without a default; otherwise null. */
    private @Nullable String variable(JsonElement json) {
        JsonElement path = readsContext && json instanceof JsonObject operation ? operation.get("var") : null;
        return text(path instanceof JsonArray list && list.size() == 1 ? list.get(0) : path);
    }

    private JsonElement resolved(JsonElement json) {
        String name = json instanceof JsonObject object ? text(object.get("$ref")) : null;
        return name != null && evaluators.has(name) ? evaluators.get(name) : json;
    }

    private static @Nullable String text(@Nullable JsonElement json) {
        return json instanceof JsonPrimitive value && value.isString() ? value.getAsString() : null;
    }
}
