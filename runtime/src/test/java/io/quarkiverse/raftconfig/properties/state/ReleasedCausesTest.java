package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Cause.Detail;

/**
 * The history that a released commit has written gets the causes that it had. {@code backups.zip} has a backup of each commit.
 * Before causes were stored, their rollbacks had no comment or one of their own, so those commits have shown them as changes.
 */
class ReleasedCausesTest {
    private static final Cause IMPORT = Cause.of(Cause.Kind.IMPORT).with(Detail.SOURCE, "acme/config")
            .with(Detail.COMMIT, "0a1b2c3").with(Detail.COUNT, 2);

    @ParameterizedTest
    @CsvSource({ "8b28725,,", "aa83bd00,,", "eef403d4,,101", "d63f83f1,,101", "d63f83f1-temporary-secret,,", "35473508,98,103",
            "da901edd,98,104", "c9922f98,98,104", "c9922f98-tenants,,", "6beb7a6c,98,104", "6beb7a6c-teams,," })
    void theHistoryKeepsItsCauses(String commit, @Nullable Long imported, @Nullable Long proposed) throws IOException {
        // given the import and the proposal that the commit has shown
        Map<Long, Cause> expected = new TreeMap<>();
        if (imported != null) {
            expected.put(imported, IMPORT);
        }
        if (proposed != null) {
            expected.put(proposed, Cause.CHANGE.proposed());
        }

        // when its backup is restored, then these revisions have those causes, and all others are changes
        TestStore store = new TestStore().withCauses().restoring(backupOf(commit));
        assertThat(store.visible().newestFirst()).isNotEmpty();
        assertThat(store.causes()).isEqualTo(expected);

        // and that stays so when causes are stored, while a later comment imitates nothing
        store.apply(TestStore.byAnn(TestStore.put("later", "1")).commented("imported from acme/config (1 property)"));
        assertThat(TestStore.causesOf(store.reread())).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = { "3a6412a8", "0d0ecc5e" })
    void storedCausesAreRestored(String commit) throws IOException {
        // given a commit that stores causes, when its backup is restored
        TestStore store = new TestStore().withCauses().restoring(backupOf(commit));

        // then the revisions have those that the commit has shown
        Cause plainImport = Cause.of(Cause.Kind.IMPORT);
        assertThat(store.causes()).isEqualTo(Map.of(94L, Cause.of(Cause.Kind.ROLLBACK).with(Detail.REVISION, 90),
                95L, plainImport, 96L, plainImport, 97L, plainImport, 98L, IMPORT, 100L, plainImport,
                104L, Cause.CHANGE.proposed()));
    }

    private static Backup backupOf(String commit) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(ReleasedCausesTest.class.getResourceAsStream("/released/backups.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(commit)) {
                    return Backup.read(zip.readAllBytes());
                }
            }
        }
        throw new AssertionError("no backup of " + commit);
    }
}
