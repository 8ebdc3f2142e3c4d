package io.quarkiverse.raftconfig.runtime.schema;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/** Describes the allowed values of a type. */
record AllowedValues(ClassLoader application) {
    private static final int CONSTANTS_MAX = 50;

    /**
     * @param text for people
     * @param data for programs: the fields of a {@code ValueType} in the HTTP API
     */
    record Allowed(String text, Map<String, String> data) {
        Allowed(String kind, String text) {
            this(text, Map.of("kind", kind));
        }

        Allowed with(String field, Object value) {
            Map<String, String> more = new TreeMap<>(data);
            more.put(field, value.toString());
            return new Allowed(text, more);
        }

        /** A list or map of these values. */
        Allowed within(String kind, String introduction) {
            Map<String, String> outer = new TreeMap<>(Map.of("kind", kind));
            data.forEach((field, value) -> outer.put("element." + field, value));
            return new Allowed(introduction + text, outer);
        }
    }

    Allowed of(PropertyDeclaration declaration) {
        String converter = declaration.converter();
        if (isClientTimeout(declaration)) {
            return new Allowed("milliseconds", "a whole number of milliseconds, such as 2000 for 2s");
        } else if (declaration.has(DeclarationTrait.FLAG)) {
            return new Allowed("flag", "a flag: true, false, a percentage, or JSON in the format of flagd");
        } else if (declaration.has(DeclarationTrait.SCHEDULE_WITH_DEFAULT)) {
            String schedule = String.valueOf(declaration.defaultValue());
            return new Allowed("schedule", "a schedule, by default " + schedule).with("default", schedule);
        } else if (declaration.type().equals(ValueType.UNKNOWN) && declaration.has(DeclarationTrait.READ_BY_NAME)) {
            return new Allowed("text that the code of the application can convert", Map.of());
        } else if (converter == null) {
            return of(declaration.type());
        }
        Allowed custom = new Allowed("custom", "text that " + converter + " converts").with("converter", converter);
        return declaration.has(DeclarationTrait.ONE_TEXT) ? custom : of(declaration.type(), custom);
    }

    /** REST clients have no other numbers that can be stored. */
    private static boolean isClientTimeout(PropertyDeclaration declaration) {
        return declaration.member().startsWith("@RegisterRestClient") && declaration.type().raw().equals("java.lang.Long");
    }

    /** All allowed values, if there are only a few; otherwise empty. */
    List<String> values(PropertyDeclaration declaration) {
        String raw = declaration.type().raw();
        if (declaration.converter() != null) {
            return List.of();
        } else if (raw.equals("boolean") || raw.equals("java.lang.Boolean")) {
            return List.of("true", "false");
        }
        List<String> constants = constants(raw);
        return constants.size() > CONSTANTS_MAX ? List.of() : constants;
    }

    private Allowed of(ValueType type) {
        return of(type, null);
    }

    /** @param element describes the elements of a collection, or another value of this type; null to describe them by type */
    private Allowed of(ValueType type, @Nullable Allowed element) {
        String raw = type.raw();
        if (raw.endsWith("[]")) {
            return list(element == null ? of(ValueType.of(raw.substring(0, raw.length() - 2))) : element);
        } else if ((raw.equals("java.util.List") || raw.equals("java.util.Set")) && !type.arguments().isEmpty()) {
            return list(element == null ? of(type.arguments().get(0)) : element);
        } else if (raw.equals("java.util.Map") && !type.arguments().isEmpty()) {
            return (element == null ? of(type.arguments().get(1)) : element)
                    .within("map", "key=value pairs, with semicolons between them, each value being ");
        } else if (element != null) {
            return element;
        }
        return switch (raw) {
            case "byte", "java.lang.Byte" -> whole(Byte.MIN_VALUE, Byte.MAX_VALUE);
            case "short", "java.lang.Short" -> whole(Short.MIN_VALUE, Short.MAX_VALUE);
            case "int", "java.lang.Integer", "java.util.OptionalInt" -> whole(Integer.MIN_VALUE, Integer.MAX_VALUE);
            case "long", "java.lang.Long", "java.util.OptionalLong", "java.math.BigInteger" ->
                new Allowed("integer", "a whole number");
            case "float", "java.lang.Float", "double", "java.lang.Double", "java.util.OptionalDouble", "java.math.BigDecimal" ->
                new Allowed("number", "a number");
            case "boolean", "java.lang.Boolean" -> new Allowed("boolean", "true or false");
            case "char", "java.lang.Character" -> new Allowed("character", "one character");
            case "java.lang.String", "java.lang.CharSequence" -> new Allowed("text", "text");
            case "java.net.InetAddress" -> new Allowed("host", "an IP address or a host name");
            case "java.lang.Class" -> new Allowed("class", "the name of a class that the application has");
            case "java.time.Duration" -> new Allowed("duration", "a duration such as 300ms, 2s or PT5M");
            case "io.quarkus.runtime.configuration.MemorySize" -> new Allowed("size", "a size such as 512, 64K or 16M");
            default -> other(raw);
        };
    }

    private static Allowed list(Allowed element) {
        return element.within("list", "a list, with commas between its elements, each being ");
    }

    private static Allowed whole(long min, long max) {
        return new Allowed("integer", "a whole number from " + min + " to " + max).with("min", min).with("max", max);
    }

    private Allowed other(String raw) {
        List<String> constants = constants(raw);
        if (constants.isEmpty()) {
            return new Allowed("converted", "text that converts to " + raw).with("to", raw);
        }
        String listed = constants.stream().limit(CONSTANTS_MAX).collect(Collectors.joining(", "));
        return constants.size() > CONSTANTS_MAX
                ? new Allowed("enum", "one of " + listed + " and others").with("values", listed).with("more", true)
                : new Allowed("enum", "one of " + listed).with("values", listed);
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
