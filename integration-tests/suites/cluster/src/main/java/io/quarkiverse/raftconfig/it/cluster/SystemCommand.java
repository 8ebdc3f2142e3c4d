package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A command of the operating system that does something to a process, as Java itself can't. */
public final class SystemCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private SystemCommand() {
    }

    /**
     * Runs it to its end.
     *
     * @param command to which the number of the process is added as the last argument
     * @throws IllegalStateException if it did not succeed
     */
    public static void run(ProcessHandle process, String... command) {
        List<String> line = new ArrayList<>(List.of(command));
        line.add(Long.toString(process.pid()));
        try {
            Process running = new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.INHERIT)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            if (!running.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) || running.exitValue() != 0) {
                throw new IllegalStateException("no success with " + line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("could not run " + line, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + line + " ran", e);
        }
    }
}
