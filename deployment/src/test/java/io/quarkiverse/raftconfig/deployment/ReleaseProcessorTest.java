package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkus.paths.PathTree;

/** A release is the code of a build, and not the time or the place of that build. */
class ReleaseProcessorTest {
    @TempDir
    Path directory;

    @Test
    void otherCodeIsAnotherReleaseButARebuildIsNot() throws IOException {
        SortedSet<String> first = partsOf("monday", "code");

        assertThat(partsOf("tuesday", "code")).isNotEmpty().isEqualTo(first);
        assertThat(partsOf("wednesday", "other code")).isNotEqualTo(first);
    }

    private SortedSet<String> partsOf(String build, String code) throws IOException {
        Path root = directory.resolve(build);
        Files.writeString(Files.createDirectories(root.resolve("META-INF/maven")).resolve("pom.properties"), build);
        Files.writeString(root.resolve("META-INF/MANIFEST.MF"), build);
        Files.writeString(root.resolve("Shop.class"), code);
        SortedSet<String> parts = new TreeSet<>();
        ReleaseProcessor.addFiles(PathTree.ofDirectoryOrArchive(root), parts);
        return parts;
    }
}
