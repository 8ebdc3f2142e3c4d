package io.quarkiverse.raftconfig.openfeature;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import io.quarkiverse.raftconfig.openfeature.JsonLogicExpression.Constant;
import io.quarkiverse.raftconfig.runtime.schema.InvalidValue;

/**
 * Reads and checks the targeting of one flag. A problem names its place by known operators and indexes, such as
 * {@code targeting.if[1]}, so it reveals no text of the flag.
 */
final class TargetingRuleReader {

    private static final Set<String> CONDITIONS = Set.of("==", "===", "!=", "!==", "!", "!!", "<", "<=", ">", ">=", "in", "all",
            "some", "none", "sem_ver", "starts_with", "ends_with");
    /** They evaluate their second argument for each element of the first. */
    private static final Set<String> LOOPS = Set.of("map", "filter", "reduce", "all", "some", "none");

    private final Set<String> variants;
    private final JsonObject evaluators;
    private final Consumer<InvalidValue> mistakes;
    private final ConstantConditionFinder finder;
    private final ConstantConditionFinder finderInLoops;
    /** Otherwise many references to a large evaluator would multiply its size. */
    private final Map<Reference, JsonLogicExpression> resolved = new HashMap<>();

    private record Reference(String name, Use use) {
    }

    /**
     * What becomes of the value of an expression, and what it reads.
     *
     * @param returnedIfTruthy whether a value that JsonLogic counts as true becomes the name of the variant
     * @param readsContext false within a loop
     */
    private record Use(boolean returnedIfTruthy, boolean returnedIfFalsy, boolean readsContext) {

        static final Use RESULT = new Use(true, true, true);

        boolean returns(@Nullable Object value) {
            return JavaScriptCoercion.isTruthy(value) ? returnedIfTruthy : returnedIfFalsy;
        }

        Use inner() {
            return new Use(false, false, readsContext);
        }

        Use ofArgument(String operator, int index, int count) {
            boolean isLast = index == count - 1;
            return switch (operator) {
                case "if", "?:" -> index % 2 == 1 || isLast ? this : inner();
                case "or" -> isLast ? this : new Use(returnedIfTruthy, false, readsContext);
                case "and" -> isLast ? this : new Use(false, returnedIfFalsy, readsContext);
                case "var" -> index == 1 ? this : inner();
                default -> index == 1 && LOOPS.contains(operator) ? new Use(false, false, false) : inner();
            };
        }
    }

    /** @param mistakes see {@link FlagConverter#read} */
    TargetingRuleReader(Set<String> variants, JsonObject evaluators, Consumer<InvalidValue> mistakes) {
        this.variants = variants;
        this.evaluators = evaluators;
        this.mistakes = mistakes;
        this.finder = new ConstantConditionFinder(evaluators, true);
        this.finderInLoops = new ConstantConditionFinder(evaluators, false);
    }

    JsonLogicExpression read(JsonElement targeting) {
        return expression(targeting, "targeting", Use.RESULT);
    }

    private JsonLogicExpression expression(JsonElement json, String path, Use use) {
        if (json instanceof JsonObject object) {
            FlagConverter.require(object.size() == 1, path + " must have exactly one operator");
            String operator = object.keySet().iterator().next();
            return operator.equals("$ref") ? reference(object.get(operator), path, use)
                    : operation(operator, elements(object.get(operator)), path, use);
        }
        if (json.isJsonArray()) {
            // The name of a variant is never a list.
            expect(!use.returns(elements(json)), path + " is not one of the variants");
            return list(elements(json), path, use.inner(), use.inner());
        }
        Object value = FlagJson.plain(json) instanceof Number number ? (Object) number.doubleValue() : FlagJson.plain(json);
        expect(value == null || isAllowed(value, use), path + " is not one of the variants");
        return new Constant(value);
    }

    private JsonLogicExpression list(List<JsonElement> json, String path, Use ofFirst, Use ofOthers) {
        List<JsonLogicExpression> elements = new ArrayList<>();
        for (int i = 0; i < json.size(); i++) {
            elements.add(expression(json.get(i), path + "[" + i + "]", i == 0 ? ofFirst : ofOthers));
        }
        if (!elements.stream().allMatch(Constant.class::isInstance)) {
            return (data, budget) -> new JsonLogicOperators.Call(elements, data, budget).values();
        }
        // A list of a thousand tenants is built once.
        List<Constant> constants = elements.stream().map(Constant.class::cast).toList();
        return new Constant(constants.stream().map(Constant::value).collect(Collectors.toList()),
                1 + constants.stream().mapToLong(Constant::steps).sum());
    }

    private JsonLogicExpression reference(JsonElement name, String path, Use use) {
        FlagConverter.require(!path.contains("$ref"), path + " is in an evaluator, and so can't refer to one");
        FlagConverter.require(name.isJsonPrimitive() && evaluators.has(name.getAsString()),
                path + " refers to a rule that is not in the $evaluators of this flag");
        return resolved.computeIfAbsent(new Reference(name.getAsString(), use),
                it -> expression(evaluators.get(it.name()), path + ".$ref", it.use()));
    }

    private JsonLogicExpression operation(String name, List<JsonElement> json, String parent, Use use) {
        JsonLogicOperators.Operator operator = JsonLogicOperators.ALL.get(name);
        if (operator == null) {
            throw FlagConverter.invalid(parent + (name.equals("fractionalEvaluation")
                    ? " has fractionalEvaluation, which flagd has removed. Use fractional, with a var as its seed"
                    : " has an unknown operator"));
        }
        String path = parent + "." + name;
        int count = json.size();
        expect(count >= operator.argumentsMin() && count <= operator.argumentsMax(), path + " has a wrong number of arguments");
        expect(!CONDITIONS.contains(name) || (isAllowed(true, use) && isAllowed(false, use)),
                path + " returns true or false, which are not the names of variants. Put it into an if");
        String dead = (use.readsContext() ? finder : finderInLoops).problem(name, json);
        expect(dead == null, path + " " + dead);
        if (name.equals("fractional")) {
            return operator.with(seedAndShares(json, path, use));
        }
        List<JsonLogicExpression> arguments = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String place = path + "[" + i + "]";
            if (name.equals("sem_ver") && json.get(i).isJsonPrimitive()) {
                String text = json.get(i).getAsString();
                expect(i == 1 ? FlagdOperators.COMPARISONS.containsKey(text) : FlagdOperators.version(text) != null,
                        place + (i == 1 ? " must be one of = != < <= > >= ^ ~" : " is not a semantic version"));
            }
            arguments.add(expression(json.get(i), place, use.ofArgument(name, i, count)));
        }
        return operator.with(arguments);
    }

    /** With the mistakes that this finds, {@code fractional} would choose no variant for any user. */
    private List<JsonLogicExpression> seedAndShares(List<JsonElement> json, String path, Use use) {
        // Decided by the text: a list from the context must not become a share.
        boolean hasSeed = json.size() > 1 && !json.getFirst().isJsonArray();
        JsonLogicExpression seed = hasSeed ? expression(json.getFirst(), path + "[0]", use.inner())
                : FlagdOperators.DEFAULT_SEED;
        expect(!(seed instanceof Constant constant) || constant.value() instanceof String,
                path + "[0] is the seed, and must be text");

        List<JsonLogicExpression> arguments = new ArrayList<>(List.of(seed));
        double total = 0;
        boolean hasComputedWeight = false;
        for (int i = hasSeed ? 1 : 0; i < json.size(); i++) {
            String place = path + "[" + i + "]";
            List<JsonElement> share = elements(json.get(i));
            FlagConverter.require(json.get(i).isJsonArray() && (share.size() == 1 || share.size() == 2),
                    place + " must be [variant, weight]");
            if (share.size() == 2 && share.get(1).isJsonObject()) {
                hasComputedWeight = true;
            } else {
                double weight = share.size() == 1 ? 1
                        : FlagJson.plain(share.get(1)) instanceof Number number ? number.doubleValue() : -1;
                expect(weight >= 0 && weight % 1 == 0, place + "[1] must be a whole number from 0 to " + Integer.MAX_VALUE);
                total += weight;
            }
            arguments.add(list(share, place, use, use.inner()));
        }
        expect((total > 0 || hasComputedWeight) && total <= Integer.MAX_VALUE,
                path + " must have weights whose sum is from 1 to " + Integer.MAX_VALUE);
        return arguments;
    }

    private boolean isAllowed(Object value, Use use) {
        return !use.returns(value) || variants.contains(JavaScriptCoercion.text(value));
    }

    /** In JsonLogic, a single argument needs no brackets. */
    private static List<JsonElement> elements(JsonElement json) {
        return json.isJsonArray() ? json.getAsJsonArray().asList() : List.of(json);
    }

    private void expect(boolean condition, String mistake) {
        if (!condition) {
            mistakes.accept(FlagConverter.invalid(mistake));
        }
    }
}
