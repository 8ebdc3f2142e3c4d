package io.quarkiverse.raftconfig.rest.openapi;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.json.Named;

/**
 * Compares the fields of records with those of schemas, at any depth. Several records may share a schema, and several schemas a
 * record.
 */
final class DocumentedRecords {
    private final JsonNode document;
    private final Set<String> differences = new TreeSet<>();
    private final Set<String> compared = new HashSet<>();
    /** By the place of a field in the document, whether a record has it. */
    private final Map<String, Boolean> documented = new TreeMap<>();

    DocumentedRecords(JsonNode document) {
        this.document = document;
    }

    /** @param schemas JSON pointers, or names of components without their common prefix, separated by spaces */
    void compare(String schemas, Class<?>... records) {
        compare(Stream.of(schemas.split(" ")).map(it -> it.startsWith("/") ? it : "/components/schemas/RaftConfig" + it)
                .toList(),
                List.of(records), Set.of());
    }

    private void compare(List<String> schemas, List<Class<?>> records, Set<Class<?>> enclosing) {
        Map<String, List<String>> places = new TreeMap<>();
        schemas.forEach(it -> addPlaces(it, places));
        places.values().forEach(all -> all.forEach(it -> documented.putIfAbsent(it, false)));
        for (Class<?> record : records) {
            Set<Class<?>> path = new HashSet<>(enclosing);
            if (path.add(record)) {
                compare(record, places, path);
            }
        }
    }

    private void compare(Class<?> record, Map<String, List<String>> places, Set<Class<?>> path) {
        compared.add(record.getName());
        for (RecordComponent component : record.getRecordComponents()) {
            List<Class<?>> parts = recordsIn(component.getGenericType());
            Named named = component.getAnnotation(Named.class);
            List<String> found = places.get(named == null ? component.getName() : named.value());
            if (component.isAnnotationPresent(Inline.class)) {
                parts.forEach(it -> compare(it, places, path));
            } else if (found == null) {
                differences.add("not documented: " + record.getSimpleName() + "." + component.getName());
            } else {
                found.forEach(it -> documented.put(it, true));
                if (!parts.isEmpty() && !path.containsAll(parts)) {
                    compare(found, parts, path);
                }
            }
        }
    }

    private static List<Class<?>> recordsIn(Type type) {
        return switch (type) {
            case ParameterizedType generic -> recordsIn(generic.getActualTypeArguments()[0]);
            case Class<?> plain when plain.isSealed() -> List.of(plain.getPermittedSubclasses());
            case Class<?> plain when plain.isRecord() -> List.of(plain);
            default -> List.of();
        };
    }

    /** Adds, by name, the places of the fields that the schema at {@code pointer} has, or that its elements have. */
    private void addPlaces(String pointer, Map<String, List<String>> places) {
        JsonNode schema = document.at(pointer);
        if (schema.isMissingNode()) {
            differences.add("no such schema: " + pointer);
        }
        schema.path("properties").fieldNames()
                .forEachRemaining(
                        name -> places.computeIfAbsent(name, _ -> new ArrayList<>()).add(pointer + "/properties/" + name));
        if (schema.has("$ref")) {
            addPlaces(schema.get("$ref").asText().substring(1), places);
        }
        if (schema.has("items")) {
            addPlaces(pointer + "/items", places);
        }
        for (String alternatives : List.of("allOf", "anyOf", "oneOf")) {
            IntStream.range(0, schema.path(alternatives).size())
                    .forEach(i -> addPlaces(pointer + "/" + alternatives + "/" + i, places));
        }
    }

    /** What only one side has, of all that was compared. */
    Set<String> differences() {
        Set<String> all = new TreeSet<>(differences);
        documented.forEach((place, isInRecord) -> {
            if (!isInRecord) {
                all.add("in no record: " + place.replace("/components/schemas/RaftConfig", "").replace("/properties/", "."));
            }
        });
        return all;
    }

    boolean hasCompared(String className) {
        return compared.contains(className);
    }

    /** The components with fields that no record was compared with. */
    List<String> otherSchemas() {
        return document.at("/components/schemas").properties().stream().filter(it -> it.getValue().has("properties"))
                .map(Map.Entry::getKey)
                .filter(name -> documented.keySet().stream()
                        .noneMatch(it -> it.startsWith("/components/schemas/" + name + "/")))
                .toList();
    }
}
