package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/**
 * The store forces its files and directories to the real disk. The power-cut tests can't see that, because their disk is
 * simulated; here Flight Recorder lists each {@code FileChannel.force} of the JDK.
 */
class RealDiskTest {
    @TempDir
    Path temporary;
    private Path parent;
    private Path data;

    @BeforeEach
    void resolveLinks() throws IOException {
        parent = temporary.toRealPath();
        data = parent.resolve("data");
    }

    @Test
    void aCommitIsForcedToTheJournal() throws IOException {
        try (var store = open()) {
            // when two writes are persisted
            List<Path> forced = forcedBy(() -> {
                store.persist(RaftStoreContract.appended(RaftStoreContract.entry(1, 1)));
                store.persist(RaftStoreContract.appended(RaftStoreContract.entry(2, 1)));
            });

            // then each was forced
            assertThat(forced).containsExactly(data.resolve("journal-1"), data.resolve("journal-1"));
        }
    }

    @Test
    void aSnapshotIsForcedAndThenItsName() throws IOException {
        assumeThat(parent.getFileSystem().supportedFileAttributeViews()).contains("posix");
        try (var store = open()) {
            // when a snapshot is written, under a temporary name at first
            var point = new SnapshotPoint(new Position(1, 1), RaftStoreContract.membership(), 1);
            List<Path> forced = forcedBy(() -> store.writeSnapshot(point, out -> out.write(1)));

            // then its content was forced, and the directory after the renaming
            assertThat(forced).containsExactly(data.resolve("snapshot.tmp"), data);
        }
    }

    @Test
    void aNewDirectoryIsForcedWithAllThatIsInIt() throws IOException {
        assumeThat(parent.getFileSystem().supportedFileAttributeViews()).contains("posix");

        // when a store is made
        List<Path> forced = forcedBy(() -> open().close());

        // then its directory's name was forced, and then its files and their names
        assertThat(forced).containsExactly(parent, data.resolve("journal-0"), data.resolve("journal-1"), data,
                data.resolve("image.tmp"), data, data.resolve("forced.tmp"), data);
    }

    private MapDbRaftStore open() {
        return MapDbRaftStore.open(data, null, () -> RaftStoreContract.NODE, Runnable::run);
    }

    private interface Action {
        void run() throws IOException;
    }

    /** The files and directories below {@link #parent} that {@code action} forces to the disk, in order. */
    private List<Path> forcedBy(Action action) throws IOException {
        Path file = parent.resolve("recording.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.start();
            action.run();
            recording.stop();
            recording.dump(file);
        }
        return RecordingFile.readAllEvents(file).stream().sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> Path.of(event.getString("path"))).filter(path -> path.startsWith(parent)).toList();
    }
}
