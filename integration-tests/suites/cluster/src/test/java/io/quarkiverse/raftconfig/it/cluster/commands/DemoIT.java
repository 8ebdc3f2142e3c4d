package io.quarkiverse.raftconfig.it.cluster.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.cluster.Orphans;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;

/** The demo, as a newcomer sees it. */
@Tag("processes")
class DemoIT {
    private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

    @Test
    void showsChangesRejectsBadOnesAndOutlivesItsLeader(@TempDir Path directory) throws Exception {
        // when the demo is run to its end
        Run run = demo(directory, "--exit");

        // then its output describes every step
        assertThat(run.exit).as(run.transcript).isZero();
        assertThat(run.transcript).containsSubsequence(
                "1  Three replicas of the shop form a cluster", "leader",
                "2  A change", "two cups cost 24.90 EUR",
                "3  A value", "--restart", "All 3 instances use revision", "two cups cost 24.90 CHF",
                "4  A value", "did not start", "has undone", "all three replicas are ready again",
                "5  The service orders", "orders-2", "no disk", "orders-2  offers 20 % off",
                "6  A typo", "422", "must be a duration", "orders.Payments#timeout",
                "7  A wrong address", "422", "requests fail", "never stored",
                "8  A feature flag", "= 20%", "orders-2", "#", "= 50%", "orders-2", "#",
                "9  kill -9", "leads now", "two cups cost 23.65 CHF", "orders-2  offers 25 % off",
                "orders-2  /q/health: leader ",
                "All replicas stopped.");

        // and has the lines that the README shows for its first command
        Tutorial.Step first = Tutorial.read("README.md").steps().getFirst();
        assertThat(first.commands()).isEqualTo("./demo\n");
        assertThat(run.transcript.lines().map(String::strip)).containsSubsequence(
                Objects.requireNonNull(first.output()).lines().filter(it -> !it.equals("…")).map(String::strip).toList());

        // and the wrong address has reached only one instance
        assertThat(run.transcript).containsOnlyOnce(" 0 payments failed");

        // and no replica is left behind
        var pids = Pattern.compile("pid (\\d+)").matcher(run.transcript).results().map(match -> Long.valueOf(match.group(1)))
                .toList();
        assertThat(pids).hasSize(5).noneMatch(pid -> ProcessHandle.of(pid).isPresent());
    }

    @Test
    void namesThePortThatIsTaken(@TempDir Path directory) throws Exception {
        // given a port in use
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // when the demo is asked to use it
            Run run = demo(directory, "--exit", "--port", Integer.toString(taken.getLocalPort()));

            // then it reports that, and what to do
            assertThat(run.exit).isEqualTo(1);
            assertThat(run.transcript).contains("port " + taken.getLocalPort() + " of 127.0.0.1 is taken", "--port");
        }
    }

    private static Run demo(Path directory, String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(ROOT.resolve("demo").toString(), "--no-build"));
        command.addAll(List.of(arguments));
        Path transcript = directory.resolve("transcript.txt");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(transcript.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        LongLimits.passTo(builder);
        Process process = Orphans.watch(builder.start());
        if (!process.waitFor(10, TimeUnit.MINUTES)) {
            // Its shutdown hook ends the replicas.
            process.destroy();
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            throw new AssertionError("the demo did not end by itself:\n" + Files.readString(transcript));
        }
        return new Run(process.exitValue(), Files.readString(transcript, StandardCharsets.UTF_8));
    }

    private record Run(int exit, String transcript) {
    }
}
