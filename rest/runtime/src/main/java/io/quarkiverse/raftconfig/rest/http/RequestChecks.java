package io.quarkiverse.raftconfig.rest.http;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.api.json.JsonRecords;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** Validates the parts of one request, and collects the violations so that the client gets them together. */
public final class RequestChecks {
    private static final int VIOLATIONS_MAX = 20;
    /** More than is shown of a text, even if it has several tokens. */
    private static final int SEARCHED_LENGTH_MAX = 1_000;
    private static final Pattern TOKEN = Pattern.compile("(raftapp_|raftfollow_)[\\w-]+");
    private static final Pattern REVISION = Pattern.compile("[0-9]{1,18}");

    private final List<CodedViolation> violations = new ArrayList<>();

    /** Checks a parameter, a header or a field, and returns it; null if missing. */
    public @Nullable String matching(Pattern form, String field, @Nullable String value, String expected) {
        if (value != null && !form.matcher(value).matches()) {
            addViolation(field, expected);
        }
        return value;
    }

    public String limited(String field, String text, int lengthMax) {
        if (text.length() > lengthMax) {
            addViolation(field, "must have at most " + lengthMax + " characters");
        }
        return text;
    }

    /**
     * Checks the length of a name, and returns the name. The time and the memory for the parts of a name grow with the square
     * of its length, so this can't wait for other violations.
     *
     * @throws Problem if it is too long
     */
    public String shortName(String field, String name) {
        if (name.length() > PropertyName.BYTES_MAX) {
            addViolation(field, ReasonCode.NAME_TOO_LONG.of(PropertyName.BYTES_MAX));
            throwIfInvalid();
        }
        return name;
    }

    /** As {@link #shortName}, for the parameter or field {@code prefix}. */
    public String prefix(String prefix) {
        if (limited("prefix", prefix, PropertyName.BYTES_MAX).length() > PropertyName.BYTES_MAX) {
            throwIfInvalid();
        }
        return prefix;
    }

    /** The field {@code comment} of a body; null if it is missing or null. */
    public @Nullable String comment(ObjectNode body) {
        return comment(text(body.get("comment"), "comment"));
    }

    public @Nullable String comment(@Nullable String comment) {
        return comment == null ? null : limited("comment", comment, WriteOptions.COMMENT_LENGTH_MAX);
    }

    /** A parameter or header with a revision; null if missing or invalid. */
    public @Nullable Long revision(String field, @Nullable String value) {
        if (value == null || REVISION.matcher(value).matches()) {
            return value == null ? null : Long.valueOf(value);
        }
        addViolation(field, "must be a revision");
        return null;
    }

    /**
     * A time such as {@code 2026-12-27T01:00:00+01:00}; null if it has another form. {@code others} says what else the field
     * may have. In a URL, a plus sign means a space unless it is encoded.
     */
    public @Nullable Instant time(String field, String text, String others) {
        try {
            return OffsetDateTime.parse(text.replace(' ', '+')).toInstant();
        } catch (DateTimeException e) {
            addViolation(field, "must be a time such as 2026-12-27T00:00:00Z" + others);
            return null;
        }
    }

    /** Checks and returns the id of a node; empty if missing. */
    public String nodeId(String field, @Nullable String id) {
        if (id == null || !NodeId.isValid(id)) {
            addViolation(field, "must be a node id: 1 to 63 characters of [A-Za-z0-9._-] that start with a letter or a digit");
        }
        return id == null ? "" : id;
    }

    public void application(String name) {
        if (!TokenScope.isPossibleApplication(name)) {
            addViolation("application", "must have " + PropertyName.APPLICATION_FORM + ", and not be prod, dev or test");
        }
    }

    public void name(String field, String name) {
        CodedReason problem = PropertyName.problem(name);
        if (problem != null) {
            addViolation(field, problem);
        }
    }

    /** Rejects the fields that {@code type} lacks, and returns the others. The caller checks their types. */
    public <T extends Record> T read(ObjectNode body, Class<T> type) {
        knownFields(body, "", type);
        return Json.read(Json.bytes(body), type);
    }

    /**
     * Rejects the fields that {@code type} lacks. The {@code path} of the object in the body ends with a dot; it is empty for
     * the body.
     */
    public void knownFields(ObjectNode object, String path, Class<? extends Record> type) {
        knownFields(object, path, JsonRecords.fieldNames(type));
    }

    public void noFields(ObjectNode body) {
        knownFields(body, "", List.of());
    }

    private void knownFields(ObjectNode object, String path, List<String> names) {
        object.fieldNames().forEachRemaining(name -> {
            if (!names.contains(name)) {
                addViolation(path + printable(name), "is unknown; expected "
                        + (names.isEmpty() ? "{}" : String.join(", ", names)));
            }
        });
    }

    /** The text of an optional field; null if it is missing or null. */
    public @Nullable String text(@Nullable JsonNode value, String field) {
        if (value == null || value.isNull()) {
            return null;
        } else if (!value.isTextual()) {
            addViolation(field, "must be a string, in quotes");
        }
        return value.asText();
    }

    /** As the other method, for input of the wrong form. */
    public void addViolation(String field, String message) {
        addViolation(field, ReasonCode.INVALID_INPUT.of(message));
    }

    /** @throws Problem when the maximum number of violations is reached */
    public void addViolation(String field, CodedReason reason) {
        violations.add(reason.at(field));
        if (violations.size() >= VIOLATIONS_MAX) {
            throwIfInvalid();
        }
    }

    /** @throws Problem if there are violations */
    public void throwIfInvalid() {
        if (!violations.isEmpty()) {
            throw Problem.invalid(violations);
        }
    }

    /** Text from the client in a form for responses and logs: shortened, and without control characters and tokens. */
    public static String printable(@Nullable String text) {
        return text == null ? ""
                : PropertyName.printable(
                        TOKEN.matcher(text.substring(0, Math.min(text.length(), SEARCHED_LENGTH_MAX))).replaceAll("$1..."));
    }
}
