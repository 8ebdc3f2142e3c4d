package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;

/**
 * An immutable JSON value. A missing field reads as empty, and unknown fields are kept. It does not use an
 * {@code ObjectMapper}, whose classes would take longer to load than a command takes to run.
 */
public final class Json {
    /** A missing field, or {@code null}. */
    public static final Json MISSING = new Json(null);
    public static final Json EMPTY = new Json(Map.of());
    /** The methods of this class are recursive. The deepest JSON of a store is a flag, with about 50 levels. */
    private static final int DEPTH_MAX = 128;
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build()).build();

    private final @Nullable Object value;

    private Json(@Nullable Object value) {
        this.value = value;
    }

    static Json parse(byte[] bytes) throws IOException {
        try (JsonParser parser = FACTORY.createParser(bytes)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new JsonParseException(parser, "not a JSON object");
            }
            return new Json(read(parser));
        } catch (StreamConstraintsException | NumberFormatException e) {
            throw new IOException("the JSON has more than " + DEPTH_MAX + " levels, or a name or value that is too large", e);
        }
    }

    /** For text with tokens, which the message of a parser would quote. */
    static Json parseOrMissing(byte[] bytes) {
        try {
            return parse(bytes);
        } catch (IOException e) {
            return MISSING;
        }
    }

    private static @Nullable Object read(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = parser.currentName();
                parser.nextToken();
                fields.put(name, read(parser));
            }
            return fields;
        } else if (token == JsonToken.START_ARRAY) {
            List<@Nullable Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(read(parser));
            }
            return elements;
        } else if (token.isNumeric()) {
            return new BigDecimal(parser.getText());
        } else if (token.isBoolean()) {
            return parser.getBooleanValue();
        }
        return token == JsonToken.VALUE_NULL ? null : parser.getText();
    }

    /**
     * This object with a new or replaced field.
     *
     * @param content a string, number, boolean, {@code Json}, or a list of these
     */
    public Json with(String field, @Nullable Object content) {
        Map<Object, @Nullable Object> fields = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> present) {
            fields.putAll(present);
        }
        fields.put(field, unwrapped(content));
        return new Json(fields);
    }

    private static @Nullable Object unwrapped(@Nullable Object content) {
        if (content instanceof List<?> list) {
            return list.stream().map(Json::unwrapped).toList();
        }
        return content instanceof Json json ? json.value : content;
    }

    /** This object with only some of its fields. */
    public Json only(Predicate<String> isKept) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fieldNames().stream().filter(isKept).forEach(name -> fields.put(name, at(name).value));
        return new Json(fields);
    }

    /** This value with other texts in the fields of these names, at any depth. That includes the texts in their lists. */
    public Json replacing(Set<String> fields, UnaryOperator<String> replacement) {
        return new Json(replaced(value, false, fields, replacement));
    }

    private static @Nullable Object replaced(@Nullable Object content, boolean isChosen, Set<String> fields,
            UnaryOperator<String> replacement) {
        if (content instanceof Map<?, ?> members) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
            members.forEach((name, member) -> copy.put(name,
                    replaced(member, fields.contains(name.toString()), fields, replacement)));
            return copy;
        } else if (content instanceof List<?> elements) {
            return elements.stream().map(it -> replaced(it, isChosen, fields, replacement)).toList();
        }
        return isChosen && content instanceof String text ? replacement.apply(text) : content;
    }

    public boolean isMissing() {
        return value == null;
    }

    public Json at(String field) {
        return value instanceof Map<?, ?> fields ? new Json(fields.get(field)) : MISSING;
    }

    /** False for a field that is {@code null}. */
    public boolean has(String field) {
        return !at(field).isMissing();
    }

    public boolean isTrue(String field) {
        return text(field).equals("true");
    }

    /** A whole number; {@code otherwise} if the field is missing or has something else. */
    public long number(String field, long otherwise) {
        return text(field).matches("\\d{1,18}") ? Long.parseLong(text(field)) : otherwise;
    }

    public String text() {
        return value == null ? "" : value.toString();
    }

    public String text(String field) {
        return at(field).text();
    }

    public List<Json> list(String field) {
        return at(field).value instanceof List<?> elements ? elements.stream().map(Json::new).toList() : List.of();
    }

    public List<String> texts(String field) {
        return list(field).stream().map(Json::text).toList();
    }

    public List<String> fieldNames() {
        return value instanceof Map<?, ?> fields ? fields.keySet().stream().map(String::valueOf).toList() : List.of();
    }

    /** In one line. */
    @Override
    public String toString() {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            write(value, out);
        } catch (IOException e) {
            throw new UncheckedIOException("writing JSON to memory", e);
        }
        return text.toString();
    }

    private static void write(@Nullable Object content, JsonGenerator out) throws IOException {
        if (content instanceof Map<?, ?> fields) {
            out.writeStartObject();
            for (Map.Entry<?, ?> field : fields.entrySet()) {
                out.writeFieldName(field.getKey().toString());
                write(field.getValue(), out);
            }
            out.writeEndObject();
        } else if (content instanceof List<?> elements) {
            out.writeStartArray();
            for (Object element : elements) {
                write(element, out);
            }
            out.writeEndArray();
        } else {
            // Without a codec, this writes strings, numbers, booleans and null.
            out.writeObject(content);
        }
    }
}
