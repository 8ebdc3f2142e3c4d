package io.quarkiverse.raftconfig.runtime.schema;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/** Describes the allowed values of a type. */
record AllowedValues(ClassLoader application) {
    private static final int CONSTANTS_MAX = 50;

    String of(Declaration declaration) {
        String converter = declaration.converter();
        if (isClientTimeout(declaration)) {
            return "a whole number of milliseconds, such as 2000 for 2s";
        } else if (declaration.has(Trait.FLAG)) {
            return "a flag: true, false, a percentage, or JSON in the format of flagd";
        } else if (declaration.has(Trait.SCHEDULE_WITH_DEFAULT)) {
            return "a schedule, by default " + declaration.defaultValue();
        } else if (converter == null) {
            return of(declaration.type());
        }
        String text = "text that " + converter + " converts";
        return declaration.has(Trait.ONE_TEXT) ? text : of(declaration.type(), text);
    }

    /** REST clients have no other numbers that can be stored. */
    private static boolean isClientTimeout(Declaration declaration) {
        return declaration.member().startsWith("@RegisterRestClient") && declaration.type().raw().equals("java.lang.Long");
    }

    /** All allowed values, if there are only a few; otherwise empty. */
    List<String> values(Declaration declaration) {
        String raw = declaration.type().raw();
        if (declaration.converter() != null) {
            return List.of();
        } else if (raw.equals("boolean") || raw.equals("java.lang.Boolean")) {
            return List.of("true", "false");
        }
        List<String> constants = constants(raw);
        return constants.size() > CONSTANTS_MAX ? List.of() : constants;
    }

    private String of(ValueType type) {
        return of(type, null);
    }

    /** @param element describes the elements of a collection, or another value of this type; null to describe them by type */
    private String of(ValueType type, @Nullable String element) {
        String raw = type.raw();
        if (raw.endsWith("[]")) {
            return list(element == null ? of(ValueType.of(raw.substring(0, raw.length() - 2))) : element);
        } else if ((raw.equals("java.util.List") || raw.equals("java.util.Set")) && !type.arguments().isEmpty()) {
            return list(element == null ? of(type.arguments().get(0)) : element);
        } else if (raw.equals("java.util.Map") && !type.arguments().isEmpty()) {
            return "key=value pairs, with semicolons between them, each value being "
                    + (element == null ? of(type.arguments().get(1)) : element);
        } else if (element != null) {
            return element;
        }
        return switch (raw) {
            case "byte", "java.lang.Byte" -> whole(Byte.MIN_VALUE, Byte.MAX_VALUE);
            case "short", "java.lang.Short" -> whole(Short.MIN_VALUE, Short.MAX_VALUE);
            case "int", "java.lang.Integer", "java.util.OptionalInt" -> whole(Integer.MIN_VALUE, Integer.MAX_VALUE);
            case "long", "java.lang.Long", "java.util.OptionalLong", "java.math.BigInteger" -> "a whole number";
            case "float", "java.lang.Float", "double", "java.lang.Double", "java.util.OptionalDouble", "java.math.BigDecimal" ->
                "a number";
            case "boolean", "java.lang.Boolean" -> "true or false";
            case "char", "java.lang.Character" -> "one character";
            case "java.lang.String", "java.lang.CharSequence" -> "text";
            case "java.net.InetAddress" -> "an IP address or a host name";
            case "java.lang.Class" -> "the name of a class that the application has";
            case "java.time.Duration" -> "a duration such as 300ms, 2s or PT5M";
            case "io.quarkus.runtime.configuration.MemorySize" -> "a size such as 512, 64K or 16M";
            default -> other(raw);
        };
    }

    private static String list(String element) {
        return "a list, with commas between its elements, each being " + element;
    }

    private static String whole(long min, long max) {
        return "a whole number from " + min + " to " + max;
    }

    private String other(String raw) {
        List<String> constants = constants(raw);
        return constants.isEmpty() ? "text that converts to " + raw
                : "one of " + constants.stream().limit(CONSTANTS_MAX).collect(Collectors.joining(", "))
                        + (constants.size() > CONSTANTS_MAX ? " and others" : "");
    }

    /** The constants of an enum; empty for another type. */
    private List<String> constants(String raw) {
        try {
            Object[] constants = Class.forName(raw, false, application).getEnumConstants();
            return constants == null ? List.of() : Arrays.stream(constants).map(it -> ((Enum<?>) it).name()).toList();
        } catch (ClassNotFoundException | LinkageError e) {
            return List.of();
        }
    }
}
