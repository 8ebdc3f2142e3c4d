package io.quarkiverse.raftconfig.rest.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import com.sun.management.ThreadMXBean;

import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rest.http.Problem;

/** Files that are small or valid, and could still take gigabytes or minutes. */
class FileLimitsTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final String CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n";

    private final long allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();

    @AfterEach
    void littleWasAllocated() {
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore).isLessThan(500_000_000);
    }

    @Test
    void aNameThatIsTooLongIsCutAndStaysInvalid() {
        String name = "a" + "[0]".repeat(20_000);
        for (FileValueCollector file : new FileValueCollector[] { read(FileFormat.PROPERTIES, name + "=1\nb=1"),
                read(FileFormat.ENV, name + "=1\nb=1"), read(FileFormat.YAML, "? " + name + "\n: 1\nb: 1") }) {
            assertThat(file.byName()).hasSize(2).containsKey("b");
            String cut = file.byName().firstKey();
            assertThat(cut).hasSize(256);
            assertThat(PropertyName.problem(cut.substring(0, 1) + cut.substring(100))).isNotNull();
        }
    }

    @Test
    void commentsAfterAKeyWithoutAValueNeedNoStack() {
        String file = "banner:\n" + "# comment\n".repeat(100_000);

        FileFormat.PROPERTIES.rejectOthers(file);

        assertThat(read(FileFormat.PROPERTIES, file).byName()).containsOnlyKeys("banner");
        assertThatExceptionOfType(Problem.class).isThrownBy(() -> FileFormat.PROPERTIES.rejectOthers(file + "  text: a"))
                .withMessageContaining("YAML");
    }

    @Test
    void longLinesOfYamlAreNotCopiedAgainAndAgain() {
        assertThat(read(FileFormat.YAML, lines(7, i -> "a" + i + ": " + "x".repeat(1_000_000))).byName()).hasSize(7);
    }

    @Test
    void deepYamlIsRejectedAtItsLimit() {
        assertRejected(FileFormat.YAML, "[".repeat(100_000), "50 levels");
    }

    @Test
    void aTagThatSnakeYamlDoesNotAcceptIsRejected() {
        assertRejected(FileFormat.YAML, "a: !!b%20 c", "invalid tag");
    }

    @Test
    void aFileInAConfigMapCountsEachTimeThatAnAliasRepeatsIt() {
        String file = CONFIG_MAP + "  a.properties: &a |\n" + "    # comment\n".repeat(50_000)
                + lines(5_000, i -> "  a" + i + ".properties: *a");

        assertRejected(FileFormat.YAML, file, "import-size");
    }

    @Test
    void filesThatAreRepeatedTooOftenAreRejectedBeforeAnyIsRead() {
        // given a file that can't be read, repeated within one ConfigMap, and in a list of them
        String first = "a.json: &a " + "x".repeat(500_000);
        String one = CONFIG_MAP + "  " + first + "\n";
        String list = "apiVersion: v1\nkind: ConfigMapList\nitems:\n- data: {" + first + "}\n";
        assertRejected(FileFormat.YAML, one, "JSON");
        assertRejected(FileFormat.YAML, list, "JSON");

        // when the repetitions exceed the limit, then the rejection names that limit
        assertRejected(FileFormat.YAML, one + lines(100, i -> "  a" + i + ".json: *a"), "import-size");
        assertRejected(FileFormat.YAML, list + lines(100, i -> "- data: {a.json: *a}"), "import-size");
    }

    @Test
    void configMapsCanNotBeNestedWithoutEnd() {
        String file = "a: 1\n";
        for (int i = 0; i < 10; i++) {
            file = CONFIG_MAP + "  application.yaml: |\n" + file.indent(4);
        }

        assertRejected(FileFormat.YAML, file, "within each other");
    }

    @Test
    void documentsAndProfilesAreCounted() {
        assertRejected(FileFormat.PROPERTIES, "#---\n".repeat(1_000_000), "10000 documents");
        assertRejected(FileFormat.PROPERTIES, "a=1\nspring.config.activate.on-profile=" + "p,".repeat(1_000_000),
                "100 profiles");
    }

    @Test
    void aSmallFileClaimsTheMemoryOfItsNames() {
        AtomicLong claimed = new AtomicLong();

        FileFormat.YAML.read("a: [" + "b,".repeat(10_000) + "]", new FileLimits(8 << 20, claimed::addAndGet));

        assertThat(claimed).hasValueGreaterThan(10_000 * 1_000);
    }

    @Test
    void repeatedConfigMapsClaimTheMemoryOfTheirEntriesBeforeAnyIsRead() {
        AtomicLong claimed = new AtomicLong();
        String file = "apiVersion: v1\nkind: ConfigMapList\nitems:\n- data: &d\n    a.json: invalid\n"
                + lines(5_000, i -> "    a" + i + ": 1") + "\n- data: *d".repeat(40);

        assertThatExceptionOfType(Problem.class)
                .isThrownBy(() -> FileFormat.YAML.read(file, new FileLimits(8 << 20, claimed::addAndGet)))
                .withMessageContaining("JSON");

        assertThat(claimed).hasValueGreaterThan(10_000_000);
    }

    /** With the default limit, and any amount of memory. */
    static FileLimits limits() {
        return new FileLimits(8 << 20, bytes -> {
        });
    }

    private static FileValueCollector read(FileFormat format, String file) {
        return format.read(file, limits());
    }

    private static void assertRejected(FileFormat format, String file, String cause) {
        assertThatExceptionOfType(Problem.class).isThrownBy(() -> read(format, file)).withMessageContaining(cause);
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n"));
    }
}
