package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.runtime.RaftConfigSourceFactory;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.SchemaTextFormat;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;

/** A start does not wait for the correction of a stored text if the application gets a valid value in its place. */
class CorrectionWaitTest {
    @TempDir
    Path directory;

    @Test
    void aFileOfTheEnvironmentOverridesTheStoredValue() throws Exception {
        // given a file that SmallRye Config loads with a factory
        var file = new PropertiesConfigSource(Map.of("greeting", "7"), "site.properties", 300);
        SmallRyeConfigBuilder builder = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(Map.of("quarkus.config.locations", "site.properties"), "env", 300))
                .withSources((ConfigSourceFactory) _ -> List.of(file));

        // when the store has no number, then the start has that of the file
        assertThat(numberAtStart("many", builder)).isEqualTo(7);
    }

    private int numberAtStart(String stored, SmallRyeConfigBuilder builder) throws Exception {
        try (LocalNodes nodes = new LocalNodes(directory)) {
            nodes.found();
            nodes.write("a", stored);
            nodes.stop("c");
            nodes.startInProduction("c", Map.of("startup.mode", "caught-up", "startup.timeout", "1h"));

            StartSequence start = new StartSequence(nodes.node("c"));
            RaftConfigSourceFactory factory = new RaftConfigSourceFactory(builder.addDefaultInterceptors());
            builder.withSources((ConfigSourceFactory) context -> factory.sourcesOf(start, schemaWithNumber(), context));
            return assertTimeoutPreemptively(Duration.ofMinutes(1), () -> builder.build().getValue("greeting", Integer.class));
        }
    }

    private static Schema schemaWithNumber() {
        var number = new PropertyDeclaration("greeting", ValueType.of(Integer.class), false, false, "Shop", "greeting", false,
                null, List.of());
        String text = SchemaTextFormat.write(List.of(), List.of(number));
        return Schema.of(new ClassLoader() {
            @Override
            public InputStream getResourceAsStream(String name) {
                return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
            }
        });
    }
}
