package io.quarkiverse.raftconfig.benchmarks;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process with many followers. */
final class FollowersProcess {
    private static final List<String> JVM = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:MetaspaceSize=64m");

    private final Path file;
    private final Process process;
    private final BufferedReader printed;

    private FollowersProcess(Path file, Process process) {
        this.file = file;
        this.process = process;
        this.printed = process.inputReader();
    }

    /**
     * Starts followers {@code first} to {@code first + count - 1}.
     *
     * @param secret of the members
     * @param addresses of the members
     */
    static FollowersProcess start(Path directory, int first, int count, String secret, List<String> addresses)
            throws IOException {
        Path file = Files.createTempFile(directory, "followers-" + first + "-", ".shown");
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.addAll(JVM);
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), ManyFollowers.class.getName(), file.toString(),
                Integer.toString(first), Integer.toString(count)));
        line.addAll(addresses);
        ProcessBuilder builder = new ProcessBuilder(line).redirectError(log(file).toFile());
        builder.environment().put(ManyFollowers.SECRET, secret);
        return new FollowersProcess(file, builder.start());
    }

    private static Path log(Path file) {
        return file.resolveSibling(file.getFileName() + ".log");
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /** Waits until all of its followers have a state. Returns the live heap of each. */
    long awaitStates() throws IOException {
        return readHeapBytes();
    }

    /** The live heap of each of its followers. */
    long heapBytes() throws IOException {
        process.outputWriter().write("\n");
        process.outputWriter().flush();
        return readHeapBytes();
    }

    private long readHeapBytes() throws IOException {
        String line = printed.readLine();
        if (line == null) {
            throw new EOFException("a process with followers has ended: see " + log(file));
        }
        return Long.parseLong(line);
    }

    /** {@code kill -9}. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    void stop() throws IOException, InterruptedException {
        process.outputWriter().close();
        process.waitFor();
    }

    /** What its followers have shown, in order. Called when the process has ended. */
    List<Shown> shown() throws IOException {
        return Shown.read(file);
    }
}
