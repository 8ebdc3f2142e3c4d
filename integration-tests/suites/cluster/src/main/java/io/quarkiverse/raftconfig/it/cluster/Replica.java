package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.pollinterval.PollInterval;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.it.http.Api;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * One replica: a process that can be started, stopped and killed, and a data directory that outlives it. For one thread, but
 * for the HTTP calls, which any thread may make.
 */
public final class Replica implements AutoCloseable {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);
    /** Whether one that starts {@linkplain #giveWay gives way} until {@link #awaitReady} has seen it ready; needs root. */
    private static final boolean STARTS_GIVE_WAY = Boolean.getBoolean("cluster.starts-give-way");
    /** Polls take processor time from a slow start. So their interval is 10 ms and a hundredth of the time so far. */
    private static final PollInterval SLOWING = (polls, previous) -> Duration.ofNanos((long) (1e7 * Math.pow(1.01, polls)));
    private static final Predicate<String> ALSO_OF_EXECUTABLES = Pattern
            .compile("-D|-Xm|-XX:\\+(ExitOnOutOfMemoryError|PrintGC)")
            .asPredicate();

    private final String id;
    private final int httpPort;
    private final Path directory;
    private final List<String> jvmOptions;
    private final Map<String, String> settings;
    private final URI uri;
    private Path app;
    private boolean isSupervised;
    private volatile @Nullable Process process;

    /**
     * @param directory for the log of the process and, below it, its data
     * @param app the jar of the packaged application, or its native executable
     * @param settings of the process, by name; environment variables have names in upper case, or end with _proxy
     */
    public Replica(String id, int httpPort, Path directory, Path app, List<String> jvmOptions, Map<String, String> settings) {
        this.id = id;
        this.httpPort = httpPort;
        this.directory = directory;
        this.uri = URI.create("http://127.0.0.1:" + httpPort);
        this.jvmOptions = List.copyOf(jvmOptions);
        this.settings = new LinkedHashMap<>(settings);
        set("quarkus.http.host", "127.0.0.1");
        set("quarkus.http.port", Integer.toString(httpPort));
        set("quarkus.raft-config.node-id", id);
        set("quarkus.raft-config.data-dir", directory.resolve("data").toString());
        this.app = app;
    }

    /** Whether {@code app} is a native executable. It gets only those options of a JVM that it knows. */
    public static boolean isExecutable(Path app) {
        return !app.toString().endsWith(".jar");
    }

    public Path app() {
        return app;
    }

    /** From the next start on it runs this build of the application, on the same data. */
    public void useApp(Path app) {
        this.app = app;
    }

    /** Writes the archive of classes for a quick start of {@code app} now. The first such start would take long for that. */
    public void prepareFor(Path app) {
        var _ = QuickStarts.arguments(app, jvmOptions);
    }

    /**
     * From the next start on it runs in a loop of the shell, which starts it again if it fails, and logs each exit code. The
     * store may then restart it. End it with {@link #kill}.
     */
    public void supervise() {
        isSupervised = true;
        set("quarkus.raft-config.restart.supervised", "true");
        set("quarkus.raft-config.restart.drain-time", "2s");
        set("raft-config.test.good-start-seconds", "3");
    }

    /** From the next start on it has this setting. */
    public void set(String name, String value) {
        settings.put(name, value);
    }

    public String setting(String name) {
        return Objects.requireNonNull(settings.get(name), name);
    }

    /** From the next start on it does not have this setting. */
    public void unset(String name) {
        settings.remove(name);
    }

    public String id() {
        return id;
    }

    public URI uri() {
        return uri;
    }

    public int httpPort() {
        return httpPort;
    }

    /** Where it keeps its log, its snapshots and its identity; not there before the first start. */
    public Path dataDirectory() {
        return directory.resolve("data");
    }

    /** Writes a text file to the directory in which the process runs. */
    public void writeFile(String name, String content) {
        try {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.writeString(directory.resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException("could not write " + name + " for replica " + id, e);
        }
    }

    /** What the process has printed, over all its lives. */
    public Path log() {
        return directory.resolve("replica.log");
    }

    public boolean isAlive() {
        Process current = process;
        return current != null && current.isAlive();
    }

    /** Of the process, living or dead. */
    public ProcessHandle handle() {
        Process current = process;
        if (current == null) {
            throw new IllegalStateException("replica " + id + " was never started");
        }
        return current.toHandle();
    }

    /** Starts the process; it serves, if all goes well, some seconds later. */
    public void start() {
        if (isAlive()) {
            throw new IllegalStateException("replica " + id + " runs already");
        }
        var line = new ArrayList<String>();
        if (isSupervised) {
            line.addAll(List.of("sh", "-c", "until \"$@\"; do echo \"$0: exit code $?\"; sleep 1; done", "supervisor"));
        }
        if (isExecutable(app)) {
            line.add(app.toString());
            jvmOptions.stream().filter(ALSO_OF_EXECUTABLES).forEach(line::add);
        } else {
            line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            line.addAll(jvmOptions);
        }
        var builder = new ProcessBuilder(line)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        settings.forEach((name, value) -> {
            if (name.endsWith("_proxy")) {
                builder.environment().put(name, value);
            } else if (name.endsWith("secret") || name.equals(name.toUpperCase(Locale.ROOT))) {
                // A variable, or a secret: every user of a machine can see the command lines of its processes.
                builder.environment().put(name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT), value);
            } else {
                line.add("-D" + name + "=" + value);
            }
        });
        if (!isExecutable(app)) {
            line.addAll(QuickStarts.arguments(app, jvmOptions));
        }
        try {
            Files.createDirectories(directory);
            process = Orphans.watch(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException("could not start replica " + id, e);
        }
        if (STARTS_GIVE_WAY) {
            giveWay();
        }
    }

    /** {@code kill -9}, and waits until the process is gone. */
    public void kill() {
        Process current = process;
        if (current != null) {
            Orphans.kill(current);
            awaitExit(current);
        }
    }

    /** {@code SIGSTOP}: the process stands still, and its connections stay. */
    public void pause() {
        signal("-STOP");
    }

    /** {@code SIGCONT}. */
    public void resume() {
        signal("-CONT");
    }

    private void signal(String signal) {
        SystemCommand.run(handle(), "kill", signal);
    }

    /**
     * From now on the process gets only the processor time that others leave, so that it costs them as little as on a machine
     * of its own. On Linux.
     */
    public void giveWay() {
        schedule("--idle");
    }

    private void schedule(String policy) {
        SystemCommand.run(handle(), "chrt", "--all-tasks", policy, "--pid", "0");
    }

    /** {@code kill}, and waits until the process has ended in its own order. */
    public void stop() {
        Process current = process;
        if (current != null) {
            current.destroy();
            awaitExit(current);
        }
    }

    /** Takes away all that it has on disk, but its log; as a disk that is replaced. It must not run. */
    public void wipe() {
        if (isAlive()) {
            throw new IllegalStateException("replica " + id + " runs, on the disk that is to be wiped");
        }
        Cluster.delete(dataDirectory());
    }

    /** Leaves no process behind. The data stays. */
    @Override
    public void close() {
        kill();
    }

    private void awaitExit(Process current) {
        try {
            if (!current.waitFor(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                current.destroyForcibly();
                throw new IllegalStateException("replica " + id + " did not end within " + EXIT_TIMEOUT + "\n" + logTail(40));
            }
        } catch (InterruptedException e) {
            current.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while replica " + id + " ended", e);
        }
    }

    /** Waits until it answers HTTP at all, which it does once it has a state to serve. */
    public void awaitServing(Duration timeout) {
        await("answer HTTP", timeout, () -> get("/q/health/live").status() == 200);
    }

    /** Waits until its readiness check is UP. */
    public void awaitReady(Duration timeout) {
        await("become ready", timeout, () -> get("/q/health/ready").status() == 200);
        if (STARTS_GIVE_WAY) {
            schedule("--other");
        }
    }

    /** Waits until it knows a leader and has caught up. A ready node may have lost both since its start. */
    public void awaitCurrent(Duration timeout) {
        await("catch up", timeout, () -> get("/q/health/group/raft-config").status() == 200);
    }

    private void await(String what, Duration timeout, Condition condition) {
        try {
            Awaitility.await()
                    .pollDelay(Duration.ZERO).pollInterval(SLOWING)
                    .atMost(timeout)
                    .until(() -> {
                        if (!isAlive()) {
                            throw new IllegalStateException(
                                    "replica " + id + " ended before it would " + what + "\n" + logTail(60));
                        }
                        try {
                            return condition.holds();
                        } catch (UncheckedIOException notYet) {
                            return false;
                        }
                    });
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException("replica " + id + " did not " + what + " within " + timeout + "\n" + logTail(60),
                    e);
        }
    }

    public Api api() {
        return Api.at(() -> uri);
    }

    /** @throws UncheckedIOException if there is no answer */
    public Reply get(String path) {
        return ask(REQUEST_TIMEOUT, "GET", path, null);
    }

    /**
     * Writes a property; the answer may be a refusal.
     *
     * @param headers names and values, in turn
     * @throws UncheckedIOException if there is no answer: the write may have been done
     */
    public Reply put(String name, String value, String... headers) {
        return putWithin(Duration.ofSeconds(15), name, value, headers);
    }

    /** As {@link #put}, with a time after which the replica gives up waiting for the commit. */
    public Reply putWithin(Duration timeout, String name, String value, String... headers) {
        return ask(REQUEST_TIMEOUT, "PUT", "/raft-config/v1/properties/" + name + "?timeout=" + timeout.toMillis() + "ms",
                value, headers);
    }

    /**
     * Any request.
     *
     * @param patience how long to wait for an answer
     * @param body as text; null for none
     * @param headers names and values, in turn
     * @throws UncheckedIOException if there is no answer
     */
    public Reply ask(Duration patience, String method, String path, @Nullable String body, String... headers) {
        Stream<String> type = body == null ? Stream.of() : Stream.of("Content-Type", "text/plain;charset=UTF-8");
        try {
            return api().below("").within(patience).send(method + " " + path, Objects.requireNonNullElse(body, ""),
                    Stream.concat(type, Stream.of(headers)).toArray(String[]::new));
        } catch (UncheckedIOException e) {
            throw new UncheckedIOException((isAlive() ? "running" : "stopped") + " replica " + id + ": " + e.getMessage(),
                    Objects.requireNonNull(e.getCause()));
        }
    }

    /** What {@code GET /status} says. */
    public Reply status() {
        return get("/raft-config/v1/status");
    }

    /** The last {@code lines} that the process has printed. */
    public String logTail(int lines) {
        try {
            if (!Files.exists(log())) {
                return "(replica " + id + " has printed nothing)";
            }
            List<String> all = Files.readAllLines(log());
            return "--- " + log() + "\n" + String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
        } catch (IOException e) {
            return "(" + log() + " can't be read: " + e + ")";
        }
    }

    @Override
    public String toString() {
        return id;
    }

    private interface Condition {
        boolean holds();
    }
}
