package io.quarkiverse.raftconfig.rest.http;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.json.JsonRecords;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/**
 * Reads and writes JSON. It does not use the application's mapper, whose settings could change this API, or another one: the
 * classes of a mapper would take half of the time of the first request.
 */
public final class Json {
    private static final int DEPTH_MAX = 1_000;
    /** Jackson remembers the names of fields from one request to the next, so it must not get long ones. */
    private static final int NAME_LENGTH_MAX = 1_000;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).maxNameLength(NAME_LENGTH_MAX).build())
            .build();
    private static final long NUMBER_MAX = 999_999_999_999_999_999L;

    private Json() {
    }

    /** For the formats of others. The API itself has records. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Whether this is a whole number of at least {@code min}, with at most 18 digits. */
    public static boolean isNumber(JsonNode node, long min) {
        return node.isIntegralNumber() && node.canConvertToLong() && node.longValue() >= min && node.longValue() <= NUMBER_MAX;
    }

    public static byte[] bytes(Record view) {
        return written(out -> JsonRecords.write(view, out));
    }

    public static byte[] bytes(JsonNode node) {
        return written(out -> write(node, out));
    }

    private interface ToGenerator {
        void write(JsonGenerator out) throws IOException;
    }

    private static byte[] written(ToGenerator writing) {
        // It grows without copies, unlike a ByteArrayOutputStream.
        ByteArrayBuilder bytes = new ByteArrayBuilder();
        try (JsonGenerator out = FACTORY.createGenerator(bytes)) {
            writing.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException("writing JSON to memory", e);
        }
        return bytes.toByteArray();
    }

    /** For JSON that a node has written, or checked. */
    public static <T extends Record> T read(byte[] bytes, Class<T> type) {
        try (JsonParser parser = FACTORY.createParser(bytes)) {
            return JsonRecords.read(readObject(parser, it -> Objects.requireNonNull(JsonRecords.parse(it))), type);
        } catch (IOException e) {
            throw new UncheckedIOException("reading JSON from memory", e);
        }
    }

    private static void write(JsonNode node, JsonGenerator out) throws IOException {
        if (node instanceof ObjectNode object) {
            out.writeStartObject();
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                out.writeFieldName(field.getKey());
                write(field.getValue(), out);
            }
            out.writeEndObject();
        } else if (node instanceof ArrayNode array) {
            out.writeStartArray();
            for (JsonNode element : array) {
                write(element, out);
            }
            out.writeEndArray();
        } else if (node.isTextual()) {
            out.writeString(node.textValue());
        } else if (node.isBoolean()) {
            out.writeBoolean(node.booleanValue());
        } else if (node.isIntegralNumber()) {
            out.writeNumber(node.longValue());
        } else if (node.isNumber()) {
            out.writeNumber(node.doubleValue());
        } else {
            out.writeNull();
        }
    }

    /** Reads JSON token by token. */
    @FunctionalInterface
    public interface FromParser<T> {
        T read(JsonParser parser) throws IOException;
    }

    /** For JSON that a node has written. */
    public static ObjectNode readObject(byte[] bytes) {
        return readObject(bytes, Integer.MAX_VALUE, IllegalStateException::new);
    }

    /**
     * @param entriesMax the most fields and elements, on all levels together
     * @param tooMany thrown as soon as there is one more
     * @throws Problem if this is not one JSON object. It has the position but no text, which could be a secret
     */
    public static ObjectNode readObject(byte[] bytes, int entriesMax, Supplier<RuntimeException> tooMany) {
        try (JsonParser parser = FACTORY.createParser(bytes)) {
            return readObject(parser, new Tree(entriesMax, tooMany)::object);
        } catch (CharConversionException e) {
            throw Problem.invalid("body", "is not valid text in UTF-8, UTF-16 or UTF-32");
        } catch (IOException e) {
            throw new UncheckedIOException("reading JSON from memory", e);
        }
    }

    /** As the other method. {@code reading} reads from the beginning of the object to its end. */
    public static <T> T readObject(String text, FromParser<T> reading) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            return readObject(parser, reading);
        } catch (IOException e) {
            throw new UncheckedIOException("reading JSON from memory", e);
        }
    }

    private static <T> T readObject(JsonParser parser, FromParser<T> reading) throws IOException {
        try {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw Problem.invalid("body", "must be a JSON object");
            }
            T read = reading.read(parser);
            if (parser.nextToken() != null) {
                throw invalidJson(parser.currentTokenLocation());
            }
            return read;
        } catch (StreamConstraintsException e) {
            throw Problem.invalid("body", ReasonCode.FILE_SYNTAX.of("has a name or a number that is too long, or more than "
                    + DEPTH_MAX + " levels: see line " + parser.currentLocation().getLineNr())
                    .with("line", parser.currentLocation().getLineNr()));
        } catch (JsonProcessingException e) {
            throw invalidJson(e.getLocation());
        }
    }

    /** Builds the tree of one object. The parser limits its depth. */
    private static final class Tree {
        private final Supplier<RuntimeException> tooMany;
        private int entriesLeft;

        Tree(int entriesMax, Supplier<RuntimeException> tooMany) {
            this.entriesLeft = entriesMax;
            this.tooMany = tooMany;
        }

        ObjectNode object(JsonParser parser) throws IOException {
            ObjectNode object = Json.object();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = parser.currentName();
                parser.nextToken();
                object.set(name, node(parser));
            }
            return object;
        }

        private JsonNode node(JsonParser parser) throws IOException {
            if (entriesLeft-- == 0) {
                throw tooMany.get();
            }
            JsonNodeFactory nodes = JsonNodeFactory.instance;
            return switch (parser.currentToken()) {
                case START_OBJECT -> object(parser);
                case START_ARRAY -> {
                    ArrayNode array = nodes.arrayNode();
                    while (parser.nextToken() != JsonToken.END_ARRAY) {
                        array.add(node(parser));
                    }
                    yield array;
                }
                case VALUE_STRING -> nodes.textNode(parser.getText());
                case VALUE_TRUE, VALUE_FALSE -> nodes.booleanNode(parser.getBooleanValue());
                case VALUE_NUMBER_INT -> nodes.numberNode(parser.getBigIntegerValue());
                case VALUE_NUMBER_FLOAT -> nodes.numberNode(parser.getDoubleValue());
                default -> nodes.nullNode();
            };
        }
    }

    private static Problem invalidJson(@Nullable JsonLocation where) {
        return Problem.invalid("body", ReasonCode.FILE_SYNTAX.of("is not valid JSON, or has a name twice: see "
                + (where == null ? "its end" : "line " + where.getLineNr() + ", column " + where.getColumnNr()))
                .with("line", where == null ? null : where.getLineNr()));
    }
}
