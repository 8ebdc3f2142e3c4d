package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static io.quarkiverse.raftconfig.it.cluster.kubernetes.StoreOnKubernetes.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.restassured.path.json.JsonPath;

/** {@code k8s/chart} on a real Kubernetes, by the commands of {@code docs/how-to/store.md}. */
@Tag("kubernetes")
class KubernetesHelmIT {

    private static final String VALUES = block("Install it with Helm", 1).replace("registry.example.com", "docker.io/library");
    private static final String KEYS = "kubectl -n config get secret raft-config-peers raft-config-secrets-key raft-config-env "
            + "raft-config-backup -o jsonpath={.items[*].data}";
    private static final String BANK = "quarkus.rest-client.bank.url";

    private static StoreOnKubernetes store;

    @BeforeAll
    static void start() throws IOException {
        store = new StoreOnKubernetes();
        store.prepare();
        // A pod that requests no processor time gets none while the members keep the machine busy.
        store.write("requests.yaml", """
                {apiVersion: v1, kind: LimitRange, metadata: {name: cpu, namespace: shop},
                 spec: {limits: [{type: Container, defaultRequest: {cpu: 250m}}]}}""");
        store.shell("kubectl apply -f requests.yaml");
    }

    @AfterAll
    static void stop() {
        if (store != null) {
            store.close();
        }
    }

    @BeforeEach
    void writeValues() throws IOException {
        store.write("values.yaml", VALUES);
    }

    /** The members would delay their stop, to keep their majority. */
    @AfterEach
    void deleteTheStore() {
        store.shell("""
                kubectl -n shop delete deployment,secret --all
                kubectl delete namespace config --wait=false --ignore-not-found
                kubectl -n config delete statefulset --all
                kubectl -n config delete pod --all --force --grace-period=0
                kubectl wait --for=delete namespace/config --timeout=4m""");
    }

    @Test
    void theStoreKeepsItsSecretsFromInstallToUninstallAndBack() throws IOException {
        // given a store with a secret, and a service that uses it
        String notes = store.shell(block("Install it with Helm", 2));
        System.out.println(notes);
        assertThat(notes).contains("port-forward service/raft-config 8090:80", "follow=raft-config-peers.config:7431");
        String keys = store.shell(KEYS);
        store.deploy("deployment", "orders");
        store.asAdmin(
                "echo http://localhost:8080/banks/new | raft-config set " + BANK + " --app orders --secret --accept unchecked");
        await().atMost(PATIENCE).during(Duration.ofSeconds(2)).until(() -> store.bankOf("shop", "orders").equals("new"));

        try (ServiceReads reads = store.reads("shop", "orders");
                ServiceWrites writes = new ServiceWrites(store.kubernetes(), store.address("config", "raft-config"), login())) {
            // when it gets another image and another setting, then no request to it or to the service fails
            store.write("values.yaml", VALUES.replace("tag: \"1\"", "tag: \"2\"").replace("production", "upgraded"));
            writes.during("upgrade", () -> store.shell(block("Change a setting, or upgrade", 1)));
            System.out.println("orders: " + reads.answers());
            assertThat(writes.failures()).isEmpty();
            assertThat(reads.answers()).containsOnlyKeys("new");
        }
        assertThat(store.shell("kubectl -n config get pods --selector=app.kubernetes.io/name=raft-config "
                + "-o jsonpath={.items[*].spec.containers[0].image}").split(" ", -1)).hasSize(3)
                .allMatch(it -> it.endsWith(":2"));
        assertThat(status().getString("storeName")).isEqualTo("upgraded");

        // when it is scaled to five and back, then the new members get its values
        store.shell(block("Scale on Kubernetes", 0));
        await().atMost(PATIENCE).until(() -> status().getList("membership.learners").size() == 2);
        assertThat(store.asAdmin("raft-config status")).contains("raft-config-3", "raft-config-4");
        store.shell(block("Change a setting, or upgrade", 1));
        store.shell("kubectl -n config wait --for=delete pod/raft-config-3 pod/raft-config-4 --timeout=4m");

        // when it is uninstalled, then its keys, volumes and backups remain
        store.shell("""
                kubectl -n config create job backup --from=cronjob/raft-config-backup
                kubectl -n config wait --for=condition=complete job/backup --timeout=2m""");
        store.shell(block("Uninstall", 0));
        store.shell("kubectl -n config wait --for=delete pod --selector=app.kubernetes.io/name=raft-config --timeout=4m");
        assertThat(store.shell("kubectl -n config get statefulset,service,cronjob,configmap,serviceaccount,role -o name"))
                .doesNotContain("raft-config");
        assertThat(store.shell("kubectl -n config get pvc -o name")).contains("data-raft-config-0");
        store.shell(block("Get a backup out of its volume", 0));
        assertThat(store.shell("head -c 8 store.backup")).isEqualTo("RAFTCFBK");

        // when it is installed again, then a new pod of the service connects with the old token, and reads the secret
        store.shell(block("Install it with Helm", 2));
        assertThat(store.shell(KEYS)).isEqualTo(keys);
        store.shell("""
                kubectl -n shop scale deployment/orders --replicas=0
                kubectl -n shop wait --for=delete pod --selector=app.kubernetes.io/name=orders --timeout=2m
                kubectl -n shop scale deployment/orders --replicas=1""");
        assertThat(store.bankOf("shop", "orders")).isEqualTo("new");
    }

    @Test
    void threeUpgradesUnderWritesAndTrialsChangeNoResult() {
        // given a store with the defaults of the chart, and a service that has customers and checks each write
        store.shell(block("Install it with Helm", 2));
        store.deploy("deployment", "orders");
        String address = store.address("config", "raft-config");
        String login = login();
        try (ServiceReads reads = store.reads("shop", "orders");
                ServiceWrites valid = new ServiceWrites(store.kubernetes(), address, login)) {
            // The service has just started too.
            valid.awaitMore(400);

            // when it is upgraded three times, under 20 valid and 5 invalid writes a second
            try (ServiceWrites invalid = new ServiceWrites(store.kubernetes(), address, login, Duration.ofMillis(200),
                    "%25orders.discounts.percent.product-")) {
                List<String> trials = new ArrayList<>();
                valid.during("three upgrades",
                        () -> Stream.of("2", "1", "2").forEach(tag -> trials.addAll(upgradeUnderTrials(tag, login))));
                System.out.println("valid writes (aim: p99 below 1 s): " + valid.times());
                System.out.println("invalid writes: " + invalid.failures() + ", trials: " + trials.size());

                // then no valid write fails or is lost, and no invalid one is stored
                SoftAssertions softly = new SoftAssertions();
                softly.assertThat(valid.failures()).as("valid writes").isEmpty();
                softly.assertThat(invalid.failures()).as("invalid writes").containsKey("422");
                softly.assertThat(stored(address, login, "%25orders.discounts.")).as("invalid values").isEmpty();

                // and each trial passes, and each customer gets an answer
                softly.assertThat(trials).as("trials").hasSizeGreaterThanOrEqualTo(3)
                        .allMatch(it -> it.endsWith(" 200") || it.endsWith(" 201"));
                softly.assertThat(reads.answers().keySet()).as("answers").noneMatch(it -> it.startsWith("failed"));
                softly.assertAll();
                valid.assertNothingLost(() -> stored(address, login, "load."));
            }
        }
    }

    @Test
    void oneValueMovesTheStoreToItsExecutableUnderWrites() {
        // given a store on JVMs with a secret, and a service that uses it
        store.kubernetes().nativeStoreImage("raft-config", StorePage.ROOT.resolve("store"));
        store.shell(block("Install it with Helm", 2));
        store.deploy("deployment", "orders");
        store.asAdmin(
                "echo http://localhost:8080/banks/new | raft-config set " + BANK + " --app orders --secret --accept unchecked");
        await().atMost(PATIENCE).during(Duration.ofSeconds(2)).until(() -> store.bankOf("shop", "orders").equals("new"));
        String address = store.address("config", "raft-config");
        String login = login();

        try (ServiceReads reads = store.reads("shop", "orders");
                ServiceWrites writes = new ServiceWrites(store.kubernetes(), address, login)) {
            // when
            writes.during("upgrade to the executable", () -> store
                    .shell(block("Change a setting, or upgrade", 1).replaceFirst("\n", " --set image.native=true\n")));

            // then no request fails, and nothing is lost
            assertThat(readyMembers()).hasSize(3).allMatch(it -> it.contains(":1-native "));
            assertThat(writes.failures()).isEmpty();
            assertThat(reads.answers()).containsOnlyKeys("new");
            writes.assertNothingLost(() -> stored(address, login, "load."));
        }

        // and the executables serve the service
        store.asAdmin(
                "echo http://localhost:8080/banks/old | raft-config set " + BANK + " --app orders --secret --accept unchecked");
        await().atMost(PATIENCE).until(() -> store.bankOf("shop", "orders").equals("old"));
    }

    /** Returns the responses to the trials. */
    private static List<String> upgradeUnderTrials(String tag, String login) {
        try (SteadyTrials trials = new SteadyTrials(store.kubernetes(), login, () -> memberThatStays(tag) + ":8080")) {
            store.write("values.yaml", VALUES.replace("tag: \"1\"", "tag: \"" + tag + "\""));
            store.shell(block("Change a setting, or upgrade", 1));
            assertThat(readyMembers()).hasSize(3).allMatch(it -> it.contains(":" + tag + " "));
            return trials.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The IP address of a member that is upgraded already, or else of the one that is upgraded last. */
    private static String memberThatStays(String tag) {
        List<String> members = readyMembers();
        return members.stream().filter(it -> it.contains(":" + tag + " ")).findFirst().orElse(members.getFirst()).split(" ",
                -1)[1];
    }

    /** The image and the IP address of each, in the order of their names. */
    private static List<String> readyMembers() {
        String pods = store.shell("kubectl -n config get pods --selector=app.kubernetes.io/name=raft-config --no-headers -o "
                + "'custom-columns=IMAGE:.spec.containers[0].image,IP:.status.podIP,READY:.status.containerStatuses[0].ready'");
        return pods.lines().filter(it -> it.strip().endsWith("true")).map(it -> it.replaceAll(" +", " ")).toList();
    }

    /** @param prefix encoded for a URL */
    private static Map<String, String> stored(String address, String login, String prefix) {
        List<Map<String, String>> properties = JsonPath.from(store.kubernetes().run("curl", "-fsS", "-u", login,
                "http://" + address + "/raft-config/v1/properties?limit=1000&prefix=" + prefix)).getList("properties");
        return properties.stream().collect(Collectors.toMap(it -> it.get("name"), it -> it.get("value")));
    }

    private static String login() {
        return "admin:"
                + store.shell("kubectl -n config get secret raft-config-env -o jsonpath={.data.ADMIN_PASSWORD} | base64 -d");
    }

    @Test
    void twoRenderingsThatAreAppliedLeaveTheKeysAsTheyAre() {
        String apply = """
                helm template raft-config k8s/chart -n config -f values.yaml --set replicaCount=1,founders=1 | tee -a rendered.yaml | kubectl apply -f -
                kubectl -n config wait --for=condition=complete job/raft-config-secrets --timeout=2m
                kubectl -n config logs job/raft-config-secrets
                kubectl -n config delete job/raft-config-secrets""";
        assertThat(store.shell("kubectl create namespace config\n" + apply)).contains("Created raft-config-secrets-key.");
        String keys = store.shell(KEYS);

        assertThat(store.shell(apply)).contains("Kept raft-config-peers.").doesNotContain("Created");

        assertThat(store.shell(KEYS)).isEqualTo(keys).contains("APPLICATION_SIZE");
        assertThat(store.shell("cat rendered.yaml")).doesNotContain("kind: Secret");

        // and if the key is missing, then no other one is made
        assertThat(store.shell("kubectl -n config delete secret raft-config-secrets-key\n"
                + apply.replace("=complete", "=failed"))).contains("raft-config-secrets-key is missing")
                .doesNotContain("Created");
    }

    @Test
    void anInstallationOfTheKustomizationMovesToTheChartWithItsData() {
        // given
        store.deployWithKustomize();
        store.asAdmin("echo canary | raft-config set bank.password --app orders --secret --accept unchecked");
        JsonPath before = status();
        String keys = store.shell(KEYS);

        // when
        store.shell(block("Move from `k8s/store` to the chart", 0));

        // then
        JsonPath after = status();
        assertThat(after.getString("clusterId")).isEqualTo(before.getString("clusterId"));
        assertThat(after.getString("storeName")).isEqualTo("production");
        assertThat(after.getMap("secrets")).isEqualTo(before.getMap("secrets"));
        assertThat(store.asAdmin("raft-config list --app orders")).contains("bank.password");
        assertThat(store.shell(KEYS)).isEqualTo(keys);

        // and Helm can change it from now on
        store.shell(block("Change a setting, or upgrade", 1).replaceFirst("\n(?s).*", " --set backup.keep=7"));
    }

    @Test
    void kubernetesAcceptsAllThatThePageTurnsOn() throws IOException {
        // given the kinds of the Prometheus Operator and of the Gateway API
        for (String kind : List.of("ServiceMonitor", "PrometheusRule", "HTTPRoute")) {
            String group = kind.equals("HTTPRoute") ? "gateway.networking.k8s.io" : "monitoring.coreos.com";
            store.write("kind.yaml", """
                    apiVersion: apiextensions.k8s.io/v1
                    kind: CustomResourceDefinition
                    metadata: {name: %2$ss.%3$s, annotations: {api-approved.kubernetes.io: unapproved}}
                    spec:
                      group: %3$s
                      scope: Namespaced
                      names: {kind: %1$s, plural: %2$ss}
                      versions:
                        - {name: v1, served: true, storage: true,
                           schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                    """.formatted(kind, kind.toLowerCase(Locale.ROOT), group));
            store.shell("kubectl apply -f kind.yaml && kubectl wait --for=condition=established -f kind.yaml");
        }
        store.write("values.yaml",
                VALUES + block("Let people in", 0) + block("OpenID Connect with Helm", 1) + block("Metrics and alerts", 0)
                        + block("Use the Gateway API", 0) + block("The chart in a service mesh", 0)
                        + block("Keep backups, and close ports", 0) + "openShift: true\n");

        // when
        String accepted = store
                .shell("""
                        kubectl create namespace config
                        helm template raft-config k8s/chart -n config -f values.yaml | kubectl apply --dry-run=server --validate=strict -f -""");

        // then
        assertThat(accepted).contains("ingress.networking.k8s.io/raft-config",
                "httproute.gateway.networking.k8s.io/raft-config", "servicemonitor.monitoring.coreos.com/raft-config",
                "prometheusrule.monitoring.coreos.com/raft-config", "configmap/raft-config-dashboard");
    }

    private static JsonPath status() {
        return JsonPath
                .from(store.asAdmin("curl -sf -u \"admin:$RAFT_CONFIG_PASSWORD\" $RAFT_CONFIG_STORE/raft-config/v1/status"));
    }

    private static String block(String heading, int index) {
        return StorePage.blocks(heading).get(index);
    }
}
