package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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

import io.quarkiverse.raftconfig.api.json.JsonRecords;

/**
 * An immutable JSON value, with all its fields. A response of a store is read {@link #as} its record, and is kept in this form
 * only for {@code --json}. Lookups by name are for other JSON, such as that of an identity provider. A missing field reads as
 * empty.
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

    Json(@Nullable Object value) {
        this.value = value;
    }

    /** {@link #MISSING} if it has a text of more than 20 million characters, which no response of a store has. */
    public static Json of(Record record) {
        return parseOrMissing(new Json(record).toString().getBytes(StandardCharsets.UTF_8));
    }

    /** All its fields are empty if this is {@link #MISSING}. */
    public <T extends Record> T as(Class<T> type) {
        return JsonRecords.read(value, type);
    }

    @Nullable
    Object tree() {
        return value;
    }

    static Json parse(byte[] bytes) throws IOException {
        try (JsonParser parser = FACTORY.createParser(bytes)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new JsonParseException(parser, "not a JSON object");
            }
            return new Json(JsonRecords.parse(parser));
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

    /** This object with the fields of {@code part}. */
    public Json withAll(Record part) {
        Json fields = of(part);
        Json result = this;
        for (String name : fields.fieldNames()) {
            result = result.with(name, fields.at(name));
        }
        return result;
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
        return switch (content) {
            case Map<?, ?> members -> {
                Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
                members.forEach((name, member) -> copy.put(name,
                        replaced(member, fields.contains(name.toString()), fields, replacement)));
                yield copy;
            }
            case List<?> elements -> elements.stream().map(it -> replaced(it, isChosen, fields, replacement)).toList();
            case String text when isChosen -> replacement.apply(text);
            case null, default -> content;
        };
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
            JsonRecords.write(value, out);
        } catch (IOException e) {
            throw new UncheckedIOException("writing JSON to memory", e);
        }
        return text.toString();
    }
}
