package io.quarkiverse.raftconfig.openfeature;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

/**
 * Finds conditions that have the same result for every context, because the types of their arguments don't fit.
 *
 * @param evaluators of the flag
 * @param readsContext false within {@code map} and the like, where {@code var} reads an element
 */
record ConstantConditionFinder(JsonObject evaluators, boolean readsContext) {

    private static final String TIMESTAMP = "$flagd.timestamp";
    private static final String FLAG_KEY = "$flagd.flagKey";
    private static final Set<String> ARITHMETIC = Set.of("+", "-", "/", "%", "min", "max");
    /** As milliseconds this is the year 2001, and as seconds 33658. */
    private static final double MILLIS_MIN = 1e12;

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
        List<JsonElement> arguments = written.stream().map(this::resolved).toList();
        if (operator.equals("var")) {
            return arguments.size() == 1 ? ofVariable(FlagJson.plain(arguments.get(0))) : null;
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

    private @Nullable String ofVariable(@Nullable Object path) {
        boolean isUnknown = path instanceof String name && name.startsWith("$flagd.")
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
        double value = other.isJsonPrimitive() ? JavaScriptCoercion.number(FlagJson.plain(other)) : 0;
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
                : whole.getAsJsonArray().asList().stream().map(it -> ofStrictComparison(part, resolved(it)))
                        .filter(it -> it != null).findFirst().orElse(null);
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
        Object path = readsContext && json instanceof JsonObject operation ? FlagJson.plain(operation.get("var")) : null;
        return (path instanceof List<?> list && list.size() == 1 ? list.get(0) : path) instanceof String name ? name : null;
    }

    private JsonElement resolved(JsonElement json) {
        return json instanceof JsonObject object && FlagJson.plain(object.get("$ref")) instanceof String name
                && evaluators.has(name)
                        ? evaluators.get(name)
                        : json;
    }
}
