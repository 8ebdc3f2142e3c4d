package io.quarkiverse.raftconfig.runtime.schema;

import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkus.arc.impl.ParameterizedTypeImpl;

/**
 * A declared type, as a text that the build can store. Classes are only loaded when a value is checked: {@code int},
 * {@code java.util.List<java.lang.Integer>}, {@code java.lang.String[]}.
 *
 * @param raw a primitive, or the binary name of a class, with {@code []} for each dimension of an array
 */
public record ValueType(String raw, List<ValueType> arguments) {
    /** Of a value that code reads with {@code Config}, if the build has not seen its class. */
    public static final ValueType UNKNOWN = new ValueType(Object.class.getName(), List.of());

    private static final Set<String> COLLECTIONS = Set.of("java.util.List", "java.util.Set", "java.util.Map");
    private static final Set<String> NUMBERS = Stream.concat(
            Stream.of("byte", "short", "int", "long", "float", "double", "io.quarkus.runtime.configuration.MemorySize"),
            Stream.of(Byte.class, Short.class, Integer.class, Long.class, Float.class, Double.class, BigInteger.class,
                    BigDecimal.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class, Duration.class)
                    .map(Class::getName))
            .collect(Collectors.toUnmodifiableSet());

    public ValueType {
        arguments = List.copyOf(arguments);
    }

    public static ValueType of(String raw, ValueType... arguments) {
        return new ValueType(raw, List.of(arguments));
    }

    public static ValueType of(Type type) {
        return switch (type) {
            case Class<?> raw -> raw.isArray() ? of(raw.getComponentType()).array() : of(raw.getName());
            case ParameterizedType generic -> new ValueType(of(generic.getRawType()).raw,
                    Stream.of(generic.getActualTypeArguments()).map(ValueType::of).toList());
            case GenericArrayType array -> of(array.getGenericComponentType()).array();
            case WildcardType wildcard -> of(wildcard.getUpperBounds()[0]);
            case TypeVariable<?> variable -> of(variable.getBounds()[0]);
            default -> throw new IllegalArgumentException("not a type of the Java language: " + type);
        };
    }

    public static ValueType parse(String text) {
        int opening = text.indexOf('<');
        if (opening < 0) {
            return of(text);
        }
        List<ValueType> arguments = new ArrayList<>();
        int depth = 0;
        int start = opening + 1;
        for (int i = opening; i < text.length(); i++) {
            char c = text.charAt(i);
            depth += c == '<' ? 1 : c == '>' ? -1 : 0;
            if (depth == 0 || (depth == 1 && c == ',')) {
                arguments.add(parse(text.substring(start, i)));
                start = i + 1;
            }
            if (depth == 0) {
                break;
            }
        }
        return new ValueType(text.substring(0, opening), arguments);
    }

    /** An array of this type. Converters only need its raw type. */
    public ValueType array() {
        return of(raw + "[]");
    }

    /** Whether it is or contains a list, a set, a map or an array. */
    public boolean hasSeveral() {
        return isArray() || COLLECTIONS.contains(raw) || arguments.stream().anyMatch(ValueType::hasSeveral);
    }

    /** Whether it is a number, a duration or a size. */
    public boolean isNumber() {
        return NUMBERS.contains(raw);
    }

    boolean isBoolean() {
        return is(boolean.class) || is(Boolean.class);
    }

    /** Whether it is or contains a boolean. */
    boolean hasBoolean() {
        return isArray() ? element().hasBoolean() : isBoolean() || arguments.stream().anyMatch(ValueType::hasBoolean);
    }

    public boolean isArray() {
        return raw.endsWith("[]");
    }

    /** That of an array. */
    public ValueType element() {
        return of(raw.substring(0, raw.length() - 2));
    }

    public boolean is(Class<?> type) {
        return raw.equals(type.getName());
    }

    /** Its raw type; the class is not initialized. */
    public Class<?> load(ClassLoader application) throws ClassNotFoundException {
        if (isArray()) {
            return Array.newInstance(element().load(application), 0).getClass();
        }
        return switch (raw) {
            case "boolean" -> boolean.class;
            case "byte" -> byte.class;
            case "short" -> short.class;
            case "int" -> int.class;
            case "long" -> long.class;
            case "float" -> float.class;
            case "double" -> double.class;
            case "char" -> char.class;
            default -> Class.forName(raw, false, application);
        };
    }

    /** With its arguments; no class is initialized. */
    public Type generic(ClassLoader application) throws ClassNotFoundException {
        Type[] loaded = new Type[arguments.size()];
        for (int i = 0; i < loaded.length; i++) {
            loaded[i] = arguments.get(i).generic(application);
        }
        return loaded.length == 0 ? load(application) : new ParameterizedTypeImpl(load(application), loaded);
    }

    @Override
    public String toString() {
        return arguments.isEmpty() ? raw
                : arguments.stream().map(ValueType::toString).collect(Collectors.joining(",", raw + "<", ">"));
    }
}
