package io.quarkiverse.raftconfig.openfeature;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;

import io.quarkiverse.raftconfig.runtime.schema.InvalidValue;

/** Reads the JSON of flags. */
final class FlagJson {
    /** Of objects and arrays in one flag. Rules are read and evaluated by recursion. */
    static final int DEPTH_MAX = 32;
    private static final Pattern POSITION = Pattern.compile(" at line \\d+ column \\d+");

    private FlagJson() {
    }

    /** Reports duplicate keys. Gson keeps only the last one, which would drop a condition. */
    private static final class KeyCheckingReader extends JsonReader {
        private final Deque<Set<String>> keysOfOpenObjects = new ArrayDeque<>();
        private final Consumer<InvalidValue> mistakes;

        KeyCheckingReader(String text, Consumer<InvalidValue> mistakes) {
            super(new StringReader(text));
            this.mistakes = mistakes;
        }

        @Override
        public void beginObject() throws IOException {
            super.beginObject();
            keysOfOpenObjects.push(new HashSet<>());
        }

        @Override
        public String nextName() throws IOException {
            String key = super.nextName();
            if (!keysOfOpenObjects.element().add(key)) {
                mistakes.accept(FlagConverter.invalid("its JSON has a duplicate key" + position(toString())));
            }
            return key;
        }

        @Override
        public void endObject() throws IOException {
            super.endObject();
            keysOfOpenObjects.pop();
        }
    }

    /**
     * @param mistakes see {@link FlagConverter#read}
     * @throws InvalidValue if {@code text} is not strict JSON, or is too deep
     */
    static JsonElement read(String text, Consumer<InvalidValue> mistakes) {
        JsonReader reader = new KeyCheckingReader(text, mistakes);
        reader.setStrictness(Strictness.STRICT);
        reader.setNestingLimit(DEPTH_MAX);
        try {
            JsonElement json = JsonParser.parseReader(reader);
            // This throws if more text follows.
            var _ = reader.peek();
            return json;
        } catch (JsonParseException | IOException e) {
            String message = String.valueOf(e.getMessage());
            throw FlagConverter.invalid(message.contains("Nesting limit")
                    ? "it has more than " + DEPTH_MAX + " levels of objects and arrays"
                    : "its JSON is malformed" + position(message));
        }
    }

    /** Only the line and column: the rest of a message of Gson quotes the text. */
    private static String position(String message) {
        Matcher position = POSITION.matcher(message);
        return position.find() ? position.group() : "";
    }

    /** A map, list, string or boolean; for a number, the first of Integer, Long and Double that can hold it as written. */
    static @Nullable Object plain(@Nullable JsonElement json) {
        return switch (json) {
            case JsonObject object -> {
                Map<String, @Nullable Object> members = new HashMap<>();
                object.asMap().forEach((name, member) -> members.put(name, plain(member)));
                yield members;
            }
            case JsonArray array -> array.asList().stream().map(FlagJson::plain).toList();
            case JsonPrimitive value -> value.isNumber() ? number(value.getAsString())
                    : value.isString() ? value.getAsString() : value.getAsBoolean();
            case null, default -> null;
        };
    }

    private static Number number(String text) {
        try {
            long whole = Long.parseLong(text);
            if (whole == (int) whole) {
                return (int) whole;
            }
            return whole;
        } catch (NumberFormatException e) {
            return Double.valueOf(text);
        }
    }
}
