package io.quarkiverse.raftconfig.rest.properties;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;

/**
 * Conditions, the changes to make if they all hold, and those to make otherwise:
 *
 * <pre>
 * {"compare": [{"name": "a", "value" | "revision" | "version" | "absent": ...}, ...],
 *  "success": [{"name": "a", "value": "1"}, {"name": "b", "value": null}, ...],
 *  "failure": [...], "comment": "why"}
 * </pre>
 */
record TransactionBody(List<Compare> compare, List<Change> success, List<Change> failure, @Nullable String comment) {

    /** Of the body. */
    static final int FIELDS = 4;
    /** A compare or a change is an element with two fields. */
    static final int ENTRIES_OF_OPERATION = 3;

    /** @param stored returns the stored form of a name in the body, as {@link ApiCall#stored(String, String)} does */
    static TransactionBody of(ObjectNode body, BinaryOperator<String> stored, RequestChecks checks) {
        List<Compare> compare = new ArrayList<>();
        List<Change> success = new ArrayList<>();
        List<Change> failure = new ArrayList<>();
        checks.knownFields(body, "", WriteRequests.Transaction.class);
        each(body, "compare", stored, checks, (field, name, element) -> addCompare(compare, field, name, element, checks));
        each(body, "success", stored, checks, (field, name, element) -> addChange(success, field, name, element, checks));
        each(body, "failure", stored, checks, (field, name, element) -> addChange(failure, field, name, element, checks));
        if (success.isEmpty() && failure.isEmpty() && compare.isEmpty()) {
            checks.addViolation("success", "must have a change");
        }
        namesOnce("success", success, checks);
        namesOnce("failure", failure, checks);
        return new TransactionBody(compare, success, failure, checks.comment(body));
    }

    /** Whether a condition is about this property, which shows that the client knows its state. */
    boolean compares(String name) {
        return compare.stream().anyMatch(it -> it.name().equals(name) && !(it.expectation() instanceof Expectation.None));
    }

    private interface ElementReader {
        /** @param name as it is stored */
        void read(String field, String name, JsonNode element);
    }

    private static void each(ObjectNode body, String name, BinaryOperator<String> stored, RequestChecks checks,
            ElementReader reader) {
        JsonNode list = body.path(name);
        if (!list.isArray() && !list.isMissingNode()) {
            checks.addViolation(name, "must be a list");
            return;
        }
        for (int i = 0; i < list.size(); i++) {
            String field = name + "[" + i + "]";
            JsonNode one = list.path(i);
            if (one.path("name").isTextual()) {
                String property = stored.apply(field + ".name", one.path("name").textValue());
                checks.name(field + ".name", property);
                reader.read(field, property, one);
            } else {
                checks.addViolation(field, "must be an object with a name");
            }
        }
    }

    private static void addCompare(List<Compare> compares, String field, String name, JsonNode compare, RequestChecks checks) {
        Expectation expectation = compare.size() == 2 ? expectation(compare) : null;
        if (expectation == null) {
            checks.addViolation(field, "must have a name, and one of: value (a string), revision or version (1 or more), "
                    + "absent (true or false)");
        } else {
            compares.add(new Compare(name, expectation));
        }
    }

    private static @Nullable Expectation expectation(JsonNode compare) {
        if (compare.path("value").isTextual()) {
            return Expectation.value(compare.path("value").textValue());
        } else if (compare.path("absent").isBoolean()) {
            return compare.path("absent").booleanValue() ? Expectation.absent() : Expectation.present();
        } else if (Json.isNumber(compare.path("revision"), 1)) {
            return Expectation.revision(compare.path("revision").longValue());
        }
        return Json.isNumber(compare.path("version"), 1) ? Expectation.version(compare.path("version").longValue()) : null;
    }

    private static void addChange(List<Change> changes, String field, String name, JsonNode change, RequestChecks checks) {
        JsonNode value = change.get("value");
        if (change.size() != 2 || value == null || !(value.isTextual() || value.isNull())) {
            checks.addViolation(field, "must have a name, and a value: a string, or null to remove the property");
        } else {
            changes.add(new Change(name, value.textValue(), Expectation.none()));
        }
    }

    private static void namesOnce(String field, List<Change> changes, RequestChecks checks) {
        Set<String> names = new HashSet<>();
        for (Change change : changes) {
            if (!names.add(change.name())) {
                checks.addViolation(field, "must not change " + RequestChecks.printable(change.name()) + " twice");
            }
        }
    }
}
