package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.node.ReleasedData;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.rest.files.FileFormat;

/** Every build imports the exports of each released commit whole, through the HTTP API. */
class ReleasedExportsTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    @ParameterizedTest
    @MethodSource("io.quarkiverse.raftconfig.cluster.node.ReleasedData#clusters")
    void eachFormatIsImported(ReleasedData data) throws IOException {
        // given what was read from the cluster of a commit
        JsonNode then = data.json("state.json").get("state");
        boolean hasPlans = data == ReleasedData.LEVEL_5;

        for (String format : List.of("properties", "yaml", "json")) {
            // when its export is imported into an empty store
            Installation store = new Installation(1, Safeguard.DIRECT, NOW);
            store.json(store.leader(), new Exchange("POST", "import").header("If-Match", "*").query("secrets", "missing")
                    .query("unknown", "accept").query("format", format)
                    .body(FileFormat.of(format).type().toString(), then.at("/export/" + format).textValue()));

            // then that has the values, and the plans if the export has them
            Map<String, String> imported = store.get(store.leader().store().list("")).stream()
                    .collect(Collectors.toMap(Property::name, Property::value));
            assertThat(imported).as(format).isEqualTo(exportedValues(then, hasPlans));
            assertThat(store.get(store.leader().store().planned(""))).as(format)
                    .map(it -> String.join(" ", it.name(), it.kind().name(), it.at().toString(), it.value()))
                    .isEqualTo(hasPlans ? plans(then) : List.of());
        }
    }

    /** An export has no secrets. Without plans, it has the value that comes back in place of a temporary one. */
    private static Map<String, String> exportedValues(JsonNode then, boolean hasPlans) {
        Map<String, String> values = new TreeMap<>();
        for (JsonNode property : then.get("properties")) {
            JsonNode value = (property.has("planned") && !hasPlans ? property.get("planned") : property).get("value");
            if (!value.isNull()) {
                values.put(property.get("name").textValue(), value.textValue());
            }
        }
        return values;
    }

    private static List<String> plans(JsonNode then) {
        return then.get("plans").valueStream().map(it -> String.join(" ", it.get("name").asText(), it.get("kind").asText(),
                it.get("at").asText(), it.get("value").asText())).toList();
    }
}
