package io.quarkiverse.raftconfig.it.cluster.faults;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.it.cluster.Replica;

/** A library that gives a process a wrong wall clock. It is compiled for each test, so this needs a C compiler and Linux. */
final class WrongClock {
    private static final long TIMEOUT_SECONDS = 30;

    private final Path library;

    private WrongClock(Path library) {
        this.library = library;
    }

    /** Null if there is no C compiler, or it does not know what the library needs. */
    static @Nullable WrongClock compiledIn(Path directory) {
        Path source = directory.resolve("wrong-clock.c");
        Path library = directory.resolve("wrong-clock.so").toAbsolutePath();
        try (InputStream original = WrongClock.class.getResourceAsStream("/clock/wrong-clock.c")) {
            Files.createDirectories(directory);
            Files.write(source, Objects.requireNonNull(original).readAllBytes());
            Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString())
                    .redirectErrorStream(true).redirectOutput(directory.resolve("cc.log").toFile()).start();
            boolean isDone = compiler.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && compiler.exitValue() == 0;
            return isDone ? new WrongClock(library) : null;
        } catch (IOException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException("interrupted while cc ran", e));
        }
    }

    /** From its next start on, the clock of {@code replica} is ahead by so much; a negative duration sets it back. */
    void set(Replica replica, Duration ahead) {
        replica.set("LD_PRELOAD", library.toString());
        replica.set("SKEW", Long.toString(ahead.toSeconds()));
    }
}
