package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.OtherJvm;
import io.quarkiverse.raftconfig.cluster.disk.Checksum;
import io.quarkiverse.raftconfig.cluster.disk.DirectoryLock;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/** What a data directory must be, whose it is, and what happens when it is another's. */
class OpeningTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    @TempDir
    Path parent;

    @Test
    void theDirectoryIsMadeForItsOwnerOnly() throws IOException {
        assumeThat(parent.getFileSystem().supportedFileAttributeViews()).contains("posix");

        // given a directory that is not there, nor the one above it
        Path directory = parent.resolve("above").resolve("data");
        try (var store = open(directory, A)) {
            store.persist(RaftStoreContract.appended(RaftStoreContract.entry(1, 1)));
        }

        // then it and all in it are its owner's
        assertThat(permissions(directory)).isEqualTo("rwx------");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).hasSize(5).allSatisfy(file -> assertThat(permissions(file)).isEqualTo("rw-------"));
        }
    }

    @Test
    void aNodeKeepsItsNameAndEachStoreIsAnotherReplica() {
        // given a node that was given a name when its store was made
        Path directory = parent.resolve("data");
        var identity = identity(directory, null, A);

        // then it keeps that name, configured or not
        assertThat(identity.nodeId()).isEqualTo(A);
        assertThat(identity(directory, null, B)).isEqualTo(identity);
        assertThat(identity(directory, A, B)).isEqualTo(identity);

        // and a node of the same name in an empty directory is another replica
        assertThat(identity(parent.resolve("other"), A, A).storageId()).isNotEqualTo(identity.storageId());
    }

    @Test
    void anotherNodesDirectoryIsRefused() {
        // given node a's directory
        Path directory = parent.resolve("data");
        open(directory, A).close();

        // then node b does not start with it, and a still does
        assertThatIllegalStateException().isThrownBy(() -> open(directory, B)).withMessageContaining(directory.toString())
                .withMessageContaining("quarkus.raft-config.node-id").withMessageContaining("node a");
        open(directory, A).close();
    }

    @Test
    void aDirectoryInUseIsRefused() {
        // given an open store
        Path directory = parent.resolve("data");
        try (var store = open(directory, A)) {
            // then a second store in this process is rejected, and the first continues
            assertThatIllegalStateException().isThrownBy(() -> open(directory, A)).withMessageContaining(directory.toString())
                    .withMessageContaining("quarkus.raft-config.data-dir").withMessageContaining("in use");
            store.persist(RaftStoreContract.appended(RaftStoreContract.entry(1, 1)));
        }
        open(directory, A).close();
    }

    @Test
    void aDirectoryInUseByAnotherProcessIsRefused() throws IOException, InterruptedException {
        // given another process that holds the lock
        Path directory = parent.resolve("data");
        open(directory, A).close();
        Process other = lockHolder(directory);
        try {
            assertThat(other.getInputStream().read()).isEqualTo('!');

            // then it is refused, until that process has ended
            assertThatIllegalStateException().isThrownBy(() -> open(directory, A)).withMessageContaining("in use");
        } finally {
            other.getOutputStream().close();
            other.waitFor();
        }
        open(directory, A).close();
    }

    /** On Linux, closing a file releases its lock, whatever part of the process holds it. */
    @Test
    void anotherApplicationOfThisProcessKeepsItsDirectory() throws Exception {
        // given a directory that is locked by the class of another class loader
        Path directory = parent.resolve("data");
        open(directory, A).close();
        List<URL> urls = new ArrayList<>();
        for (String part : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(Path.of(part).toUri().toURL());
        }
        try (URLClassLoader application = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Method lock = application.loadClass(DirectoryLock.class.getName()).getDeclaredMethod("shared", Path.class);
            lock.setAccessible(true);
            try (Closeable held = (Closeable) lock.invoke(null, directory.toRealPath())) {
                // when a store is refused for that
                assertThat(held).isNotInstanceOf(DirectoryLock.class);
                assertThatIllegalStateException().isThrownBy(() -> open(directory, A)).withMessageContaining("in use");

                // then no other process gets it either
                Process other = lockHolder(directory);
                assertThat(other.getInputStream().read()).isEqualTo('?');
                other.getOutputStream().close();
                other.waitFor();
            }
        }
        open(directory, A).close();
    }

    /** Says {@code !} once it has the lock, and holds it until it has nothing more to read. */
    private static Process lockHolder(Path directory) throws IOException {
        return OtherJvm.of(LockHolder.class, directory.resolve("lock").toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    @Test
    void aPathThatIsNoDirectoryIsRefused() throws IOException {
        Path file = Files.createFile(parent.resolve("file"));
        for (Path path : new Path[] { file, file.resolve("below") }) {
            assertThatIllegalStateException().isThrownBy(() -> open(path, A)).withMessageContaining(path.toString())
                    .withMessageContaining("quarkus.raft-config.data-dir");
        }
    }

    @Test
    void aDamagedDirectoryIsLeftAsItIsAndSaysTheWayOut() throws IOException {
        // given a directory with a damaged image
        Path directory = parent.resolve("data");
        open(directory, A).close();
        byte[] image = Files.readAllBytes(directory.resolve(VolumeImage.FILE));
        image[100] ^= 1;
        Files.write(directory.resolve(VolumeImage.FILE), image);

        // then the start fails twice, the same way, and changes nothing
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> open(directory, A)).isInstanceOf(StoreDamagedException.class)
                    .hasMessageContaining(directory.toString()).hasMessageContaining("file image")
                    .hasMessageContaining("Keep a copy");
        }
        assertThat(Files.readAllBytes(directory.resolve(VolumeImage.FILE))).isEqualTo(image);
    }

    @Test
    void whatALaterVersionWroteIsNotCalledDamage() throws IOException {
        // given an image of format version 2
        Path directory = parent.resolve("data");
        open(directory, A).close();
        try (var file = FileChannel.open(directory.resolve(VolumeImage.FILE), StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            byte[] header = new byte[40];
            file.read(ByteBuffer.wrap(header), 0);
            header[11] = 2;
            ByteBuffer.wrap(header).putInt(36, Checksum.of(header, 0, 36));
            file.write(ByteBuffer.wrap(header), 0);
        }

        // then the way out is that version
        assertThatIllegalStateException().isThrownBy(() -> open(directory, A)).withMessageContaining("later version");
    }

    @Test
    void leftoversOfACrashAreCleanedUp() throws IOException {
        // given a directory with an image and a snapshot that were not finished, and a snapshot that was never named
        Path directory = parent.resolve("data");
        var point = new SnapshotPoint(RaftStoreContract.entry(7, 3).position(), RaftStoreContract.membership(), 1);
        try (var store = open(directory, A)) {
            store.writeSnapshot(point, out -> out.write(1));
        }
        Files.write(directory.resolve(VolumeImage.TEMPORARY), new byte[100]);
        Files.write(directory.resolve(SnapshotFiles.TEMPORARY), new byte[100]);
        Path unnamed = directory.resolve(SnapshotFiles.name(point.last()));
        assertThat(unnamed).exists();

        // then the next start removes them
        open(directory, A).close();
        assertThat(directory.resolve(VolumeImage.TEMPORARY)).doesNotExist();
        assertThat(directory.resolve(SnapshotFiles.TEMPORARY)).doesNotExist();
        assertThat(unnamed).doesNotExist();
    }

    @Test
    void anInterruptClosesTheStoreAndLosesNothing() {
        // given a store whose thread is interrupted, which should never happen
        Path directory = parent.resolve("data");
        try (var store = open(directory, A)) {
            store.persist(RaftStoreContract.appended(RaftStoreContract.entry(1, 1)));
            Thread.currentThread().interrupt();

            // then the write fails, the interrupt is still to be seen, and no later write is taken
            assertThatThrownBy(() -> store.persist(RaftStoreContract.appended(RaftStoreContract.entry(2, 1))))
                    .isInstanceOf(UncheckedIOException.class).hasCauseInstanceOf(ClosedByInterruptException.class);
            assertThat(Thread.interrupted()).isTrue();
            assertThatThrownBy(() -> store.persist(RaftStoreContract.appended(RaftStoreContract.entry(2, 1))))
                    .isInstanceOf(UncheckedIOException.class);
        }

        // and another start finds what was acknowledged
        try (var store = open(directory, A)) {
            assertThat(store.recovered().entries()).startsWith(RaftStoreContract.entry(1, 1));
        }
    }

    private static String permissions(Path path) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static NodeIdentity identity(Path directory, @Nullable NodeId configured,
            NodeId otherwise) {
        try (var store = MapDbRaftStore.open(directory, configured, () -> otherwise, Runnable::run)) {
            return store.identity();
        }
    }

    private static MapDbRaftStore open(Path directory, NodeId configured) {
        return MapDbRaftStore.open(directory, configured, () -> configured, Runnable::run);
    }

    /** Another process: locks a file, reports that, and waits until its input ends. */
    static final class LockHolder {
        private LockHolder() {
        }

        public static void main(String[] args) throws IOException {
            try (var channel = FileChannel.open(Path.of(args[0]), StandardOpenOption.WRITE); var lock = channel.tryLock()) {
                System.out.print(lock != null ? '!' : '?');
                System.out.flush();
                while (System.in.read() >= 0) {
                    // until the end
                }
            }
        }
    }
}
