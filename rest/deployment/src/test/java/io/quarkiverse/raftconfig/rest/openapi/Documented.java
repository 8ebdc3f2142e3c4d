package io.quarkiverse.raftconfig.rest.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Compares responses with an OpenAPI document: whether it lists the status, and whether the body has all required fields and
 * no undocumented ones.
 */
final class Documented {
    private final JsonNode document;

    Documented(JsonNode document) {
        this.document = document;
    }

    /** @param mediaType without parameters */
    void assertKnows(String path, String verb, int status, String mediaType, JsonNode body) {
        String at = verb + " " + path + " " + status;
        JsonNode response = resolve(document.path("paths").path(path).path(verb).path("responses")
                .path(String.valueOf(status)));
        assertThat(response.isObject()).as(at + " is documented").isTrue();
        JsonNode schema = response.path("content").path(mediaType).path("schema");
        assertThat(schema.isObject()).as(at + " is documented as " + mediaType).isTrue();
        assertThat(wrong(body, schema, "")).as(at + " " + body).isEmpty();
    }

    private List<String> wrong(JsonNode value, JsonNode reference, String at) {
        JsonNode schema = resolve(reference);
        List<String> wrong = new ArrayList<>();
        if (schema.has("anyOf")) {
            Optional<List<String>> least = stream(schema.get("anyOf")).map(it -> wrong(value, it, at))
                    .min((a, b) -> a.size() - b.size());
            return least.orElseThrow();
        }
        if (schema.has("type") && !hasType(value, schema.get("type"))) {
            wrong.add(at + " is " + value.getNodeType());
        }
        if (schema.has("enum") && stream(schema.get("enum")).noneMatch(value::equals)) {
            wrong.add(at + " is " + value);
        }
        if (value.isObject() && schema.has("properties")) {
            JsonNode known = schema.get("properties");
            for (Map.Entry<String, JsonNode> member : value.properties()) {
                if (known.has(member.getKey())) {
                    wrong.addAll(wrong(member.getValue(), known.get(member.getKey()), at + "/" + member.getKey()));
                } else {
                    wrong.add(at + "/" + member.getKey() + " is not documented");
                }
            }
            stream(schema.path("required")).map(JsonNode::textValue).filter(it -> !value.has(it))
                    .forEach(it -> wrong.add(at + "/" + it + " is missing"));
        }
        if (value.isArray()) {
            value.forEach(it -> wrong.addAll(wrong(it, schema.path("items"), at + "[]")));
        }
        return wrong;
    }

    private JsonNode resolve(JsonNode reference) {
        return reference.has("$ref") ? document.at(reference.get("$ref").textValue().substring(1)) : reference;
    }

    private static boolean hasType(JsonNode value, JsonNode type) {
        return type.isArray() ? stream(type).anyMatch(it -> hasType(value, it)) : switch (type.textValue()) {
            case "object" -> value.isObject();
            case "array" -> value.isArray();
            case "string" -> value.isTextual();
            case "integer" -> value.isIntegralNumber();
            case "boolean" -> value.isBoolean();
            case "null" -> value.isNull();
            default -> throw new IllegalArgumentException("unexpected type: " + type);
        };
    }

    private static Stream<JsonNode> stream(JsonNode list) {
        List<JsonNode> elements = new ArrayList<>();
        list.forEach(elements::add);
        return elements.stream();
    }
}
