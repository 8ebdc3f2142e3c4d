package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.awaitility.Awaitility;

/** For the {@link Demo}: runs the command {@code raft-config}, and starts each replica again that ends meanwhile. */
record DemoCommand(Path script, Cluster cluster) {

    /** @param output gets each line that the command prints */
    void run(String arguments, int expectedExitCode, Consumer<String> output) {
        List<String> line = Stream.concat(Stream.of(script.toString()), Stream.of(arguments.split(" "))).toList();
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        builder.environment().keySet().removeIf(it -> it.startsWith("RAFT_CONFIG_") || it.equals("JAVA_TOOL_OPTIONS"));
        builder.environment().put("RAFT_CONFIG_STORE",
                cluster.replicas().stream().map(it -> it.uri().toString()).collect(Collectors.joining(",")));
        Process command;
        try {
            command = Orphans.watch(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException("could not run " + script, e);
        }
        CompletableFuture<Void> printed = CompletableFuture
                .runAsync(() -> command.inputReader(StandardCharsets.UTF_8).lines().forEach(output));
        // The demo is the supervisor, as Kubernetes or systemd would be.
        Awaitility.await().atMost(Duration.ofMinutes(5)).pollInSameThread().until(() -> {
            cluster.replicas().stream().filter(it -> !it.isAlive()).forEach(Replica::start);
            return !command.isAlive() && cluster.replicas().stream().allMatch(DemoCommand::isReady);
        });
        printed.join();
        if (command.exitValue() != expectedExitCode) {
            throw new IllegalStateException("raft-config has ended with the exit code " + command.exitValue());
        }
    }

    private static boolean isReady(Replica replica) {
        try {
            return replica.get("/q/health/ready").isSuccess();
        } catch (UncheckedIOException e) {
            return false;
        }
    }
}
