package io.quarkiverse.raftconfig.it.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * The members of the ready-made store restart one by one, while {@code orders} checks writes and tries a value.
 * {@code RollingRestartsTest} has many more orders of events, in virtual time.
 */
@Tag("long")
class RestartsUnderChecksIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(RestartsUnderChecksIT.class);
    private static final String REBATE = "%25orders.prices.rebate-percent";
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration INTERVAL = Duration.ofMillis(200);

    @AutoClose
    private final Cluster store = StoreMembers.of(DIRECTORY.resolve("store"), 3);
    @AutoClose
    private final Replica orders = orders();

    @Test
    void restartsOfMembersChangeNoResult() {
        store.replicas().forEach(it -> it.set("quarkus.raft-config.checks.timeout", "20s"));
        store.start();
        orders.start();
        orders.awaitReady(Cluster.START_TIMEOUT);
        for (Replica member : store.replicas()) {
            Awaitility.await().atMost(PATIENCE).until(() -> put(member, REBATE + "?dryRun=true", "500").status() == 422);
        }

        // The service follows at least one of them when it stops.
        for (Replica member : store.replicas()) {
            restartUnderWrites(member, store.allBut(member).getFirst());
        }

        // when a value is stored while the service hangs, then the store shows that it breaks the constraint
        Replica member = store.replicas().getFirst();
        orders.pause();
        Reply unchecked = put(member, REBATE + "?timeout=6s", "500");
        orders.resume();
        assertThat(unchecked.json().path("unchecked").toString()).as(unchecked.body()).contains("orders");
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> assertThat(applications(member))
                .contains("the stored value of %orders.prices.rebate-percent is invalid", "@Max(value=100)"));
        assertThat(orders.logTail(50)).contains("RAFTCFG05460");

        // and no longer after it is corrected
        assertThat(put(member, REBATE, "5").isSuccess()).isTrue();
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> assertThat(applications(member))
                .contains("\"name\":\"orders\"").doesNotContain("is invalid"));
    }

    private void restartUnderWrites(Replica member, Replica through) {
        // given a trial whose value the service uses
        String banner = "while " + member.id() + " restarts";
        CompletableFuture<Reply> trial = inThread(() -> put(through, "shop.banner?trial=40s&unchecked=reject", banner));
        Awaitility.await().atMost(PATIENCE).pollInterval(INTERVAL)
                .until(() -> orders.get("/orders").body().startsWith(banner) || trial.isDone());

        // when the member restarts
        CompletableFuture<?> restart = inThread(() -> {
            member.stop();
            member.start();
            member.awaitReady(Cluster.START_TIMEOUT);
            return member;
        });

        // then each valid write is checked and made, and each invalid one is rejected
        Awaitility.await().atMost(Cluster.START_TIMEOUT.plus(PATIENCE)).pollInterval(INTERVAL).until(() -> {
            for (String name : List.of(REBATE, "%25prod.prices.rebate-percent")) {
                Reply valid = put(through, name + "?unchecked=reject", "10");
                assertThat(valid.isSuccess()).as(valid.body()).isTrue();
            }
            Reply invalid = put(through, REBATE, "500");
            assertThat(invalid.status()).as(invalid.body()).isEqualTo(422);
            assertThat(Integer.parseInt(orders.get("/orders/price").body())).isPositive();
            return restart.isDone() && trial.isDone();
        });
        restart.join();

        // and the trial succeeds
        assertThat(trial.join().isSuccess()).as(trial.join().body()).isTrue();
    }

    private static <T> CompletableFuture<T> inThread(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, it -> new Thread(it).start());
    }

    private Replica orders() {
        Cluster.delete(DIRECTORY.resolve("orders"));
        Replica instance = new Replica("orders", Ports.free(), DIRECTORY.resolve("orders"),
                Path.of(ThreeReplicas.required("cluster.orders")), LongLimits.JVM,
                Map.of("quarkus.raft-config.follow", StoreMembers.followed(store), "quarkus.raft-config.application", "orders",
                        "quarkus.raft-config.peer.secret",
                        store.replicas().getFirst().setting("quarkus.raft-config.peer.secret")));
        instance.set("quarkus.raft-config.data-dir", "");
        return instance;
    }

    private static String applications(Replica member) {
        return ask(member, "GET", "applications", null).body();
    }

    private static Reply put(Replica member, String nameAndQuery, String value) {
        return ask(member, "PUT", "properties/" + nameAndQuery, value);
    }

    private static Reply ask(Replica member, String method, String path, @Nullable String body) {
        String credentials = Base64.getEncoder().encodeToString("admin:of-admin".getBytes(StandardCharsets.UTF_8));
        return member.ask(PATIENCE, method, "/raft-config/v1/" + path, body, "Authorization", "Basic " + credentials);
    }
}
