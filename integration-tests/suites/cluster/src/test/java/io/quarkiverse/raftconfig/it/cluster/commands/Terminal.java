package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;

/** A shell that stays open, unlike {@link Shell}: later commands have the directory, variables and jobs of earlier ones. */
final class Terminal implements AutoCloseable {
    /** A command may be the first build in a clone. */
    private static final Duration PATIENCE = Duration.ofMinutes(20);

    private final Process bash;
    private final Path files;
    private final Deque<Long> servers = new ArrayDeque<>();
    private int commandCount;

    /** @param files where each command and its output are kept */
    Terminal(Path directory, Path files, Map<String, String> variables) throws IOException {
        this.files = Files.createDirectories(files);
        ProcessBuilder builder = new ProcessBuilder("bash").directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(files.resolve("bash.txt").toFile());
        builder.environment().keySet().removeIf(it -> it.matches("GIT_.*|RAFT_CONFIG_.*|QUARKUS_.*"));
        builder.environment().putAll(variables);
        bash = Orphans.watch(builder.start());
    }

    /** The exit code is that of the last command. */
    Shell.Run run(String commands) throws IOException {
        Path script = script(commands);
        Path exitCode = Path.of(script + ".exit");
        type("source '%s' < /dev/null >> '%s' 2>&1; echo $? > '%s'".formatted(script, outputOf(script), exitCode));
        return new Shell.Run((int) awaitNumber(exitCode), read(outputOf(script)));
    }

    /** Starts a server as in another terminal, and returns its output when that is complete, or when the server has ended. */
    String start(String commands, Predicate<String> isComplete) throws IOException {
        Path script = script(commands);
        Path pid = Path.of(script + ".pid");
        // With job control, the server gets a process group of its own.
        type("set -m; (source '%s') < /dev/null >> '%s' 2>&1 &".formatted(script, outputOf(script)));
        type("echo $! > '%s'; set +m".formatted(pid));
        long server = awaitNumber(pid);
        servers.push(server);
        return soon().atMost(PATIENCE).until(() -> read(outputOf(script)),
                it -> isComplete.test(it) || ProcessHandle.of(server).isEmpty());
    }

    /** Stops the newest server. It gets SIGTERM, because all processes of a build in the background ignore SIGINT. */
    void interrupt() throws IOException {
        long server = servers.pop();
        List<ProcessHandle> processes = ProcessHandle.of(server).stream().flatMap(ProcessHandle::descendants).toList();
        type("kill -- -" + server);
        soon().until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Override
    public void close() {
        List<ProcessHandle> processes = bash.descendants().toList();
        bash.destroyForcibly();
        processes.forEach(ProcessHandle::destroyForcibly);
    }

    private Path script(String commands) throws IOException {
        Path script = files.resolve(String.format(Locale.ROOT, "%02d.sh", ++commandCount));
        Files.writeString(outputOf(script), "");
        return Files.writeString(script, commands);
    }

    private void type(String line) throws IOException {
        bash.getOutputStream().write((line + "\n").getBytes(UTF_8));
        bash.getOutputStream().flush();
    }

    private static long awaitNumber(Path file) throws IOException {
        soon().atMost(PATIENCE).until(() -> Files.exists(file) && read(file).endsWith("\n"));
        return Long.parseLong(read(file).strip());
    }

    private static Path outputOf(Path script) {
        return Path.of(script + ".txt");
    }

    /** A file that is being written may end within a character. */
    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }
}
