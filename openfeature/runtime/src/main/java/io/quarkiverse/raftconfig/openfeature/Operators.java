package io.quarkiverse.raftconfig.openfeature;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.commons.codec.digest.MurmurHash3;
import org.jspecify.annotations.Nullable;
import org.semver4j.Semver;

import io.github.jamsesso.jsonlogic.ast.JsonLogicArray;
import io.github.jamsesso.jsonlogic.evaluator.JsonLogicEvaluationException;
import io.github.jamsesso.jsonlogic.evaluator.JsonLogicEvaluator;
import io.github.jamsesso.jsonlogic.evaluator.JsonLogicExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.AllExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.ArrayHasExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.EqualityExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.FilterExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.IfExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.InExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.InequalityExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.LogicExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.MapExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.MathExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.MergeExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.MissingExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.NotExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.NumericComparisonExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.ReduceExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.StrictEqualityExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.StrictInequalityExpression;
import io.github.jamsesso.jsonlogic.evaluator.expressions.SubstringExpression;

/**
 * The operators of JsonLogic, and the four that flagd adds. These four return null for arguments that they can't use.
 * {@code log} is left out: it would print the attributes of users.
 */
final class Operators {
    static final Map<String, JsonLogicExpression> ALL = Stream.<JsonLogicExpression> of(
            IfExpression.IF, LogicExpression.AND, LogicExpression.OR, NotExpression.SINGLE, NotExpression.DOUBLE,
            EqualityExpression.INSTANCE, InequalityExpression.INSTANCE,
            StrictEqualityExpression.INSTANCE, StrictInequalityExpression.INSTANCE,
            NumericComparisonExpression.GT, NumericComparisonExpression.GTE,
            NumericComparisonExpression.LT, NumericComparisonExpression.LTE,
            MathExpression.ADD, MathExpression.SUBTRACT, MathExpression.MULTIPLY, MathExpression.DIVIDE,
            MathExpression.MODULO, MathExpression.MIN, MathExpression.MAX,
            MapExpression.INSTANCE, FilterExpression.INSTANCE, ReduceExpression.INSTANCE, MergeExpression.INSTANCE,
            AllExpression.INSTANCE, ArrayHasExpression.SOME, ArrayHasExpression.NONE, InExpression.INSTANCE,
            SubstringExpression.INSTANCE, MissingExpression.ALL, MissingExpression.SOME,
            // That of the library throws for a missing attribute, and writes a large id as 1.2345678E7.
            new Operator("cat", arguments -> arguments.stream().map(Operators::text).collect(Collectors.joining())),
            new Fractional("fractional"),
            new Operator("sem_ver", arguments -> arguments.size() == 3 ? compareVersions(arguments) : null),
            ofStrings("starts_with", String::startsWith), ofStrings("ends_with", String::endsWith))
            .collect(Collectors.toUnmodifiableMap(JsonLogicExpression::key, Function.identity()));

    static final Map<String, BiPredicate<Semver, Semver>> COMPARISONS = Map.of(
            "=", (a, b) -> a.compareTo(b) == 0, "!=", (a, b) -> a.compareTo(b) != 0,
            "<", (a, b) -> a.compareTo(b) < 0, "<=", (a, b) -> a.compareTo(b) <= 0,
            ">", (a, b) -> a.compareTo(b) > 0, ">=", (a, b) -> a.compareTo(b) >= 0,
            "^", (a, b) -> a.getMajor() == b.getMajor(),
            "~", (a, b) -> a.getMajor() == b.getMajor() && a.getMinor() == b.getMinor());

    private static final Pattern PARTIAL_VERSION = Pattern.compile("\\d+(\\.\\d+)?");
    /** Versions come from clients, and the regular expression of the library recurses for each part. */
    private static final int VERSION_LENGTH_MAX = 256;

    private Operators() {
    }

    private record Operator(String key, Function<List<Object>, @Nullable Object> function) implements JsonLogicExpression {
        @Override
        public @Nullable Object evaluate(JsonLogicEvaluator evaluator, JsonLogicArray arguments, Object data, String path)
                throws JsonLogicEvaluationException {
            return function.apply(evaluator.evaluate(arguments, data, path));
        }
    }

    private record Fractional(String key) implements JsonLogicExpression {
        @Override
        public @Nullable Object evaluate(JsonLogicEvaluator evaluator, JsonLogicArray arguments, Object data, String path)
                throws JsonLogicEvaluationException {
            // Decided before the evaluation: a list from the context must not become a share.
            boolean hasSeed = !arguments.isEmpty() && !(arguments.get(0) instanceof JsonLogicArray);
            return fractional(evaluator.evaluate(arguments, data, path), hasSeed, data);
        }
    }

    /**
     * From 0 to {@code total - 1}, as flagd's {@code fractional-v2}. Any change of this would move users to other variants,
     * and instances would disagree during an update.
     */
    static long bucket(String seed, long total) {
        return (Integer.toUnsignedLong(MurmurHash3.hash32x86(seed.getBytes(StandardCharsets.UTF_8))) * total) >>> 32;
    }

    private static @Nullable Object fractional(List<Object> arguments, boolean hasSeed, Object data) {
        Object seed = hasSeed ? arguments.get(0) : defaultSeed(data);
        List<List<?>> shares = arguments.stream().skip(hasSeed ? 1 : 0).<List<?>> map(it -> (List<?>) it).toList();
        long total = shares.stream().mapToLong(Operators::weight).sum();
        if (seed instanceof String text && total <= Integer.MAX_VALUE) {
            long rest = bucket(text, total);
            for (List<?> share : shares) {
                rest -= weight(share);
                if (rest < 0) {
                    return share.get(0);
                }
            }
        }
        return null;
    }

    private static @Nullable String defaultSeed(Object data) {
        return data instanceof Map<?, ?> variables && variables.get("$flagd") instanceof Map<?, ?> flagd
                && variables.get("targetingKey") instanceof String targetingKey ? flagd.get("flagKey") + targetingKey : null;
    }

    private static long weight(List<?> share) {
        return share.size() < 2 ? 1 : share.get(1) instanceof Number weight ? Math.max(0, weight.intValue()) : 0;
    }

    private static @Nullable Boolean compareVersions(List<Object> arguments) {
        Semver left = version(text(arguments.get(0)));
        BiPredicate<Semver, Semver> comparison = COMPARISONS.get(text(arguments.get(1)));
        Semver right = version(text(arguments.get(2)));
        return (left == null || comparison == null || right == null) ? null : comparison.test(left, right);
    }

    /** Also reads {@code v1.2}; null for other text that is not a semantic version. */
    static @Nullable Semver version(String text) {
        String version = text.startsWith("v") || text.startsWith("V") ? text.substring(1) : text;
        if (PARTIAL_VERSION.matcher(version).matches()) {
            version += version.contains(".") ? ".0" : ".0.0";
        }
        return version.length() > VERSION_LENGTH_MAX ? null : Semver.parse(version);
    }

    private static Operator ofStrings(String key, BiPredicate<String, String> condition) {
        return new Operator(key, arguments -> (arguments.size() == 2 && arguments.get(0) instanceof String whole
                && arguments.get(1) instanceof String part) ? condition.test(whole, part) : null);
    }

    /** All numbers of a rule are doubles, but 1 must not become {@code 1.0}. Empty for null. */
    static String text(@Nullable Object value) {
        return value instanceof Double number && Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : Objects.toString(value, "");
    }
}
