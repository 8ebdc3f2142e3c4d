package io.quarkiverse.raftconfig.client.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;

class ReferenceTest {
    private static final int COLUMN = 3;

    @Test
    void theReferenceListsEachDefault() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../../docs/reference/configuration.md"));

        new ClientDefaults().getProperties().forEach((name, value) -> assertThat(rows).as(name)
                .anyMatch(row -> row.startsWith("| ") && row.contains("`" + name + "`")
                        && row.split("\\|", -1)[COLUMN].contains("`" + value + "`")));
    }
}
