package io.quarkiverse.raftconfig.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** The native command and native services read and write the records by reflection. Both take this list from the jar. */
class NativeImageTest {
    private static final Path CLASSES = Path.of("target/classes");
    private static final Path LIST = Path.of("src/main/resources/META-INF/native-image/io.quarkiverse.raftconfig",
            "quarkus-raft-config-api/reflect-config.json");

    @Test
    void listsAllRecords() throws IOException {
        String expected;
        try (Stream<Path> files = Files.walk(CLASSES)) {
            expected = files.map(it -> CLASSES.relativize(it).toString()).filter(it -> it.endsWith(".class"))
                    .map(it -> it.replaceFirst("\\.class$", "").replaceAll("[/\\\\]", ".")).filter(NativeImageTest::isJson)
                    .sorted()
                    .map(it -> "  {\"name\": \"" + it + "\", \"allRecordComponents\": true, \"allPublicConstructors\": true, "
                            + "\"allDeclaredMethods\": true}")
                    .collect(Collectors.joining(",\n", "[\n", "\n]\n"));
        }
        if ("write".equals(System.getProperty("raft.reflection"))) {
            Files.writeString(LIST, expected);
        }

        assertThat(LIST).as("update it with -Draft.reflection=write").hasContent(expected);
    }

    private static boolean isJson(String name) {
        try {
            return Class.forName(name).isRecord() && !name.contains(".json.") && !name.equals(HttpProxy.class.getName());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
