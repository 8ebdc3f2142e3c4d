package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first line of an export changes only with the exported properties. {@code EmbeddedIT} has a real store. */
class ExportNoteTest {
    private static final String REMOVAL = "{'revision':7,'changes':[{'name':'gate.b','type':'REMOVE'}]}";

    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());
    private Path file = Path.of("");

    @BeforeEach
    void aStoreAtRevision9(@TempDir Path directory) {
        file = directory.resolve("gate.properties");
        store.at("/status", json("{'clusterId':'c1'}"));
        store.at("/export", exchange -> {
            exchange.getResponseHeaders().add("ETag", "\"9\"");
            FakeStore.of(200, "text/plain", "gate.a=1\n").send(exchange);
        });
        storeHas("'revision':3", "");
    }

    @Test
    void namesTheLastWriteOfTheExportedProperties() throws IOException {
        assertThat(exported("--prefix", "gate.")).isEqualTo(fileAt(3));
        assertThat(store.requests()).filteredOn(it -> !it.target().startsWith("/status"))
                .allMatch(it -> it.target().contains("prefix=gate."));
    }

    @Test
    void aRemovalCountsButAProposalDoesNot() throws IOException {
        storeHas("'revision':3", "{'revision':8,'changes':[]}," + REMOVAL);

        assertThat(exported("--prefix", "gate.")).isEqualTo(fileAt(7));
    }

    @Test
    void aWriteAfterTheExportIsNotInTheFile() throws IOException {
        storeHas("'revision':10", "");

        assertThat(exported("--prefix", "gate.")).isEqualTo(fileAt(9));
    }

    @Test
    void aNodeThatLagsBehindTheExportIsNotBelieved() throws IOException {
        store.at("/revisions", json("{'revision':6,'revisions':[]}"));

        assertThat(exported("--prefix", "gate.")).isEqualTo(fileAt(9));
    }

    @Test
    void onlyFlagsCountForAFlagdFile() throws IOException {
        assertThat(exported("--format", "flagd")).startsWith("# Exported at revision 3 of cluster c1\n");
        assertThat(store.requests()).filteredOn(it -> it.target().matches("/(properties|revisions).*")).hasSize(2)
                .allMatch(it -> it.target().contains("prefix=flags."));
    }

    @Test
    void aFileStaysWhenTheHistoryHasDroppedItsLastRemoval() throws IOException {
        Files.writeString(file, fileAt(7));

        assertThat(exported("--prefix", "gate.")).isEqualTo(fileAt(7));
    }

    @Test
    void aFileStaysAfterItWasApplied() throws IOException {
        Files.writeString(file, fileAt(3));
        storeHas("'revision':8,'importedFrom':'gate.properties'",
                "{'revision':8,'cause':{'kind':'import','source':'gate.properties'},'changes':[{'name':'gate.a'}]}");

        assertThat(exported("--prefix", "gate.")).isEqualTo(fileAt(3));
    }

    @Test
    void aFileWithTheSameValuesLearnsOfTheWritesOfOthers() throws IOException {
        Files.writeString(file, fileAt(3));
        storeHas("'revision':8", "");

        assertThat(exported("--prefix", "gate.")).isEqualTo(fileAt(8));
    }

    @Test
    void aFileDoesNotKeepARevisionAfterThatOfTheExport() throws IOException {
        Files.writeString(file, fileAt(12));

        assertThat(exported("--prefix", "gate.")).isEqualTo(fileAt(3));
    }

    private void storeHas(String fieldsOfProperty, String history) {
        store.at("/properties", json("{'revision':10,'properties':[{'name':'gate.a'," + fieldsOfProperty + "}]}"));
        store.at("/revisions", json("{'revision':10,'revisions':[" + history + "]}"));
    }

    private String exported(String... options) throws IOException {
        user.run(Stream.concat(Stream.of("export", file.toString()), Stream.of(options)).toArray(String[]::new)).success();
        return Files.readString(file);
    }

    private static String fileAt(long revision) {
        return "# Exported at revision " + revision + " of cluster c1, gate.*\ngate.a=1\n";
    }
}
