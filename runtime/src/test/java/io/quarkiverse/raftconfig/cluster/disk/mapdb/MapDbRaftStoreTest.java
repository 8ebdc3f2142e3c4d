package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.cluster.ports.SnapshotSink;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/** The durable store keeps the contract, on a real directory. */
class MapDbRaftStoreTest extends RaftStoreContract {
    @TempDir
    Path directory;

    @Override
    RaftStore open() {
        return MapDbRaftStore.open(directory.resolve("data"), null, () -> NODE, Runnable::run);
    }

    @Test
    void aSnapshotThatIsGivenUpTakesUpNoSpace() throws IOException {
        // given the beginning of a snapshot of a leader
        Set<Path> before = files();
        SnapshotSink sink = store.receiveSnapshot(new SnapshotPoint(new Position(8, 3), membership(), 7));
        sink.write(new byte[1_000]);
        assertThat(files()).hasSize(before.size() + 1);

        // when it is given up, then nothing is left of it
        sink.close();
        sink.close();
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void keepsTheNewestSnapshotAndTheOneBefore() throws IOException {
        // given three snapshots
        store.persist(appended(entries(1, 9)));
        takeSnapshot(3);
        takeSnapshot(6);
        takeSnapshot(9);

        // then the first is deleted
        assertThat(snapshotNames()).containsExactly("snapshot-0000000000000000006-0000000000000000001",
                "snapshot-0000000000000000009-0000000000000000001");
    }

    @Test
    void forgetsWhatIsOnlyInOldFiles() throws IOException {
        // given an entry with a text that only its log entry has
        store.persist(appended(entries(1, 9)));
        assertThat(filesWith("command 3 of")).isNotEmpty();

        // when all before a snapshot is forgotten
        SnapshotPoint point = takeSnapshot(9);
        store.compact(point, point.last());
        store.forgetBefore(point);

        // then no file has the text any more, and the store opens again
        assertThat(filesWith("command 3 of")).isEmpty();
        store.close();
        store = open();
        assertThat(store.recovered().snapshot()).isEqualTo(point);
    }

    private List<String> filesWith(String text) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve("data"))) {
            for (Path file : files.toList()) {
                if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file.getFileName().toString());
                }
            }
        }
        return found;
    }

    /** Earlier versions named snapshots in the digits of the default locale. */
    @Test
    void findsASnapshotWhoseNameHasOtherDigits() throws IOException {
        // given a snapshot with a name as it was written under the locale fa-IR
        store.persist(appended(entries(1, 9)));
        SnapshotPoint point = takeSnapshot(3);
        store.close();
        String name = snapshotNames().first();
        Path data = directory.resolve("data");
        // Percent-encoded, because the file names of this JVM may be ASCII only.
        URI inPersianDigits = URI.create(data.toUri() + name.replaceAll("[0-9]", "%DB%B$0"));
        Files.move(data.resolve(name), Path.of(inPersianDigits));

        // then the offline tool and a start both find it
        try (var offline = OfflineStore.openReadOnly(data); var stored = offline.found().readSnapshot(point)) {
            assertThat(stored.content()).hasContent("state at 3");
        }
        store = open();
        try (var stored = store.readSnapshot(point)) {
            assertThat(stored.content()).hasContent("state at 3");
        }

        // and it is deleted like any other
        takeSnapshot(6);
        takeSnapshot(9);
        assertThat(snapshotNames()).containsExactly("snapshot-0000000000000000006-0000000000000000001",
                "snapshot-0000000000000000009-0000000000000000001");
    }

    private SnapshotPoint takeSnapshot(long index) throws IOException {
        var point = new SnapshotPoint(new Position(index, 1), membership(), 1);
        store.writeSnapshot(point, out -> out.write(("state at " + index).getBytes(StandardCharsets.UTF_8)));
        store.compact(point, Position.ZERO);
        return point;
    }

    private SortedSet<String> snapshotNames() throws IOException {
        return files().stream().map(file -> file.getFileName().toString()).filter(name -> name.startsWith("snapshot-"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("data"))) {
            return files.collect(Collectors.toSet());
        }
    }
}
