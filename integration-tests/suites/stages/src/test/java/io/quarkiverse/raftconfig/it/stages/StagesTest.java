package io.quarkiverse.raftconfig.it.stages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

/** The scripts, the POM and the manual name the same parts (docs/design/packaging.md). */
class StagesTest {
    private static final Path ROOT = Path.of("../../..");
    private static final Set<Path> NO_SOURCES = Set.of(Path.of("target"), Path.of("node_modules"), Path.of(".git"));

    @Test
    void eachTagThatVerifyLeavesOutHasAPartThatRunsIt() throws IOException {
        String tags = find("<excludedGroups>(.+)<", ROOT.resolve("pom.xml")).getFirst();

        assertThat(functions("(?:    .*\n)*?.*\\b(?:tagged|listed)\\b")).containsExactlyInAnyOrder(tags.split(","));
    }

    @Test
    void eachPartBelongsToAStage() throws IOException {
        assertThat(functions("")).contains("core").isEqualTo(partsOfStages());
    }

    /** Maven does not complain if one of several names matches nothing. */
    @Test
    void theTestsThatPartsChooseByNameExist() throws IOException {
        List<String> classes = javaFiles().stream().map(StagesTest::className).toList();

        assertThat(find("\\b(\\w+[a-z](?:IT|Test))\\b", ROOT.resolve(".ci/part"))).contains("ShopIT").isSubsetOf(classes);
    }

    @Test
    void contributorsFindEachPart() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/contributing/running-tests.md"));
        String section = page.substring(page.indexOf("## Stages"), page.indexOf("## Run single"));

        assertThat(find("(?m)^\\|[^|]*\\| `([a-z0-9-]+)` \\|", section)).isEqualTo(partsOfStages());
    }

    private static List<String> partsOfStages() throws IOException {
        String stages = find("stages='([^']+)'", ROOT.resolve(".ci/run")).getFirst();
        return find(" ([a-z0-9-]+)", stages);
    }

    /** The parts whose function has a body that begins with this pattern. */
    private static List<String> functions(String body) throws IOException {
        return find("(?m)^part_(\\w+)\\(\\) \\{\n" + body, ROOT.resolve(".ci/part")).stream()
                .map(it -> it.replace('_', '-')).toList();
    }

    private static String className(Path file) {
        return file.getFileName().toString().replace(".java", "");
    }

    /** Does not enter {@code target}, where other modules create and delete files meanwhile. */
    private static List<Path> javaFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return NO_SOURCES.contains(directory.getFileName()) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    private static List<String> find(String pattern, Path file) throws IOException {
        return find(pattern, Files.readString(file));
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
    }
}
