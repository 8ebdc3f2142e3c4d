package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/** {@code raft-config set --restart} for services with generated manifests, under requests and writes that nobody repeats. */
@Tag("kubernetes")
class KubernetesRestartIT {
    private static final Duration TWENTY_A_SECOND = Duration.ofMillis(50);
    /** An undo needs its revision, and twenty writes a second would push it out of the history within 50 seconds. */
    private static final Duration FOUR_A_SECOND = Duration.ofMillis(250);
    /** The first writes to new JVMs are slow. */
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    private static final int ATTEMPTS = 5;
    private static final String ZONE = "/zone";
    private static final String DEPLOYED = "UTC";
    private static final String GOOD = "Europe/Paris";
    private static final String BAD = "Europe/Hamburg";
    /** The shop starts with it, but fails its liveness check. */
    private static final String NOT_LIVE = "+01:00";

    private static StoreOnKubernetes store;
    private static Kubernetes kubernetes;

    @BeforeAll
    static void start() {
        store = new StoreOnKubernetes();
        kubernetes = store.kubernetes();
    }

    @AfterAll
    static void stop() {
        if (store != null) {
            store.close();
        }
    }

    @Test
    void threeMembersRestartWithoutAFailedRequest() throws IOException {
        // given an embedded store of three, under requests and writes
        Path packaged = Path.of(ThreeReplicas.required("cluster.embedded")).toAbsolutePath().resolveSibling("");
        kubernetes.images("embedded", packaged);
        KubernetesShop shop = new KubernetesShop(kubernetes, "embedded");
        shop.addSecretsKeyAndAdminPassword();
        shop.apply(kubernetes.generated(packaged.resolveSibling(""), "embedded:1"));
        shop.awaitMembers(3, 0);
        ServicePods pods = new ServicePods(kubernetes, "embedded", "shop", 3);
        Admin admin = new Admin(shop.service("shop"), shop.adminPassword());
        try (ServiceReads reads = new ServiceReads(kubernetes, shop.service("shop"), ZONE, TWENTY_A_SECOND)) {
            // and new pods, so that the kubelet does not delay their first restart
            admin.underWrites("shop: rollout restart", TWENTY_A_SECOND, shop::restart);
            // as well as the rollout that would notice a late death, to compare the times
            shop.kubectl("patch", "statefulset/shop", "-p", "{\"spec\": {\"minReadySeconds\": 30}}");
            admin.underWrites("shop: rollout restart with minReadySeconds", TWENTY_A_SECOND, shop::restart);
            Map<String, Integer> before = reads.answers();

            // when values are set with --restart, then the good one reaches all, and each bad one is undone
            aGoodValueReachesAll(admin, "shop.zone", pods);
            aBadValueReachesOneAndIsUndone(admin, "shop.zone", NOT_LIVE, pods);
            aBadValueReachesOneAndIsUndone(admin, "shop.zone", BAD, pods);

            // and no request has failed
            assertNoFailureSince(before, reads);
        } finally {
            shop.stop();
        }
    }

    @Test
    void sixFollowersRestartWithoutAFailedRequest() throws IOException {
        // given a Deployment of six that follows the ready-made store, under requests and writes
        store.prepare();
        store.deployWithKustomize();
        store.deploy("deployment", "kiosk");
        ServicePods pods = new ServicePods(kubernetes, "shop", "kiosk", 6);
        String password = store.shell(
                "kubectl -n config get secret raft-config-env -o go-template='{{.data.ADMIN_PASSWORD | base64decode}}'");
        Admin admin = new Admin(store.address("config", "raft-config"), password);
        String zone = "--app kiosk payments.zone";
        try (ServiceReads reads = new ServiceReads(kubernetes, store.address("shop", "kiosk"), ZONE, TWENTY_A_SECOND)) {
            // when values are set with --restart, then the good one reaches all, and the bad one is undone
            aGoodValueReachesAll(admin, zone, pods);
            aBadValueReachesOneAndIsUndone(admin, zone, BAD, pods);

            // and no request has failed
            assertNoFailureSince(Map.of(), reads);
        } finally {
            store.shell("kubectl delete namespace shop; kubectl -n config delete statefulset raft-config --cascade=foreground");
        }
    }

    /** @param property with the options that choose its application */
    private static void aGoodValueReachesAll(Admin admin, String property, ServicePods pods) {
        Map<String, Integer> before = pods.restarts();

        Map<String, Integer> failedWrites = admin.underWrites(pods.name() + ": a good value", TWENTY_A_SECOND, () -> {
            assertThat(admin.setWithRestart(property, GOOD)).endsWith("exit code 0");
            pods.awaitReady();
        });

        assertThat(pods.answers(ZONE)).containsOnly(GOOD);
        assertThat(pods.restartsSince(before)).containsOnly(1);
        assertThat(failedWrites).isEmpty();
    }

    private static void aBadValueReachesOneAndIsUndone(Admin admin, String property, String value, ServicePods pods) {
        Map<String, Integer> before = pods.restarts();

        Map<String, Integer> failedWrites = admin.underWrites(pods.name() + ": " + value, FOUR_A_SECOND, () -> {
            assertThat(admin.setWithRestart(property, value)).contains("has undone")
                    .endsWith("exit code 8");
            pods.awaitReady();
        });

        assertThat(admin.command("get " + property)).contains(GOOD);
        assertThat(pods.answers(ZONE)).containsOnly(GOOD);
        assertThat(pods.restartsSince(before)).filteredOn(it -> it > 0).hasSize(1);
        assertThat(failedWrites).isEmpty();
    }

    private static void assertNoFailureSince(Map<String, Integer> before, ServiceReads reads) {
        Map<String, Integer> answers = reads.answersSince(before);
        System.out.println("answers before the first value: " + before + ", and since: " + answers);
        assertThat(answers.keySet()).contains(DEPLOYED, GOOD).isSubsetOf(DEPLOYED, GOOD, NOT_LIVE);
    }

    /** Uses the store through the Service of its members. */
    private record Admin(String address, String password) {

        /** Returns the output of the real command, and then its exit code. */
        String command(String arguments) {
            String output = kubernetes.run("env", "RAFT_CONFIG_STORE=http://" + address, "RAFT_CONFIG_INSECURE=true",
                    "RAFT_CONFIG_USER=admin", "RAFT_CONFIG_PASSWORD=" + password, "sh", "-c",
                    "timeout 900 \"$0\" " + arguments + " < /dev/null; echo exit code $?",
                    StorePage.ROOT.resolve("cli/raft-config").toString());
            System.out.print("$ raft-config " + arguments + "\n" + output);
            return output.strip();
        }

        /** Repeats a write that the pods were too slow to check, as the command advises. */
        String setWithRestart(String property, String value) {
            String arguments = "set " + property + " " + value + " --restart";
            String output = command(arguments);
            for (int i = 1; i < ATTEMPTS && output.contains("have not checked the values"); i++) {
                output = command(arguments);
            }
            return output;
        }

        /** Returns the failed writes. The time of {@code event} is only printed, because it depends on the machine. */
        Map<String, Integer> underWrites(String what, Duration interval, Runnable event) {
            try (ServiceWrites writes = new ServiceWrites(kubernetes, address, "admin:" + password, interval, "load.slot-")) {
                writes.awaitMore((int) WARM_UP.dividedBy(interval));
                writes.during(what, () -> {
                    long begunAt = System.nanoTime();
                    event.run();
                    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
                    KubernetesShop.print(what + " (load " + Math.round(load) + "): all pods are ready", begunAt);
                });
                return writes.failures();
            }
        }
    }
}
