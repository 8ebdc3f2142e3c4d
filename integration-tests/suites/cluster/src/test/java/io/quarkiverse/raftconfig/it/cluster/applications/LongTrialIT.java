package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** The command tries a value for 15 minutes, through an nginx that closes a connection after a silent minute. */
@Tag("long")
class LongTrialIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(LongTrialIT.class);
    private static final Duration TRIAL = Duration.ofMinutes(15);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @AutoClose
    private final Cluster store = StoreMembers.of(DIRECTORY.resolve("store"), 3);
    @AutoClose
    private final Replica orders = orders();
    @AutoClose("shutdownNow")
    private final ScheduledExecutorService customers = Executors.newSingleThreadScheduledExecutor();

    @Test
    void itOutlastsTheProxyAndTheRestartOfTheOtherMembers(@TempDir Path home) throws IOException, InterruptedException {
        // given a service with customers, and a proxy for one member
        store.start();
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
        var _ = customers.scheduleWithFixedDelay(() -> orders.get("/orders"), 0, 500, TimeUnit.MILLISECONDS);
        Replica coordinator = store.replicas().getFirst();
        int port = Ports.free();
        Shell shell = new Shell(home);
        Map.of("RAFT_CONFIG_STORE", "http://127.0.0.1:" + port, "RAFT_CONFIG_USER", "admin", "RAFT_CONFIG_PASSWORD", "of-admin")
                .forEach(shell::set);
        Files.writeString(home.resolve("nginx.conf"), nginxConfiguration(port, coordinator));
        Process nginx = shell.start("PATH=$PATH:/usr/sbin exec nginx -p . -e error.log -c nginx.conf",
                home.resolve("nginx.txt"));
        Path output = home.resolve("command.txt");
        Process command = null;
        try {
            Awaitility.await().atMost(PATIENCE).until(() -> shell.run("raft-config status").output().contains("orders"));

            // when the other members restart while the service uses the value
            long beganNanos = System.nanoTime();
            command = shell.start("exec raft-config set shop.banner Tried --app orders --trial 15m", output);
            Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1))
                    .until(() -> orders.get("/orders").body().startsWith("Tried"));
            for (Replica member : store.allBut(coordinator)) {
                member.stop();
                member.start();
                member.awaitReady(Cluster.START_TIMEOUT);
            }

            // then the one trial passes
            assertThat(command.waitFor(TRIAL.plus(PATIENCE).toSeconds(), TimeUnit.SECONDS)).isTrue();
            System.out.println(Files.readString(output));
            assertThat(new Shell.Run(command.exitValue(), Files.readString(output)).success())
                    .contains("1 healthy", "Revision ")
                    .containsPattern("\\d{3,} HTTP requests on 1 route,").doesNotContain("interrupted");
            assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isGreaterThan(TRIAL);
        } finally {
            Stream.concat(Stream.of(nginx), Stream.ofNullable(command)).forEach(Process::destroy);
        }
    }

    /** It sets no timeout and no option for buffers. */
    private static String nginxConfiguration(int port, Replica member) {
        String temporary = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(it -> it + "_temp_path " + it + ";\n").collect(Collectors.joining());
        return "pid nginx.pid; daemon off; master_process off; events {}\nhttp { access_log off; " + temporary
                + "server { listen 127.0.0.1:" + port + "; location / { proxy_pass http://" + member.uri().getAuthority()
                + "; } } }\n";
    }

    private Replica orders() {
        Cluster.delete(DIRECTORY.resolve("orders"));
        // The service begins at a member that restarts.
        List<Replica> members = store.replicas();
        Replica instance = new Replica("orders", Ports.free(), DIRECTORY.resolve("orders"),
                Path.of(ThreeReplicas.required("cluster.orders")), LongLimits.JVM,
                Map.of("quarkus.raft-config.follow", StoreMembers.followed(store).split(",", 2)[1],
                        "quarkus.raft-config.application", "orders", "quarkus.raft-config.peer.secret",
                        members.getFirst().setting("quarkus.raft-config.peer.secret")));
        instance.set("quarkus.raft-config.data-dir", "");
        return instance;
    }
}
