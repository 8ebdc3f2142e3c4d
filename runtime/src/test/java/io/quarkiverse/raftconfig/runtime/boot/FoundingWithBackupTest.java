package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.raft.ClusterId;

/** A new store gets the newest backup of its members, or no application starts. */
class FoundingWithBackupTest {
    private static final List<String> ALL = List.of("a", "b", "c");
    private static final String STORE = new ClusterId(1, 1).toString();
    private static final String OTHER_STORE = new ClusterId(2, 2).toString();
    private static final Map<String, String> NOTHING = Map.of();

    @TempDir
    Path directory;

    private LocalNodes nodes;
    private Path empty;

    @BeforeEach
    void prepare() throws IOException {
        nodes = new LocalNodes(directory);
        // As the volume of a Secret that does not exist.
        empty = Files.createDirectories(directory.resolve("empty/..data")).resolve("..").normalize();
    }

    @AfterEach
    void stopAll() {
        nodes.close();
    }

    @Test
    void theNewestBackupWins() throws IOException {
        // when two members have revision 2, and the third has revision 4
        Map<String, String> old = named(backup("old", STORE, 2));
        Path newest = backup("new/shop.backup", STORE, 4);

        // then all start with revision 4
        assertThat(nodes.startInProduction(Map.of("a", old, "b", old, "c", named(newest.resolve("..").normalize()))))
                .isEmpty();
        assertThat(ALL).allMatch(it -> nodes.shows(it, "of revision 4"));
    }

    @Test
    void membersWithoutABackupWaitForThatOfAnother() throws IOException {
        assertThat(nodes.startInProduction(Map.of("a", NOTHING, "b", optional(empty), "c", optional(backup("file", STORE, 2)))))
                .isEmpty();

        assertThat(ALL).allMatch(it -> nodes.shows(it, "of revision 2"));
    }

    @Test
    void backupsOfDifferentStoresStopAllMembers() throws IOException {
        // when the revisions can't be compared
        Map<String, String> right = named(backup("right", STORE, 2));
        Map<String, String> failures = nodes
                .startInProduction(Map.of("a", right, "b", NOTHING, "c", named(backup("other", OTHER_STORE, 4))));

        // then each member names the difference
        assertThat(failures).containsOnlyKeys(ALL).allSatisfy((name, message) -> assertThat(message)
                .contains("a has revision 2 of the store " + STORE, "c has revision 4 of the store " + OTHER_STORE));

        // and the next start restores the one that is left
        assertThat(nodes.startInProduction(Map.of("a", right, "b", NOTHING, "c", NOTHING))).isEmpty();
        assertThat(ALL).allMatch(it -> nodes.shows(it, "of revision 2"));
    }

    @Test
    void aDamagedBackupStopsAllMembersBecauseItMayBeTheNewest() throws IOException {
        // given an old backup, and a damaged one
        Map<String, String> old = named(backup("old", STORE, 2));
        Map<String, String> newest = named(Files.writeString(directory.resolve("new"), "RAFTCFBK and no more"));

        // when the members start
        Map<String, String> failures = nodes
                .startInProduction(Map.of("a", impatient(old), "b", impatient(NOTHING), "c", newest));

        // then none of them goes on
        assertThat(failures).containsOnlyKeys(ALL);
        assertThat(failures.get("c")).contains("the backup is damaged");
        assertThat(failures.get("b")).contains("waits for c to report its backup");

        // and the next start restores the repaired file
        backup("new", STORE, 4);
        assertThat(nodes.startInProduction(Map.of("a", old, "b", NOTHING, "c", newest))).isEmpty();
        assertThat(ALL).allMatch(it -> nodes.shows(it, "of revision 4"));
    }

    @Test
    void anEmptyDirectoryFailsEachStartUntilItHasTheBackup() throws IOException {
        // when a store of one is founded, and starts once more
        for (int start = 0; start < 2; start++) {
            // then it names the directory, and the other setting
            assertThat(startAlone(impatient(named(empty))))
                    .hasEntrySatisfying("a",
                            it -> assertThat(it).contains(empty + " ", "is empty", "startup.backup-if-present"));
        }

        backup("empty/shop.backup", STORE, 2);
        assertThat(startAlone(named(empty))).isEmpty();
        assertThat(nodes.shows("a", "of revision 2")).isTrue();
    }

    @Test
    void aFileInASubdirectoryFailsTheStartEvenIfTheBackupIsOptional() throws IOException {
        // given a store on which an application has started, but without values
        assertThat(startAlone(NOTHING)).isEmpty();
        nodes.node("a").lastStart().succeed(0);
        nodes.stop("a");
        backup("empty/nightly/shop.backup", STORE, 2);

        assertThat(startAlone(impatient(optional(empty))))
                .hasEntrySatisfying("a", it -> assertThat(it).contains("has no file, but only nightly"));
    }

    @Test
    void withoutAnOptionalBackupTheStoreBeginsEmpty() throws IOException {
        Path volume = Files.createDirectories(directory.resolve("volume/lost+found")).resolve("..").normalize();

        assertThat(nodes.startInProduction(
                Map.of("a", optional(empty), "b", optional(directory.resolve("missing")), "c", optional(volume)))).isEmpty();

        assertThat(ALL).allMatch(it -> nodes.revision(it) == 0);
    }

    @Test
    void aStoreInUseIgnoresAnEmptyDirectoryEvenIfNothingWasWritten() {
        // given a store without values, on which applications have started
        assertThat(nodes.startInProduction(Map.of("a", NOTHING, "b", NOTHING, "c", NOTHING))).isEmpty();
        ALL.forEach(it -> nodes.node(it).lastStart().succeed(0));

        // when one member starts alone, then it does not wait
        ALL.forEach(nodes::stop);
        assertThat(nodes.startInProduction(Map.of("a", named(empty)))).isEmpty();

        // when a member without data joins while another is down, then it starts too
        assertThat(nodes.startInProduction(Map.of("b", named(empty)))).isEmpty();
        try (LocalNodes added = new LocalNodes(directory, "d")) {
            assertThat(added.startInProduction(Map.of("d", Map.of("startup.backup", empty.toString(), "members", "",
                    "join", nodes.address("a"), "peer.advertised", added.address("d"))))).isEmpty();
        }
    }

    private Map<String, String> startAlone(Map<String, String> settings) {
        Map<String, String> alone = new HashMap<>(settings);
        alone.put("members", "a=" + nodes.address("a"));
        return nodes.startInProduction(Map.of("a", alone));
    }

    private static Map<String, String> named(Path path) {
        return Map.of("startup.backup", path.toString());
    }

    private static Map<String, String> optional(Path path) {
        return Map.of("startup.backup-if-present", path.toString());
    }

    /** For a start that is to fail by its timeout. */
    private static Map<String, String> impatient(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("startup.timeout", "10s");
        return all;
    }

    private Path backup(String name, String store, int revisions) throws IOException {
        ConfigState state = new ConfigState();
        for (int revision = 1; revision <= revisions; revision++) {
            var change = new Transaction.Change("greeting", "of revision " + revision, Expectation.none());
            state.apply(revision, CommandCodec.encode(new Transaction("test", null, null, List.of(change))));
        }
        state.publish();
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolve("..").normalize());
        return Files.write(file, Backup.of(state.published(), store, "old", 0).toBytes());
    }
}
