package io.quarkiverse.raftconfig.properties.name;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Recognizes feature flags by their name and the form of their value. The extension for OpenFeature checks their rules. */
public final class FeatureFlags {

    public static final String PREFIX = "flags.";
    /** 100 % in hundredths of a percent. */
    public static final int EVERYBODY = 10_000;

    /** A larger write gets no suggestions for its flags, because each one is compared with all names. */
    public static final int SUGGESTED_CHANGES_MAX = 20;

    private static final List<String> ON = List.of("true", "on", "yes");
    private static final List<String> OFF = List.of("false", "off", "no");
    private static final Pattern PERCENTAGE = Pattern.compile("(-?(?:\\d{1,9}(?:[.,]\\d{1,9})?|[.,]\\d{1,9}))\\h*%");
    private static final Pattern VARIANTS_WITHOUT_TEXT = Pattern
            .compile("\"variants\"\\s*:\\s*\\{(?:\\s*\"[^\"\\\\]*+\"\\s*:\\s*(?:true|false|[-+.\\deE]++)\\s*,?)++}");
    private static final Pattern BOOLEAN_VARIANTS = Pattern
            .compile("\"variants\"\\s*:\\s*\\{\\s*\"[^\"]*+\"\\s*:\\s*(?:true|false)");

    private FeatureFlags() {
    }

    /** Whether {@code name} is below the prefix, with any profile. */
    public static boolean isName(String name) {
        return name.startsWith(PREFIX, profileOf(name).length());
    }

    /** {@code %orders.}, or empty. It is faster than {@link ParsedName}, and is called for all stored names. */
    public static String profileOf(String name) {
        return name.startsWith("%") ? name.substring(0, name.indexOf('.') + 1) : "";
    }

    /** Without quotes, because YAML turns the key {@code a.b} into {@code flags."a.b"}. */
    public static String keyOf(String name) {
        return name.substring(profileOf(name).length() + PREFIX.length()).replace("\"", "");
    }

    /** Whether {@code value} is a switch, a valid percentage, or looks like a flag of flagd. */
    public static boolean isValue(String value) {
        return isOn(value) != null || share(value) != null
                || (value.strip().startsWith("{") && value.contains("\"state\"") && value.contains("\"variants\""));
    }

    /** Whether {@code value} is a flag whose variants are booleans or numbers. Other variants may be credentials. */
    public static boolean isValueWithoutText(String value) {
        return isValue(value) && (!value.contains("{") || VARIANTS_WITHOUT_TEXT.matcher(value).find());
    }

    /** Whether {@code flag} is a switch, a percentage, or has booleans as its variants. */
    public static boolean isBoolean(String flag) {
        return !flag.contains("{") || BOOLEAN_VARIANTS.matcher(flag).find();
    }

    /** Null if {@code value} is not a switch. */
    public static @Nullable Boolean isOn(String value) {
        String word = value.strip().toLowerCase(Locale.ROOT);
        return ON.contains(word) ? Boolean.TRUE : OFF.contains(word) ? Boolean.FALSE : null;
    }

    /** The number in front of the percent sign, also outside of the range; null if {@code value} has another form. */
    public static @Nullable BigDecimal percent(String value) {
        Matcher percentage = PERCENTAGE.matcher(value.strip());
        return percentage.matches() ? new BigDecimal(percentage.group(1).replace(',', '.')) : null;
    }

    /** From 0 to {@link #EVERYBODY}; null if {@code value} is not a valid percentage. */
    public static @Nullable Integer share(String value) {
        BigDecimal percent = percent(value);
        // More decimals are never valid, even zeros: "1,000%" may mean a thousand.
        return percent == null || percent.scale() > 2 || percent.signum() < 0 || percent.doubleValue() > 100 ? null
                : percent.movePointRight(2).intValueExact();
    }

    /**
     * The flag among {@code names} whose key differs from that of {@code name} by a typing error; null if there is none, or if
     * one has the same key.
     */
    public static @Nullable String nearest(String name, Stream<String> names) {
        String key = keyOf(name);
        List<String> flags = names.filter(FeatureFlags::isName).toList();
        List<String> keys = flags.stream().map(FeatureFlags::keyOf).toList();
        String nearest = keys.contains(key) ? null : NameSimilarity.nearest(key, keys.stream(), it -> true);
        return nearest == null ? null : profileOf(name) + ParsedName.of(flags.get(keys.indexOf(nearest))).withoutProfile();
    }
}
