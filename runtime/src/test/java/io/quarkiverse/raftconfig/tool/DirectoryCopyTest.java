package io.quarkiverse.raftconfig.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryCopyTest {
    @Test
    void twoCopiesInTheSameSecondAreBothKept(@TempDir Path parent) throws Exception {
        Path data = Files.createDirectory(parent.resolve("data"));

        Files.writeString(data.resolve("image"), "first");
        Path first = DirectoryCopy.of(data, null, Instant.EPOCH);
        Files.writeString(data.resolve("image"), "second");
        Path second = DirectoryCopy.of(data, null, Instant.EPOCH);

        assertThat(first.resolve("image")).hasContent("first");
        assertThat(second.resolve("image")).hasContent("second");
    }
}
