package io.quarkiverse.raftconfig.openfeature;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.openfeature.sdk.ImmutableMetadata;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.NameSimilarity;
import io.quarkiverse.raftconfig.runtime.schema.InvalidValue;

/** Reads {@code true}, {@code false}, a percentage, or a flag in the format of flagd. Messages never quote the text. */
public final class FlagConverter implements Converter<Flag> {
    private static final List<String> FIELDS = List.of("state", "variants", "defaultVariant", "targeting", "metadata",
            "$evaluators");

    /** Checks a write. An empty value counts as none (MP Config). */
    @Override
    public @Nullable Flag convert(String text) {
        return text.isEmpty() ? null : read(text, mistake -> {
            throw mistake;
        });
    }

    /**
     * @param mistakes gets what is wrong, but has a defined result in flagd, such as an operator with too few arguments
     * @throws InvalidValue if the flag can't be evaluated at all
     */
    static Flag read(String text, Consumer<InvalidValue> mistakes) {
        String value = text.strip();
        if (value.startsWith("{")) {
            return ofFlagd(FlagJson.read(value, mistakes).getAsJsonObject(), mistakes);
        }
        Boolean isOn = FeatureFlags.isOn(value);
        if (isOn != null) {
            return onOrOff(isOn, null);
        }
        Integer valid = FeatureFlags.share(value);
        if (valid == null) {
            throw invalid(whyNoPercentage(value));
        }
        int share = valid;
        // The same users as with the operator fractional, without the cost of a rule.
        return onOrOff(share == FeatureFlags.EVERYBODY, (flagKey, targetingKey, context) -> targetingKey == null ? null
                : FlagdOperators.bucket(flagKey + targetingKey, FeatureFlags.EVERYBODY) < share ? "on" : "off");
    }

    private static String whyNoPercentage(String value) {
        BigDecimal percent = FeatureFlags.percent(value);
        if (percent == null) {
            return "expected true, false, a percentage such as 20%, or a JSON object in the format of flagd";
        }
        return percent.scale() > 2 ? "a percentage can have at most two decimals" : "a percentage must be from 0% to 100%";
    }

    private static Flag onOrOff(boolean byDefault, Flag.@Nullable Targeting targeting) {
        return new Flag(true, Map.of("on", true, "off", false), byDefault ? "on" : "off", targeting, ImmutableMetadata.EMPTY);
    }

    private static Flag ofFlagd(JsonObject json, Consumer<InvalidValue> mistakes) {
        if (!json.entrySet().stream().allMatch(it -> FIELDS.contains(it.getKey()) || isNote(it.getKey(), it.getValue()))) {
            mistakes.accept(invalid("it has an unknown or misspelled field; expected " + String.join(", ", FIELDS)
                    + ", and texts such as description"));
        }
        Object state = FlagJson.plain(json.get("state"));
        boolean enabled = Objects.equals(state, "ENABLED");
        require(enabled || Objects.equals(state, "DISABLED"), "state must be ENABLED or DISABLED");
        Map<String, Object> variants = variants(object(json, "variants"));
        Object written = FlagJson.plain(json.get("defaultVariant"));
        Object defaultVariant = Objects.equals(written, "") && !variants.containsKey("") ? null : written;
        require(defaultVariant == null || variants.containsKey(defaultVariant), "defaultVariant is not one of the variants");
        JsonObject rule = object(json, "targeting");
        return new Flag(enabled, variants, (String) defaultVariant,
                rule.isEmpty() ? null
                        : new TargetingRule(
                                new TargetingRuleReader(variants.keySet(), object(json, "$evaluators"), mistakes).read(rule)),
                metadata(object(json, "metadata")));
    }

    /** flagd ignores other fields, such as {@code description}. That must not hide a misspelled rule or default. */
    private static boolean isNote(String field, JsonElement json) {
        Object value = FlagJson.plain(json);
        String name = field.toLowerCase(Locale.ROOT);
        return (value instanceof String || (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance)))
                && !name.startsWith("default") && !FIELDS.contains(name)
                && NameSimilarity.nearest(name, FIELDS.stream(), it -> true) == null;
    }

    private static Map<String, Object> variants(JsonObject json) {
        require(!json.isEmpty(), "it has no variants");
        Map<String, Object> variants = new HashMap<>();
        json.asMap().forEach((name, value) -> {
            require(!value.isJsonNull(), "the value of a variant must not be null");
            variants.put(name, FlagJson.plain(value));
        });
        require(Stream.of(Boolean.class, String.class, Number.class, Map.class, List.class)
                .anyMatch(type -> variants.values().stream().allMatch(type::isInstance)),
                "all variants must have the same type");
        return variants;
    }

    private static ImmutableMetadata metadata(JsonObject json) {
        var metadata = ImmutableMetadata.builder();
        json.asMap().forEach((name, member) -> {
            Object value = FlagJson.plain(member);
            switch (value) {
                case String text -> metadata.addString(name, text);
                case Boolean truth -> metadata.addBoolean(name, truth);
                case Integer number -> metadata.addInteger(name, number);
                case Long number -> metadata.addLong(name, number);
                case Double number -> metadata.addDouble(name, number);
                case null, default -> throw invalid("metadata can only have strings, numbers and booleans");
            }
        });
        return metadata.build();
    }

    /** Empty if the field is missing. */
    private static JsonObject object(JsonObject flag, String field) {
        JsonElement value = flag.get(field);
        require(value == null || value.isJsonNull() || value.isJsonObject(), field + " must be an object");
        return value instanceof JsonObject object ? object : new JsonObject();
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw invalid(problem);
        }
    }

    static InvalidValue invalid(String problem) {
        return new InvalidValue("is not a valid flag: " + problem);
    }
}
