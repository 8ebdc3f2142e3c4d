package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import io.quarkiverse.raftconfig.raft.StorageId;

/** A start is refused if any file proves that more was written, and it changes nothing until it has verified everything. */
class VerificationAtStartTest {
    private static final int JOURNAL_SECTORS = 64;
    private static final ReplicaId SELF = new ReplicaId(RaftStoreContract.NODE, new StorageId(1, 2));
    private static final ReplicaId B = RaftStoreContract.OTHER;
    private static final ReplicaId C = new ReplicaId(new NodeId("c"), new StorageId(5, 6));

    private final FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));

    @Test
    void aZeroedJournalIsNotTakenForAnEmptyOne() throws IOException {
        // given a store without a snapshot, whose journal is zeroed
        member().close();
        zeroJournal();

        // then it does not start
        assertRefused("commits up to 1");
    }

    @Test
    void aSnapshotOfAClusterProvesThatTheJournalWasNotEmpty() throws IOException {
        // given a store with a snapshot, of a version that writes no mark
        try (var store = member()) {
            snapshot(store, 1);
        }
        disk.delete(CommitMark.FILE);

        // when its journal is zeroed, then it does not start
        zeroJournal();
        assertRefused(SnapshotFiles.name(new Position(1, 1)));
    }

    @Test
    void aSnapshotThatANewNodeHasNotInstalledProvesNothing() throws IOException {
        // given a new node that has crashed between receiving a snapshot and installing it
        try (var store = open(disk, RaftStoreContract.NODE); var sink = store.receiveSnapshot(point(9))) {
            sink.write(new byte[] { 1 });
            sink.finish();
        }

        // then it starts without the snapshot
        assertStartsWithoutSnapshot();
    }

    @ParameterizedTest
    @MethodSource
    void aSnapshotProvesEntriesThatNoMajorityCouldCommitWithoutThisNode(Membership membership) throws IOException {
        // given a store without a mark, and a snapshot of its entry 3
        byte[] journal;
        try (var store = member()) {
            journal = disk.content(Journal.file(1));
            store.persist(RaftStoreContract.appended(RaftStoreContract.entry(3, 1)));
            var point = new SnapshotPoint(new Position(3, 1), membership, 1);
            store.writeSnapshot(point, out -> out.write(1));
            store.compact(point, point.last());
        }
        disk.delete(CommitMark.FILE);

        // when its journal is zeroed from that entry on, then it does not start
        disk.setContent(Journal.file(1), journal);
        assertRefused(SnapshotFiles.name(new Position(3, 1)));
    }

    static List<Membership> aSnapshotProvesEntriesThatNoMajorityCouldCommitWithoutThisNode() {
        return List.of(voters(SELF), voters(SELF, B),
                new Membership(replicas(SELF), replicas(), replicas(B, C), new TreeMap<>()));
    }

    @ParameterizedTest
    @MethodSource
    void aSnapshotThatOthersCouldCommitProvesNothing(Membership membership) throws IOException {
        // given a store without a mark, which has crashed before it recorded two snapshots that are ahead of its log
        try (var store = member()) {
            store.writeSnapshot(new SnapshotPoint(new Position(5, 1), membership, 1), out -> out.write(1));
            try (var sink = store.receiveSnapshot(new SnapshotPoint(new Position(9, 2), membership, 1))) {
                sink.write(new byte[] { 1 });
                sink.finish();
            }
        }
        disk.delete(CommitMark.FILE);

        // then it starts without them
        assertStartsWithoutSnapshot();
    }

    /** The last is that of an interrupted recovery. */
    static List<Membership> aSnapshotThatOthersCouldCommitProvesNothing() {
        return List.of(voters(SELF, B, C), new Membership(replicas(B), replicas(), replicas(SELF), new TreeMap<>()),
                new Membership(replicas(B, C), replicas(SELF), replicas(), new TreeMap<>()),
                voters(new ReplicaId(SELF.node(), new StorageId(77, 78))));
    }

    @Test
    void aSnapshotOfWhatTheLogHasProvesNothing() throws IOException {
        // given the only member, without a mark, which has crashed before it recorded a snapshot of its whole log
        try (var store = member()) {
            store.writeSnapshot(new SnapshotPoint(new Position(2, 1), voters(SELF), 1), out -> out.write(1));
        }
        disk.delete(CommitMark.FILE);

        // then it starts without the snapshot
        assertStartsWithoutSnapshot();
    }

    @Test
    void aStartWithPropertiesProvesThatTheJournalWasNotEmpty() throws IOException {
        // given a store without a mark or a snapshot, whose application has started with revision 2
        member().close();
        started(2);
        disk.delete(CommitMark.FILE);

        // when its journal is zeroed, then it does not start
        zeroJournal();
        assertRefused("the file started");
    }

    @Test
    void aStartWithoutPropertiesProvesNothing() throws IOException {
        // given a blank store without a mark, whose application has started with revision 0
        open(disk, RaftStoreContract.NODE).close();
        started(0);
        disk.delete(CommitMark.FILE);

        // then it starts
        assertStartsBlank();
    }

    @Test
    void aStartThatWasAheadOfTheDiskProvesNothing() throws IOException {
        // given a new member whose application has started with the leader's entries, before any of them was durable
        open(disk, RaftStoreContract.NODE).close();
        started(2);

        // then it starts after a crash
        assertStartsBlank();

        // and so does one without a mark, of which only the term was stored
        try (var store = open(disk, RaftStoreContract.NODE)) {
            store.persist(new StoreWrite(new HardState(3, null), List.of(), -1, null, null));
        }
        disk.delete(CommitMark.FILE);
        assertStartsBlank();
    }

    @Test
    void theStartOfAFollowerProvesNothing() throws IOException {
        // given the directory of a follower, in which a version without the mark has created a store
        open(disk, RaftStoreContract.NODE).close();
        disk.delete(CommitMark.FILE);
        started(2);
        disk.create("followed").close();

        // then it starts
        assertStartsBlank();
    }

    @Test
    void aStartFromBeforeTheStoreProvesNothing() throws IOException {
        // given the directory of a follower that has kept no state, or one that was emptied while the application started
        started(2);

        // when a store is created in it, and a crash prevents the mark
        assertStartsBlank();
        disk.delete(CommitMark.FILE);

        // then it starts again
        assertStartsBlank();
    }

    @Test
    void whatAStartHasFoundIsMarkedToo() throws IOException {
        // given a store of a version that writes no mark, which was started once since
        member().close();
        disk.delete(CommitMark.FILE);
        open(disk, RaftStoreContract.NODE).close();

        // when its journal is zeroed, then it does not start
        zeroJournal();
        assertRefused("commits up to 1");
    }

    @Test
    void theMarkProvesThatThereWasAnImage() throws IOException {
        // given a store that has lost its image, and the content of its journal
        member().close();
        zeroJournal();
        disk.delete(VolumeImage.FILE);

        // then no new store is made
        assertRefused("image is missing");
    }

    @Test
    void anOldImageIsFoundAfterACommitThatNoJournalCouldHold() throws IOException {
        // given the image from before such a commit
        try (var store = member()) {
            byte[] image = disk.content(VolumeImage.FILE);
            byte[] command = new byte[JOURNAL_SECTORS * JournalSector.BYTES];
            new SplittableRandom(1).nextBytes(command);
            store.persist(RaftStoreContract.appended(new Entry(new Position(3, 1), new Payload.Command(Bytes.wrap(command)))));
            disk.setContent(VolumeImage.FILE, image);
        }

        // then the store does not start
        assertRefused("commits up to 2");
    }

    @Test
    void theOlderSnapshotStaysIfTheNewestIsDamaged() throws IOException {
        // given two snapshots, and a flipped bit in the content of the newest
        try (var store = member()) {
            snapshot(store, 1);
            snapshot(store, 2);
        }
        String newest = SnapshotFiles.name(new Position(2, 1));
        byte[] content = disk.content(newest);
        content[content.length - 20] ^= 1;
        disk.setContent(newest, content);

        // then the store does not start, and both are still there
        assertRefused(newest);
        assertThat(disk.list()).filteredOn(SnapshotFiles::isSnapshot).hasSize(2);
    }

    @Test
    void nothingIsRepairedInTheDirectoryOfAnotherNode() throws IOException {
        // given a journal whose end a start would clear
        member().close();
        byte[] journal = disk.content(Journal.file(1));
        journal[journal.length - 1] = 1;
        disk.setContent(Journal.file(1), journal);
        Map<String, Bytes> before = disk.lastingFiles();

        // then the start of another node leaves it
        assertThatThrownBy(() -> open(disk, new NodeId("other"))).hasMessageContaining("belongs to node");
        assertThat(disk.lastingFiles()).isEqualTo(before);
    }

    private void assertStartsBlank() throws IOException {
        try (var store = open(disk, RaftStoreContract.NODE)) {
            assertThat(store.identity().clusterId()).isNull();
        }
    }

    private void assertStartsWithoutSnapshot() throws IOException {
        try (var store = open(disk, RaftStoreContract.NODE)) {
            assertThat(store.recovered().snapshot()).isEqualTo(SnapshotPoint.NONE);
        }
        assertThat(disk.list()).noneMatch(SnapshotFiles::isSnapshot);
    }

    private void assertRefused(String reason) {
        Map<String, Bytes> before = disk.lastingFiles();
        assertThatThrownBy(() -> {
            try (var store = open(disk, RaftStoreContract.NODE)) {
                Workload.snapshotIsWhole(store, Workload.Found.in(store));
            }
        }).isInstanceOf(StoreDamagedException.class).hasMessageContaining(reason);
        assertThat(disk.lastingFiles().keySet()).isEqualTo(before.keySet());
        assertThat(disk.lastingFiles()).isEqualTo(before);
    }

    /** A store with a cluster id and two entries, in one commit. */
    private MapDbRaftStore member() throws IOException {
        var store = open(disk, RaftStoreContract.NODE);
        store.persist(new StoreWrite(null, List.of(RaftStoreContract.entry(1, 1), RaftStoreContract.entry(2, 1)), 2,
                new ClusterId(7, 8), null));
        return store;
    }

    private static void snapshot(MapDbRaftStore store, long index) throws IOException {
        store.writeSnapshot(point(index), out -> out.write(Workload.contentOf(point(index))));
        store.compact(point(index), point(index).last());
    }

    private static SnapshotPoint point(long index) {
        return new SnapshotPoint(new Position(index, 1), RaftStoreContract.membership(), 1);
    }

    private static Membership voters(ReplicaId... voters) {
        return Membership.of(replicas(voters), new TreeMap<>());
    }

    private static SortedSet<ReplicaId> replicas(ReplicaId... replicas) {
        return new TreeSet<>(List.of(replicas));
    }

    private void started(long revision) throws IOException {
        try (var file = disk.create("started")) {
            file.write(0, ByteBuffer.allocate(9).put((byte) 1).putLong(revision).flip());
        }
    }

    private void zeroJournal() {
        disk.setContent(Journal.file(1), new byte[JOURNAL_SECTORS * JournalSector.BYTES]);
    }

    private static MapDbRaftStore open(FaultyDisk disk, NodeId node) throws IOException {
        return MapDbRaftStore.open(disk, JOURNAL_SECTORS, node, () -> node, () -> new StorageId(1, 2), Runnable::run);
    }
}
