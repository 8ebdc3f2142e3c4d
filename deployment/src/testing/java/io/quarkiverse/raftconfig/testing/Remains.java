package io.quarkiverse.raftconfig.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

import org.awaitility.Awaitility;

/** Checks that a stopped node leaves no threads, ports or files open. */
public final class Remains {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private Remains() {
    }

    public static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName)
                .filter(name -> name.startsWith("raft-config")).sorted().toList();
    }

    /** Waits, because threads may need a moment to end. */
    public static void assertNoThreads() {
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> assertThat(threads()).isEmpty());
    }

    public static void assertUnlocked(Path directory) {
        try (FileChannel channel = FileChannel.open(directory.resolve("lock"), StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            assertThat(lock).as("lock of " + directory).isNotNull();
        } catch (IOException e) {
            throw new AssertionError("the lock of " + directory + " can't be tried", e);
        }
    }

    public static void assertPortIsFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(socket.getLocalPort()).isEqualTo(port);
        } catch (IOException e) {
            throw new AssertionError("port " + port + " is in use", e);
        }
    }
}
