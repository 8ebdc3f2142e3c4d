package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static io.quarkiverse.raftconfig.it.cluster.kubernetes.StoreOnKubernetes.PATIENCE;
import static io.quarkiverse.raftconfig.it.cluster.kubernetes.StoreOnKubernetes.SERVICES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.restassured.path.json.JsonPath;

/**
 * {@code k8s/store} and services with generated manifests on a real Kubernetes, by the commands of
 * {@code docs/reference/kubernetes.md}.
 */
@Tag("kubernetes")
class KubernetesStoreIT {
    private static final List<String> CHANGES = List.of(
            "raft-config set quarkus.rest-client.bank.url https://bank.example.com --app orders --trial",
            "raft-config set sync.every banana --app orders");
    private static final String TOKENS = "raft-config token list --app orders --json";

    private static StoreOnKubernetes store;

    @BeforeAll
    static void deployTheStore() throws IOException {
        store = new StoreOnKubernetes();
        store.prepare();
        store.deployWithKustomize();
    }

    @AfterAll
    static void stop() {
        if (store != null) {
            store.close();
        }
    }

    @Test
    void noRequestFailsWhileValuesTheStoreAndAServiceChange() throws IOException {
        // given two services with a client of the same name, under requests
        store.deploy("deployment", "orders");
        store.deploy("deployment", "billing");
        try (ServiceReads billing = store.reads("shop", "billing")) {
            try (ServiceReads orders = store.reads("shop", "orders")) {
                // when the address of one is tried, then it is stored
                awaitChecks();
                assertThat(store.asAdmin(CHANGES.get(0).replace("https://bank.example.com", "http://localhost:8080/banks/new")))
                        .contains("Revision ", "HTTP requests");

                // when it gets a schedule that it can't use, then it rejects that
                awaitChecks();
                assertThat(store.asAdmin(CHANGES.get(1).strip() + " || echo exit code $?")).contains("exit code 1", "Rejected",
                        "sync.every");

                // when the store is updated, then the service has noticed nothing but its new address
                store.edit("newTag: \"1\"", "newTag: \"2\"");
                store.shell(StorePage.blocks("Update the store").getFirst());
                assertThat(store.shell("kubectl -n config get pod raft-config-0 -o jsonpath={.spec.containers[0].image}"))
                        .endsWith(":2");
                System.out.println("orders: " + orders.answers());
                assertThat(orders.answers()).containsOnlyKeys("old", "new");
            }

            // when it is scaled to 0 and back, then it starts with the stored address
            store.shell("""
                    kubectl -n shop scale deployment/orders --replicas=0
                    kubectl -n shop wait --for=delete pod --selector=app.kubernetes.io/name=orders --timeout=2m
                    kubectl -n shop scale deployment/orders --replicas=2
                    kubectl -n shop rollout status deployment/orders""");
            assertThat(store.bankOf("shop", "orders")).isEqualTo("new");

            // and the other service has kept its own all the time
            System.out.println("billing: " + billing.answers());
            assertThat(billing.answers()).containsOnlyKeys("old");
        }
    }

    @Test
    void aFollowerThatIsAStatefulSetStartsAndCanBeEvicted() {
        store.deploy("statefulset", "archive");
        String uid = "kubectl -n shop get pod archive-0 -o jsonpath={.metadata.uid}";
        String first = store.shell(uid);

        store.kubernetes().evict("shop", "archive-0");

        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(store.shell(uid)).isNotEqualTo(first));
        assertThat(store.bankOf("shop", "archive")).isEqualTo("old");
    }

    @Test
    void aValueThatStopsTheStartIsReportedAndItsRollbackLetsTheUpdateFinish() {
        // given a service in a namespace of its own
        Path target = SERVICES.resolve("orders");
        store.kubernetes().images("orders", target.resolve("quarkus-app"));
        store.shell("kubectl create namespace office");
        try {
            store.asAdmin("token office orders");
            store.shell("""
                    kubectl -n office apply -f '%s/kubernetes/kubernetes.yml'
                    kubectl -n office rollout status deployment/orders""".formatted(target));
            assertThat(store.bankOf("office", "orders")).isIn("old", "new");
            String[] oldPods = store.shell("kubectl -n office get pods -o name").strip().split("\\s+");

            // when it is updated with a value that stops its start, then the store says so
            store.asAdmin("raft-config set payments.zone Europe/Hamburg --app orders --accept unchecked");
            store.shell("kubectl -n office rollout restart deployment/orders");
            String status = await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(3))
                    .until(() -> store.asAdmin("raft-config status || true"), it -> it.contains("To roll back: "));
            assertThat(status).contains("of orders ha", "Don't restart", "%orders.payments.zone")
                    .doesNotContain("orders: needs a restart");

            // and the old pods still serve
            assertThat(store.shell("kubectl -n office get pods -o name")).contains(oldPods);
            assertThat(store.bankOf("office", "orders")).isIn("old", "new");

            // when the rollback that it offers is made, then the update finishes, and the warning ends
            String rollback = status.replaceFirst("(?s).*?To roll back: ([^\n]*).*", "$1");
            // A pod that is just starting may be too slow for the check of the rollback.
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(3))
                    .until(() -> store.asAdmin(rollback + " --yes && echo rolled back || true").contains("rolled back"));
            store.shell("kubectl -n office rollout status deployment/orders");
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(3)).until(
                    () -> store.asAdmin("raft-config status || true"),
                    it -> it.contains("APPLICATION") && !it.contains("Don't restart"));
        } finally {
            store.shell("kubectl delete namespace office");
        }
    }

    @Test
    void theNightlyBackupCanLogIn() {
        store.shell("kubectl -n config create job backup --from=cronjob/raft-config-backup");

        assertThat(store.shell("kubectl -n config wait --for=condition=complete job/backup --timeout=2m"))
                .contains("condition met");
    }

    @Test
    void theScriptKeepsTheSecretsAndGivesAKeyOnlyToANewStore() {
        String secrets = "kubectl -n config get secrets -o jsonpath={.items[*].data}";
        String before = store.shell(secrets);
        store.shell("k8s/store/secrets");
        assertThat(store.shell(secrets)).isEqualTo(before).contains("\"key\"");

        // A store of an earlier version has a peer secret, and no key.
        assertThat(
                store.shell(
                        """
                                mkdir k8s/earlier && cp k8s/store/secrets k8s/earlier && echo 'namespace: earlier' > k8s/earlier/kustomization.yaml
                                kubectl create namespace earlier
                                kubectl -n earlier create secret generic raft-config-peers --from-literal=secret=earlier
                                k8s/earlier/secrets
                                kubectl -n earlier get secrets"""))
                .contains("raft-config-env").doesNotContain("raft-config-secrets-key");
    }

    @Test
    void noRequestFailsWhileServicesMoveFromTheSharedTokenToTheirOwn() throws IOException {
        // given two services in one namespace, whose three pods have the shared token, under requests
        store.shell("k8s/store/secrets warehouse");
        deployWithPause("orders");
        deployWithPause("billing");
        awaitSharedToken(3);
        try (ServiceReads orders = store.reads("warehouse", "orders");
                ServiceReads billing = store.reads("warehouse", "billing")) {
            // when each gets a token of its own
            String move = StorePage.blocks("Replace a token").getFirst().replace("shop", "warehouse");
            String old = idOfNewestToken(store.asAdmin(move));
            store.asAdmin(move.replace("orders", "billing"));
            awaitSharedToken(0);

            // when that of one is replaced, and withdrawn
            assertThat(idOfNewestToken(store.asAdmin(move))).isNotEqualTo(old);
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> JsonPath
                    .from(store.asAdmin(TOKENS))
                    .getInt("tokens.find { it.id == '" + old + "' }.instances") == 0);
            assertThat(store.asAdmin(StorePage.blocks("Replace a token").get(2).replace("3fa9c1d2e07b55aa", old)))
                    .contains("is withdrawn");

            // when the shared token is turned off
            store.shell(StorePage.blocks("Move from the shared token").getFirst().replace("shop", "warehouse"));
            store.shell(StorePage.blocks("Update the store").getFirst());

            // then both still get changes, and no request has failed
            store.asAdmin(
                    "raft-config set quarkus.rest-client.bank.url http://localhost:8080/banks/new --app billing --accept unchecked");
            await().atMost(PATIENCE).until(() -> billing.answers().containsKey("new"));
            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1))
                    .until(() -> store.asAdmin(TOKENS).contains("\"inUse\":true"));
            System.out.println("orders: " + orders.answers() + ", billing: " + billing.answers());
            assertThat(orders.answers().keySet()).isSubsetOf("old", "new");
            assertThat(billing.answers()).containsOnlyKeys("old", "new");
        } finally {
            store.asAdmin("raft-config unset quarkus.rest-client.bank.url --app billing --accept unchecked || true");
            store.shell("kubectl delete namespace warehouse");
        }
    }

    private static String idOfNewestToken(String output) {
        return output.strip().replaceFirst("(?s).*\n(\\w+) .*", "$1");
    }

    private static void awaitSharedToken(int instances) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1))
                .until(() -> JsonPath.from(store.asAdmin("raft-config status --json || true"))
                        .getInt("running.sharedToken") == instances);
    }

    /** Without a pause before its stop, any pod loses requests during an update. */
    private static void deployWithPause(String name) {
        Path target = SERVICES.resolve(name);
        store.kubernetes().images(name, target.resolve("quarkus-app"));
        store.shell(
                """
                        kubectl -n warehouse apply -f '%1$s/kubernetes/kubernetes.yml'
                        kubectl -n warehouse patch deployment %2$s --type=json -p '[{"op": "add",
                          "path": "/spec/template/spec/containers/0/lifecycle", "value": {"preStop": {"exec": {"command": ["sleep", "5"]}}}}]'
                        kubectl -n warehouse rollout status deployment/%2$s"""
                        .formatted(target, name));
        store.bankOf("warehouse", name);
    }

    /** On a busy machine, a new pod needs more than the second that a check may take, and is then not asked for a while. */
    private static void awaitChecks() {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).during(Duration.ofSeconds(5))
                .until(() -> store.asAdmin("raft-config set sync.every never --app orders --dry-run || true")
                        .contains("Rejected"));
    }
}
