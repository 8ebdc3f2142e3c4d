package io.quarkiverse.raftconfig.api.json;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

/**
 * Writes records as JSON, and reads them. Each component is a field, in the order of the declaration. It is left out if it is
 * null; {@link IfAny}, {@link EvenNull} and {@link Inline} change that.
 * <p>
 * Reading never fails, because the other side may have an earlier or a later version. Unknown fields are ignored. A field that
 * is missing or has another type is null if its component is {@link Nullable}, and otherwise empty, 0 or false. Only
 * a string accepts any type, and then has the text of that value.
 * <p>
 * It does not use an {@code ObjectMapper}, whose classes take longer to load than a command takes to run.
 */
public final class JsonRecords {

    private final BiConsumer<List<?>, List<?>> onList;

    private JsonRecords(BiConsumer<List<?>, List<?>> onList) {
        this.onList = onList;
    }

    /** @param value a record, a tree as {@link #parse} returns it, or bytes that are JSON already. Trees may contain records */
    public static void write(@Nullable Object value, JsonGenerator out) throws IOException {
        switch (value) {
            case Record record -> {
                out.writeStartObject();
                writeFields(record, out);
                out.writeEndObject();
            }
            case Map<?, ?> fields -> {
                out.writeStartObject();
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    out.writeFieldName(field.getKey().toString());
                    write(field.getValue(), out);
                }
                out.writeEndObject();
            }
            case List<?> elements -> {
                out.writeStartArray();
                for (Object element : elements) {
                    write(element, out);
                }
                out.writeEndArray();
            }
            case byte[] json -> out.writeRawValue(new String(json, StandardCharsets.UTF_8));
            // Without a codec, this writes strings, numbers, booleans and null.
            case null, default -> out.writeObject(value);
        }
    }

    private static void writeFields(Record record, JsonGenerator out) throws IOException {
        for (Field field : Field.of(record.getClass())) {
            Object value = field.valueIn(record);
            if (field.presence() == Field.Presence.INLINE && value instanceof Record part) {
                writeFields(part, out);
            } else if (isWritten(field.presence(), value)) {
                out.writeFieldName(field.name());
                write(value, out);
            }
        }
    }

    private static boolean isWritten(Field.Presence presence, @Nullable Object value) {
        if (value == null) {
            return presence == Field.Presence.EVEN_NULL;
        }
        return presence != Field.Presence.IF_ANY
                || !(value.equals(false) || value.equals("") || List.of().equals(value) || Map.of().equals(value));
    }

    /** The value at the current token, as a tree of maps, lists, strings, numbers and booleans. The parser limits its depth. */
    public static @Nullable Object parse(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = parser.currentName();
                parser.nextToken();
                fields.put(name, parse(parser));
            }
            return fields;
        } else if (token == JsonToken.START_ARRAY) {
            List<@Nullable Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(parse(parser));
            }
            return elements;
        } else if (token.isNumeric()) {
            return new BigDecimal(parser.getText());
        } else if (token.isBoolean()) {
            return parser.getBooleanValue();
        }
        return token == JsonToken.VALUE_NULL ? null : parser.getText();
    }

    /** @param tree as {@link #parse} returns it */
    public static <T extends Record> T read(@Nullable Object tree, Class<T> type) {
        return read(tree, type, (_, _) -> {
        });
    }

    /** @param onList gets each list of the result, and the list in {@code tree} from which it was read */
    public static <T extends Record> T read(@Nullable Object tree, Class<T> type, BiConsumer<List<?>, List<?>> onList) {
        return type.cast(new JsonRecords(onList).record(tree instanceof Map<?, ?> fields ? fields : Map.of(), type));
    }

    /** The names of all fields that {@code type} may have, in their order. */
    public static List<String> fieldNames(Class<?> type) {
        List<String> names = new ArrayList<>();
        for (Field field : Field.of(type)) {
            if (field.presence() != Field.Presence.INLINE) {
                names.add(field.name());
            } else if (field.rawType().isRecord()) {
                names.addAll(fieldNames(field.rawType()));
            }
        }
        return names;
    }

    private Object record(Map<?, ?> object, Class<?> type) {
        List<Field> fields = Field.of(type);
        Class<?>[] types = new Class<?>[fields.size()];
        @Nullable
        Object[] values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            Field field = fields.get(i);
            Object content = field.presence() == Field.Presence.INLINE ? inlined(object, field) : object.get(field.name());
            types[i] = field.rawType();
            values[i] = content == null && field.isNullable() ? null : value(content, field.type(), field.isNullable());
        }
        try {
            return type.getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("creating " + type, e);
        }
    }

    /** Null if {@code object} has none of the fields of this part. */
    private static @Nullable Object inlined(Map<?, ?> object, Field part) {
        if (!part.isNullable()) {
            return object;
        }
        return part.rawType().isRecord() && !Collections.disjoint(object.keySet(), fieldNames(part.rawType())) ? object : null;
    }

    private @Nullable Object value(@Nullable Object content, Type type, boolean isNullable) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            if (generic.getRawType() == List.class) {
                return content instanceof List<?> elements ? list(elements, arguments[0]) : isNullable ? null : List.of();
            }
            return content instanceof Map<?, ?> entries ? map(entries, arguments[1]) : isNullable ? null : Map.of();
        } else if (type instanceof Class<?> plain && plain.isRecord()) {
            return content instanceof Map<?, ?> fields ? record(fields, plain) : isNullable ? null : record(Map.of(), plain);
        } else if (type == String.class) {
            return content == null ? "" : content.toString();
        } else if (type == boolean.class || type == Boolean.class) {
            if (isNullable) {
                return only(Boolean.class, content);
            }
            return content instanceof Boolean flag && flag;
        } else if (type == long.class || type == Long.class || type == int.class || type == Integer.class) {
            Number number = content instanceof Number || isNullable ? only(Number.class, content) : BigDecimal.ZERO;
            return number == null ? null : whole(number, type);
        }
        // JSON does not say which record stands for an interface.
        return type == Object.class ? content : null;
    }

    private static <T> @Nullable T only(Class<T> type, @Nullable Object content) {
        return type.isInstance(content) ? type.cast(content) : null;
    }

    private static Object whole(Number number, Type type) {
        if (type == int.class || type == Integer.class) {
            return number.intValue();
        }
        return number.longValue();
    }

    private List<?> list(List<?> elements, Type type) {
        List<@Nullable Object> read = new ArrayList<>();
        for (Object element : elements) {
            read.add(value(element, type, false));
        }
        List<?> list = Collections.unmodifiableList(read);
        onList.accept(list, elements);
        return list;
    }

    private Map<?, ?> map(Map<?, ?> entries, Type type) {
        Map<Object, @Nullable Object> read = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            read.put(entry.getKey(), entry.getValue() == null ? null : value(entry.getValue(), type, true));
        }
        return Collections.unmodifiableMap(read);
    }
}
