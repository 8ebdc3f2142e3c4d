package io.quarkiverse.raftconfig.openfeature;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

import org.apache.commons.codec.digest.MurmurHash3;
import org.jspecify.annotations.Nullable;
import org.semver4j.Semver;

/** The operators that flagd adds to JsonLogic. They return null for arguments that they can't use. */
final class FlagdOperators {

    /** The seed of a {@code fractional} that has none: the keys of the flag and of the user. */
    static final JsonLogicExpression DEFAULT_SEED = (data, budget) -> data instanceof Map<?, ?> variables
            && variables.get("$flagd") instanceof Map<?, ?> flagd
            && variables.get("targetingKey") instanceof String targetingKey
                    ? flagd.get("flagKey") + targetingKey
                    : null;

    static final Map<String, BiPredicate<Semver, Semver>> COMPARISONS = Map.of(
            "=", (a, b) -> a.compareTo(b) == 0, "!=", (a, b) -> a.compareTo(b) != 0,
            "<", (a, b) -> a.compareTo(b) < 0, "<=", (a, b) -> a.compareTo(b) <= 0,
            ">", (a, b) -> a.compareTo(b) > 0, ">=", (a, b) -> a.compareTo(b) >= 0,
            "^", (a, b) -> a.getMajor() == b.getMajor(),
            "~", (a, b) -> a.getMajor() == b.getMajor() && a.getMinor() == b.getMinor());

    private static final Pattern PARTIAL_VERSION = Pattern.compile("\\d+(\\.\\d+)?");
    /** Versions come from clients, and the regular expression of the library recurses for each part. */
    private static final int VERSION_LENGTH_MAX = 256;

    private FlagdOperators() {
    }

    /**
     * From 0 to {@code total - 1}, as flagd's {@code fractional-v2}. Any change of this would move users to other variants,
     * and instances would disagree during an update.
     */
    static long bucket(String seed, long total) {
        return (Integer.toUnsignedLong(MurmurHash3.hash32x86(seed.getBytes(StandardCharsets.UTF_8))) * total) >>> 32;
    }

    /** @param arguments the seed, and then a list for each share: its variant and, optionally, its weight */
    static @Nullable Object fractional(List<?> arguments) {
        List<List<?>> shares = arguments.stream().skip(1).<List<?>> map(it -> (List<?>) it).toList();
        long total = shares.stream().mapToLong(FlagdOperators::weight).sum();
        if (arguments.getFirst() instanceof String seed && total <= Integer.MAX_VALUE) {
            long rest = bucket(seed, total);
            for (List<?> share : shares) {
                rest -= weight(share);
                if (rest < 0) {
                    return share.getFirst();
                }
            }
        }
        return null;
    }

    private static long weight(List<?> share) {
        return share.size() < 2 ? 1 : share.get(1) instanceof Number weight ? Math.max(0, weight.intValue()) : 0;
    }

    static @Nullable Boolean compareVersions(List<?> arguments) {
        if (arguments.size() != 3) {
            return null;
        }
        Semver left = version(arguments.get(0));
        BiPredicate<Semver, Semver> comparison = COMPARISONS.get(JavaScriptCoercion.text(arguments.get(1)));
        Semver right = version(arguments.get(2));
        return (left == null || comparison == null || right == null) ? null : comparison.test(left, right);
    }

    /** Also reads {@code v1.2} and numbers; null for other values that are not a semantic version. */
    static @Nullable Semver version(@Nullable Object value) {
        String text = value instanceof List ? "" : JavaScriptCoercion.text(value);
        String version = text.startsWith("v") || text.startsWith("V") ? text.substring(1) : text;
        if (PARTIAL_VERSION.matcher(version).matches()) {
            version += version.contains(".") ? ".0" : ".0.0";
        }
        return version.length() > VERSION_LENGTH_MAX ? null : Semver.parse(version);
    }

    static @Nullable Boolean ofTexts(List<?> arguments, BiPredicate<String, String> condition) {
        return (arguments.size() == 2 && arguments.get(0) instanceof String whole && arguments.get(1) instanceof String part)
                ? condition.test(whole, part)
                : null;
    }
}
