package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Maven does not find a chapter by itself. If its application does not list it, its tests never run. */
class ChaptersTest {
    @ParameterizedTest
    @ValueSource(strings = { "src/test/java", "../rest/deployment/src/test/java" })
    void eachChapterIsListedByAnApplication(String sources) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(Path.of(sources))) {
            files = all.filter(Files::isRegularFile).toList();
        }
        StringBuilder tests = new StringBuilder();
        for (Path file : files) {
            tests.append(file.toString().endsWith("Test.java") ? Files.readString(file) : "");
        }

        assertThat(files.stream().map(it -> it.getFileName().toString().replace(".java", ""))
                .filter(it -> it.endsWith("Chapter"))).isNotEmpty()
                .allMatch(chapter -> Pattern.compile("@Nested\\s+class \\w+ extends " + chapter + " ").matcher(tests).find());
    }
}
