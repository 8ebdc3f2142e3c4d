package io.quarkiverse.raftconfig.openfeature;

import static java.util.Map.entry;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import dev.openfeature.sdk.exceptions.GeneralError;

/**
 * The operators of JsonLogic, with the answers of json-logic-js. {@code log} is left out: it would print attributes of users.
 */
final class JsonLogicOperators {

    private static final int ANY = Integer.MAX_VALUE;
    /** A {@code reduce} can double its value in each step. */
    private static final int ACCUMULATOR_SIZE_MAX = 100_000;

    static final Map<String, Operator> ALL = Map.ofEntries(
            entry("var", new Operator(0, 2, call -> VariableOperators.read(call.data, call.value(0), call.value(1)))),
            entry("missing", new Operator(1, ANY, call -> VariableOperators.missing(call.data, call.values()))),
            entry("missing_some",
                    new Operator(2, 2, call -> VariableOperators.missingSome(call.data, call.number(0), call.value(1)))),

            entry("if", new Operator(1, ANY, JsonLogicOperators::choose)),
            entry("?:", new Operator(1, ANY, JsonLogicOperators::choose)),
            entry("and", new Operator(1, ANY, call -> firstThatIs(false, call))),
            entry("or", new Operator(1, ANY, call -> firstThatIs(true, call))),
            entry("!", new Operator(1, 1, call -> !JavaScriptCoercion.isTruthy(call.value(0)))),
            entry("!!", new Operator(1, 1, call -> JavaScriptCoercion.isTruthy(call.value(0)))),

            entry("==", binary(JavaScriptCoercion::areEqual)),
            entry("!=", binary((a, b) -> !JavaScriptCoercion.areEqual(a, b))),
            entry("===", binary(JavaScriptCoercion::areSame)),
            entry("!==", binary((a, b) -> !JavaScriptCoercion.areSame(a, b))),
            entry("<", between(order -> order < 0)),
            entry("<=", between(order -> order <= 0)),
            entry(">", binary((a, b) -> JavaScriptCoercion.areOrdered(a, b, order -> order > 0))),
            entry(">=", binary((a, b) -> JavaScriptCoercion.areOrdered(a, b, order -> order >= 0))),

            entry("+", new Operator(1, ANY, call -> fold(0.0, call.values(), Double::sum))),
            entry("*", new Operator(1, ANY, JsonLogicOperators::product)),
            entry("-", new Operator(1, 2, call -> call.count() < 2 ? -call.number(0) : call.number(0) - call.number(1))),
            entry("/", new Operator(2, 2, call -> call.number(0) / call.number(1))),
            entry("%", new Operator(2, 2, call -> call.number(0) % call.number(1))),
            entry("min", extreme(Double.POSITIVE_INFINITY, Math::min)),
            entry("max", extreme(Double.NEGATIVE_INFINITY, Math::max)),

            entry("in", binary(JsonLogicOperators::isIn)),
            entry("cat", new Operator(1, ANY, call -> JavaScriptCoercion.join(call.values(), ""))),
            entry("substr", new Operator(2, 3, JsonLogicOperators::substring)),

            // Stream.toList() shares one empty list, which would be equal to itself.
            entry("merge", new Operator(1, ANY, call -> call.values().stream()
                    .flatMap(it -> it instanceof List<?> list ? list.stream() : Stream.of(it)).collect(toList()))),
            entry("map", new Operator(2, 2, call -> call.elements().stream().map(call::forElement).collect(toList()))),
            entry("filter", new Operator(2, 2, call -> call.elements().stream().filter(call::holdsFor).collect(toList()))),
            entry("reduce", new Operator(2, 3, JsonLogicOperators::reduce)),
            entry("all", new Operator(2, 2, JsonLogicOperators::holdsForAll)),
            entry("some", new Operator(2, 2, call -> call.elements().stream().anyMatch(call::holdsFor))),
            entry("none", new Operator(2, 2, call -> call.elements().stream().noneMatch(call::holdsFor))),

            entry("sem_ver", new Operator(3, 3, call -> FlagdOperators.compareVersions(call.values()))),
            entry("starts_with", new Operator(2, 2, call -> FlagdOperators.ofTexts(call.values(), String::startsWith))),
            entry("ends_with", new Operator(2, 2, call -> FlagdOperators.ofTexts(call.values(), String::endsWith))),
            entry("fractional", new Operator(1, ANY, call -> FlagdOperators.fractional(call.values()))));

    private JsonLogicOperators() {
    }

    /** A write with fewer or more arguments is rejected. In a stored flag, a missing argument is null. */
    record Operator(int argumentsMin, int argumentsMax, Function<Call, @Nullable Object> function) {
        JsonLogicExpression with(List<JsonLogicExpression> arguments) {
            return (data, budget) -> function.apply(new Call(arguments, data, budget));
        }
    }

    /** One evaluation of an operator. An argument is evaluated when the operator asks for it. */
    record Call(List<JsonLogicExpression> arguments, @Nullable Object data, EvaluationBudget budget) {
        int count() {
            return arguments.size();
        }

        @Nullable
        Object value(int index) {
            return index < count() ? budget.evaluate(arguments.get(index), data) : null;
        }

        double number(int index) {
            return JavaScriptCoercion.number(value(index));
        }

        List<@Nullable Object> values() {
            List<@Nullable Object> values = new ArrayList<>(count());
            arguments.forEach(it -> values.add(budget.evaluate(it, data)));
            return values;
        }

        /** The first argument; empty if it is not a list. */
        List<?> elements() {
            return value(0) instanceof List<?> list ? list : List.of();
        }

        /** The second argument, with {@code element} as its data. */
        @Nullable
        Object forElement(@Nullable Object element) {
            return count() < 2 ? null : budget.evaluate(arguments.get(1), element);
        }

        boolean holdsFor(@Nullable Object element) {
            return JavaScriptCoercion.isTruthy(forElement(element));
        }
    }

    private static Operator binary(BiFunction<@Nullable Object, @Nullable Object, Object> function) {
        return new Operator(2, 2, call -> function.apply(call.value(0), call.value(1)));
    }

    private static Operator between(IntPredicate order) {
        return new Operator(2, 3, call -> {
            Object middle = call.value(1);
            return JavaScriptCoercion.areOrdered(call.value(0), middle, order)
                    && (call.count() < 3 || JavaScriptCoercion.areOrdered(middle, call.value(2), order));
        });
    }

    private static Operator extreme(double ofNone, DoubleBinaryOperator choice) {
        return new Operator(1, ANY,
                call -> call.values().stream().mapToDouble(JavaScriptCoercion::number).reduce(ofNone, choice));
    }

    private static @Nullable Object choose(Call call) {
        int next = 0;
        while (next + 1 < call.count()) {
            if (JavaScriptCoercion.isTruthy(call.value(next))) {
                return call.value(next + 1);
            }
            next += 2;
        }
        return call.value(next);
    }

    /** The last argument if none is. */
    private static @Nullable Object firstThatIs(boolean truthy, Call call) {
        Object value = null;
        for (int i = 0; i < call.count(); i++) {
            value = call.value(i);
            if (JavaScriptCoercion.isTruthy(value) == truthy) {
                break;
            }
        }
        return value;
    }

    /** A single factor is returned as it is, even if it is not a number. */
    private static @Nullable Object product(Call call) {
        return call.count() == 0 ? null : fold(call.value(0), call.values().subList(1, call.count()), (a, b) -> a * b);
    }

    private static @Nullable Object fold(@Nullable Object first, List<?> others, DoubleBinaryOperator step) {
        Object result = first;
        for (Object other : others) {
            result = step.applyAsDouble(JavaScriptCoercion.leadingNumber(result), JavaScriptCoercion.leadingNumber(other));
        }
        return result;
    }

    private static boolean isIn(@Nullable Object part, @Nullable Object whole) {
        return whole instanceof List<?> list ? list.stream().anyMatch(it -> JavaScriptCoercion.areSame(part, it))
                : whole instanceof String text && !text.isEmpty() && text.contains(JavaScriptCoercion.text(part));
    }

    /** A negative length leaves out that many characters at the end. */
    private static String substring(Call call) {
        String rest = JavaScriptCoercion.substring(JavaScriptCoercion.text(call.value(0)), call.number(1),
                Double.POSITIVE_INFINITY);
        double length = call.count() < 3 ? rest.length() : call.number(2);
        return JavaScriptCoercion.substring(rest, 0, length < 0 ? rest.length() + length : length);
    }

    private static @Nullable Object reduce(Call call) {
        Object accumulator = call.value(2);
        for (Object element : call.elements()) {
            Map<String, @Nullable Object> step = new HashMap<>();
            step.put("current", element);
            step.put("accumulator", accumulator);
            accumulator = call.forElement(step);
            if (sizeLeft(accumulator, ACCUMULATOR_SIZE_MAX, FlagJson.DEPTH_MAX) < 0) {
                // The client returns the default value of the caller.
                throw new GeneralError("a reduce in the rule has built a value that is too large");
            }
        }
        return accumulator;
    }

    /** Subtracts the characters and elements of {@code value} from {@code size}. Negative if it is larger, or too deep. */
    private static int sizeLeft(@Nullable Object value, int size, int depth) {
        Collection<?> parts = value instanceof Map<?, ?> map ? map.values() : value instanceof List<?> list ? list : List.of();
        int left = depth < 0 ? -1 : size - 1 - (value instanceof String text ? text.length() : 0);
        for (Iterator<?> next = parts.iterator(); left >= 0 && next.hasNext();) {
            left = sizeLeft(next.next(), left, depth - 1);
        }
        return left;
    }

    /** False for an empty list. */
    private static boolean holdsForAll(Call call) {
        List<?> elements = call.elements();
        return !elements.isEmpty() && elements.stream().allMatch(call::holdsFor);
    }
}
