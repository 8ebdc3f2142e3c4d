package io.quarkiverse.raftconfig.rest.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.http.Problem;

/** The names in JSON and YAML files, and the limits that protect the node from harmful files. */
class TreeReaderTest {
    private static final List<FileFormat> FORMATS = List.of(FileFormat.JSON, FileFormat.YAML);

    @Test
    void namesAreTheSameAsInAnApplication() {
        String file = "{\"shop\": {\"rates\": {\"dhl.de\": \"5\", \"\\\"ups.com\\\"\": \"6\", \"own\": \"0\"}}, \"shop.open\": \"yes\"}";
        for (FileFormat format : FORMATS) {
            assertThat(read(format, file)).containsOnlyKeys("shop.rates.\"dhl.de\"", "shop.rates.\"ups.com\"", "shop.rates.own",
                    "shop.open");
        }
    }

    @Test
    void aLongNameIsNotRepeatedForEachNameBelowIt() {
        // given a file of some hundred kilobytes, with a long name and many short ones below it
        String below = IntStream.range(0, 20_000).mapToObj(i -> "\"" + i + "\": 1").collect(Collectors.joining(", "));
        String file = "{\"" + "k".repeat(40_000) + "\": {" + below + "}}";

        // when it is read, then it is rejected before the names are built, which would need 800 MB
        for (FileFormat format : FORMATS) {
            assertThatExceptionOfType(Problem.class).isThrownBy(() -> read(format, file))
                    .satisfies(it -> assertThat(it.toString()).hasSizeLessThan(2_000));
        }
    }

    @Test
    void aFileOfManySmallValuesIsNotReadToItsEnd() {
        // given a file of a megabyte that would need hundreds of megabytes, and is invalid at its end
        String file = "a: [" + "b,".repeat(500_000) + "}";

        // when it is read, then it is rejected before its end
        assertThatExceptionOfType(Problem.class).isThrownBy(() -> read(FileFormat.YAML, file))
                .matches(it -> it.is(413), "too large");
    }

    @Test
    void namesInvisibleCharacters() {
        assertThatExceptionOfType(Problem.class).isThrownBy(() -> read(FileFormat.YAML, "a:\n\tb: canary"))
                .withMessageContaining("line 2, column 1 (CHARACTER TABULATION)");
    }

    @Test
    void readsExportsOfTheFirstVersion() {
        assertThat(read(FileFormat.YAML, "\"a.b\": \"x$$y\"\n\"a.c[0]\": \"\\\\$\"\n\"a.\\\"d.e\\\".password\": null\n"))
                .containsEntry("a.b", "x$$y").containsEntry("a.c[0]", "\\$").containsEntry("a.\"d.e\".password", null)
                .hasSize(3);
    }

    private static SortedMap<String, String> read(FileFormat format, String file) {
        return format.read(file, FileLimitsTest.limits()).byName();
    }
}
