package io.quarkiverse.raftconfig.rest.properties;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Expectation;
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
        checks.knownFields(body, "", "comment", "compare", "failure", "success");
        each(body, "compare", stored, checks, (field, element) -> addCompare(compare, field, element, checks));
        each(body, "success", stored, checks, (field, element) -> addChange(success, field, element, checks));
        each(body, "failure", stored, checks, (field, element) -> addChange(failure, field, element, checks));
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

    private static void each(ObjectNode body, String name, BinaryOperator<String> stored, RequestChecks checks,
            BiConsumer<String, JsonNode> element) {
        JsonNode list = body.path(name);
        if (!list.isArray() && !list.isMissingNode()) {
            checks.addViolation(name, "must be a list");
            return;
        }
        for (int i = 0; i < list.size(); i++) {
            String field = name + "[" + i + "]";
            JsonNode one = list.path(i);
            if (one instanceof ObjectNode object && one.path("name").isTextual()) {
                object.put("name", stored.apply(field + ".name", one.path("name").textValue()));
                checks.name(field + ".name", one.path("name").textValue());
                element.accept(field, one);
            } else {
                checks.addViolation(field, "must be an object with a name");
            }
        }
    }

    private static void addCompare(List<Compare> compares, String field, JsonNode compare, RequestChecks checks) {
        Expectation expectation = compare.size() == 2 ? expectation(compare) : null;
        if (expectation == null) {
            checks.addViolation(field, "must have a name, and one of: value (a string), revision or version (1 or more), "
                    + "absent (true or false)");
        } else {
            compares.add(new Compare(compare.path("name").textValue(), expectation));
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

    private static void addChange(List<Change> changes, String field, JsonNode change, RequestChecks checks) {
        JsonNode value = change.get("value");
        if (change.size() != 2 || value == null || !(value.isTextual() || value.isNull())) {
            checks.addViolation(field, "must have a name, and a value: a string, or null to remove the property");
        } else {
            changes.add(new Change(change.path("name").textValue(), value.textValue(), Expectation.none()));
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
