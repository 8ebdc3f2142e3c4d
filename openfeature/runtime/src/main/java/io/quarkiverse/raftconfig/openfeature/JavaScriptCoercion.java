package io.quarkiverse.raftconfig.openfeature;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Converts and compares values as JavaScript does, because JsonLogic is defined by these rules. The names in brackets are those
 * of ECMA-262.
 */
final class JavaScriptCoercion {

    private static final String BLANKS = "[\\t-\\r\\p{Zs}\\u2028\\u2029\\ufeff]*+";
    private static final String DECIMAL = "[+-]?(?:Infinity|(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?)";
    private static final Pattern LEADING_NUMBER = Pattern.compile(BLANKS + "(" + DECIMAL + ")");
    /** Texts come from clients, and BigInteger is slow with long ones. */
    private static final Pattern NUMBER = Pattern.compile(BLANKS + "(?:(" + DECIMAL
            + ")|0[xX](\\p{XDigit}{1,1024})|0[oO]([0-7]{1,1024})|0[bB]([01]{1,1024}))?" + BLANKS);

    private JavaScriptCoercion() {
    }

    /** (ToBoolean), but in JsonLogic an empty list is false too. */
    static boolean isTruthy(@Nullable Object value) {
        return switch (value) {
            case Boolean truth -> truth;
            case Number number -> number.doubleValue() != 0 && !Double.isNaN(number.doubleValue());
            case String text -> !text.isEmpty();
            case List<?> list -> !list.isEmpty();
            case null -> false;
            default -> true;
        };
    }

    /** (ToNumber). */
    static double number(@Nullable Object value) {
        if (value instanceof Number number) {
            return number.doubleValue();
        } else if (value == null || value instanceof Boolean) {
            return isTruthy(value) ? 1 : 0;
        }
        Matcher number = NUMBER.matcher(text(value));
        if (!number.matches()) {
            return Double.NaN;
        } else if (number.group(1) != null) {
            return Double.parseDouble(number.group(1));
        } else if (number.group(2) != null) {
            return new BigInteger(number.group(2), 16).doubleValue();
        } else if (number.group(3) != null) {
            return new BigInteger(number.group(3), 8).doubleValue();
        }
        return number.group(4) == null ? 0 : new BigInteger(number.group(4), 2).doubleValue();
    }

    /** (parseFloat): ignores what follows the number. */
    static double leadingNumber(@Nullable Object value) {
        if (value instanceof Double number) {
            // Adding zero turns -0 into 0, as the way through text does.
            return number + 0.0;
        }
        Matcher number = LEADING_NUMBER.matcher(text(value));
        return number.lookingAt() ? Double.parseDouble(number.group(1)) : Double.NaN;
    }

    /** (ToString). */
    static String text(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return join(list, ",");
        }
        return value instanceof Double number ? ofNumber(number)
                : value instanceof Map ? "[object Object]" : String.valueOf(value);
    }

    /** (Array.prototype.join): null becomes the empty text. */
    static String join(List<?> values, String separator) {
        return values.stream().map(it -> it == null ? "" : text(it)).collect(Collectors.joining(separator));
    }

    /** (Number::toString): the fewest digits that identify the number. Java prints at least two, as in 4.9E-324. */
    private static String ofNumber(double number) {
        if (!Double.isFinite(number)) {
            return Double.toString(number);
        } else if (number % 1 == 0 && Math.abs(number) < 1e15) {
            return Long.toString((long) number);
        }
        BigDecimal exact = new BigDecimal(number);
        BigDecimal shortest = BigDecimal.ZERO;
        for (int digits = 1; shortest.doubleValue() != number; digits++) {
            shortest = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN)).stripTrailingZeros();
        }
        return Math.abs(number) >= 1e-6 && Math.abs(number) < 1e21 ? shortest.toPlainString()
                : shortest.toString().replace('E', 'e');
    }

    /** (IsStrictlyEqual): lists and objects are only equal to themselves. */
    @SuppressWarnings("ReferenceEquality")
    static boolean areSame(@Nullable Object a, @Nullable Object b) {
        if (a instanceof Double left && b instanceof Double right) {
            return left.doubleValue() == right.doubleValue();
        }
        return (a == null || isObject(a)) ? a == b : a.equals(b);
    }

    /** (IsLooselyEqual). */
    static boolean areEqual(@Nullable Object a, @Nullable Object b) {
        return (a == null || b == null || (isObject(a) && isObject(b))) ? areSame(a, b) : areOrdered(a, b, order -> order == 0);
    }

    /**
     * (IsLessThan): compares two texts by their characters, and all else as numbers. False if one is not a number.
     *
     * @param expected tests the result of {@code compareTo}
     */
    static boolean areOrdered(@Nullable Object a, @Nullable Object b, IntPredicate expected) {
        if ((a instanceof String || isObject(a)) && (b instanceof String || isObject(b))) {
            return expected.test(text(a).compareTo(text(b)));
        }
        double left = number(a);
        double right = number(b);
        return !Double.isNaN(left) && !Double.isNaN(right) && expected.test(left < right ? -1 : left > right ? 1 : 0);
    }

    /** (String.prototype.substr): a negative {@code start} counts from the end. */
    static String substring(String text, double start, double length) {
        int from = (int) start < 0 ? Math.max(0, text.length() + (int) start) : Math.min((int) start, text.length());
        return text.substring(from, from + Math.clamp((int) length, 0, text.length() - from));
    }

    private static boolean isObject(@Nullable Object value) {
        return value instanceof List || value instanceof Map;
    }
}
