package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the setting {@code data-dir} leads. */
class DataDirectoryTest {
    @Test
    void theParentOfALinkIsThatOfItsTarget(@TempDir Path root) throws IOException {
        // given an application whose present release is a link, and data beside the releases
        Files.createDirectories(root.resolve("releases/7"));
        Path data = Files.createDirectory(root.resolve("releases/data"));
        Files.createSymbolicLink(root.resolve("current"), root.resolve("releases/7"));

        // then the path means what it means to the operating system
        assertThat(DataDirectory.of(root.resolve("current/../data")).path().toRealPath()).isEqualTo(data.toRealPath());
    }
}
