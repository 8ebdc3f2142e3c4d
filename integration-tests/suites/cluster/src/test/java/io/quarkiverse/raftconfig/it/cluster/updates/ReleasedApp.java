package io.quarkiverse.raftconfig.it.cluster.updates;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The application as the released version builds it, from this repository's history. It is built once, and kept in the user's
 * cache. {@code .ci/part} runs this file alone, so it uses only the JDK.
 */
final class ReleasedApp {
    private static final Path CACHE = Path.of(System.getProperty("user.home"), ".cache", "quarkus-raft-config", "released");
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);
    /** {@code package} installs nothing: the modules of the released version find each other in the reactor. */
    private static final List<String> BUILD = List.of("./mvnw", "-B", "package", "-pl", "integration-tests/app", "-am",
            "-Dquickly", "-Dmaven.test.skip", "-DskipExtensionValidation", "-Dformatter.skip", "-Dimpsort.skip");

    private final String commit;
    private final Path directory;
    private final Path log;

    private ReleasedApp(String commit, Path directory) {
        this.commit = commit;
        this.directory = directory;
        this.log = directory.resolve("build.log");
    }

    /** Builds a commit before the tests need it. Run it in the root of the repository. */
    public static void main(String[] commit) {
        jar(Path.of("."), commit[0]);
    }

    /** The packaged application. Fails the test, with the reason, if it can't be built. */
    static Path jar() {
        return jar(Path.of("..", "..", ".."), Objects.requireNonNull(System.getProperty("released.commit"), "released.commit"));
    }

    private static Path jar(Path repository, String commit) {
        Path directory = CACHE.resolve(commit).toAbsolutePath();
        Path app = directory.resolve("quarkus-app");
        try (FileChannel lock = FileChannel.open(Files.createDirectories(directory).resolve("lock"), CREATE, WRITE)) {
            // Another JVM of the tests may be building it.
            var _ = lock.lock();
            if (!Files.exists(app)) {
                new ReleasedApp(commit, directory).build(repository, app);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("could not build the released version in " + directory, e);
        }
        return app.resolve("quarkus-run.jar");
    }

    private void build(Path repository, Path app) throws IOException {
        Path source = directory.resolve("source");
        Path archive = source.resolve("source.tar");
        run(directory, List.of("rm", "-rf", "source"));
        Files.createDirectories(source);
        Files.deleteIfExists(log);
        if (!run(repository, List.of("git", "archive", "--output=" + archive, commit))) {
            throw new IOException(
                    "commit " + commit + " is not in the git history. In a shallow clone, run: git fetch --unshallow");
        }
        System.out.printf("building the released version, commit %s; its output goes to %s%n", commit, log);
        if (!run(source, List.of("tar", "-xf", archive.toString())) || !run(source, BUILD)) {
            throw new IOException("commit " + commit + " could not be built. See " + log + ", and run this in " + source + ": "
                    + String.join(" ", BUILD));
        }
        // Only a complete build gets the name under which the next run looks for it.
        Files.move(source.resolve("integration-tests/app/target/quarkus-app"), app);
        run(directory, List.of("rm", "-rf", "source"));
    }

    /** @return whether it succeeded */
    private boolean run(Path where, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(where.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // The options of this run must not get into a build that later runs use.
        builder.environment().remove("MAVEN_ARGS");
        builder.environment().remove("CI");
        Process process = builder.start();
        try {
            return process.waitFor(BUILD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) && process.exitValue() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + command + " ran", e);
        } finally {
            process.destroy();
        }
    }
}
