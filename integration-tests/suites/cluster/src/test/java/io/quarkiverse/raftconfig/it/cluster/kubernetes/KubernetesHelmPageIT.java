package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static io.quarkiverse.raftconfig.it.cluster.kubernetes.StoreOnKubernetes.PATIENCE;
import static io.quarkiverse.raftconfig.it.cluster.kubernetes.StoreOnKubernetes.SERVICES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.manifests.Manifests;

/**
 * The chart where a company has it: in a namespace with the Pod Security level {@code restricted}, as a dependency, and with
 * either version of Helm. The commands are those of the chart's notes and of the manual, one after the other.
 */
@Tag("kubernetes")
class KubernetesHelmPageIT {
    private static final String CREATE = "kubectl create namespace config\n";
    private static final String RESTRICT = "kubectl label namespace config pod-security.kubernetes.io/enforce=restricted\n";
    private static final String VALUES = block("Install it with Helm", 1);
    private static final String UPGRADE = block("Change a setting, or upgrade", 1);
    private static final String TYPO = "  quarkus.raft-config.checks.timeout: 3sec\n";
    private static final String SETTINGS = "src/main/resources/application.properties";
    private static final String TOKEN = "kubectl -n shop get secret raft-config-follow-token-orders -o jsonpath={.data.token}";
    /** The commands in the notes have two spaces before them, or at least five. */
    private static final Pattern CODE = Pattern.compile("(?m)(^( {2}| {5,})\\S.*\n?)+");

    private static StoreOnKubernetes store;

    @BeforeAll
    static void start() throws IOException {
        store = new StoreOnKubernetes();
        store.prepare();
        store.shell(
                "mkdir released && git -C '%s' archive %s k8s/chart | tar -x -C released".formatted(StorePage.ROOT,
                        ThreeReplicas.required("released.commit")));
    }

    @AfterAll
    static void stop() {
        if (store != null) {
            store.close();
        }
    }

    @BeforeEach
    void createTheNamespace() {
        store.shell(CREATE + RESTRICT);
    }

    /** The members would delay their stop, to keep their majority. */
    @AfterEach
    void deleteTheNamespace() {
        store.shell("""
                kubectl delete namespace config --wait=false --ignore-not-found
                kubectl -n config delete statefulset,deployment --all
                kubectl -n config delete pod --all --force --grace-period=0
                kubectl wait --for=delete namespace/config --timeout=4m""");
    }

    @Test
    void theNotesAndTheManualLeadFromTheInstallationToARestore() throws IOException {
        store.write("values.yaml", VALUES);
        try {
            followTheNotes(store.shell(block("Install it with Helm", 2)));
            replaceTheToken();
            addASettingAndAUser();
            mistypeASetting();
            restoreIntoANewNamespace();
        } finally {
            store.shell("kubectl -n shop delete deployment,secret --all");
        }
    }

    private static void followTheNotes(String notes) throws IOException {
        List<String> code = CODE.matcher(notes).results().map(it -> it.group().stripIndent()).toList();
        assertThat(code).hasSize(5);
        store.shell(code.get(0));
        assertThat(store.shell("""
                %s > /dev/null 2>&1 &
                trap "kill $!" EXIT
                curl -s -o /dev/null --retry 60 --retry-delay 1 --retry-connrefused http://127.0.0.1:8090/q/health/ready
                PATH=$PWD/cli:$PATH
                %s%s""".formatted(code.get(1).strip(), code.get(2), code.get(3))))
                .contains("Store production", "The leader is");

        // The service was built with the address of the sample, and the lines of the notes after it.
        List<String> lines = code.get(4).lines().map(String::strip).toList();
        assertThat(lines).isEqualTo(StorePage.blocks("Connect a service on Kubernetes").getFirst().lines().toList());
        String ofSample = Files.readAllLines(StorePage.ROOT.resolve("examples/orders").resolve(SETTINGS)).stream()
                .filter(it -> it.contains(".follow=")).findFirst().orElseThrow();
        assertThat(Files.readString(SERVICES.resolveSibling(SETTINGS))
                .replace("${quarkus.application.name}", "orders")).contains(ofSample + "\n" + String.join("\n", lines));

        store.kubernetes().images("orders", SERVICES.resolve("orders/quarkus-app"));
        store.shell("kubectl -n shop apply -f '" + SERVICES.resolve("orders/kubernetes/kubernetes.yml") + "'");
        assertThat(store.bankOf("shop", "orders")).isEqualTo("old");
        store.asAdmin("echo http://localhost:8080/banks/new | "
                + "raft-config set quarkus.rest-client.bank.url --app orders --secret --accept unchecked");
    }

    private static void replaceTheToken() {
        List<String> blocks = StorePage.blocks("Replace a token");
        String leaked = store.asAdmin("raft-config token list --app orders").strip().replaceFirst("(?s).*\n(\\w+) .*", "$1");
        String first = store.shell(TOKEN);

        store.asAdmin(blocks.getFirst());
        assertThat(store.shell(TOKEN)).isNotEqualTo(first);
        assertThat(store.asAdmin(blocks.get(2).replace("3fa9c1d2e07b55aa", leaked))).contains("is withdrawn");

        // It also replaces a Secret that was made as the notes of the released chart say.
        store.shell("kubectl -n shop create secret generic raft-config-follow-token-billing --from-literal=token=leaked");
        String billing = store.shell(TOKEN.replace("orders", "billing"));
        store.asAdmin("token shop billing");
        assertThat(store.shell(TOKEN.replace("orders", "billing"))).isNotEmpty().isNotEqualTo(billing);
    }

    private static void addASettingAndAUser() throws IOException {
        String password = store.shell(block("Add a user with Helm", 0) + "echo $OLGA_PASSWORD").lines().reduce("", (a, b) -> b);
        store.shell(block("Keep a copy", 0));
        store.write("values.yaml", changedValues());
        store.shell(UPGRADE);

        assertThat(store.shell("kubectl -n config exec raft-config-0 -- printenv QUARKUS_RAFT_CONFIG_REPLACE_LOST_AFTER"))
                .isEqualTo("2h\n");
        assertThat(store.asAdmin("RAFT_CONFIG_USER=olga RAFT_CONFIG_PASSWORD=" + password + " raft-config list --app orders"))
                .contains("bank.url");

        store.write("client-secret.txt", "of-the-client\r\n");
        store.shell(block("OpenID Connect with Helm", 0));
        assertThat(secret("raft-config-oidc", "client-secret")).isEqualTo("of-the-client");
    }

    private static void mistypeASetting() throws IOException {
        // when the first new pod fails
        store.write("values.yaml", changedValues() + TYPO);
        store.shell(UPGRADE.lines().findFirst().orElseThrow());
        awaitOutput("kubectl -n config logs raft-config-2", it -> it.contains("checks.timeout"));

        // and one old member crashes, and the pod of the other is lost, then both come back, and the store accepts writes
        store.shell("""
                container=$(kubectl -n config get pod raft-config-1 -o jsonpath={.status.containerStatuses[0].containerID})
                ctr -n k8s.io tasks kill --signal KILL "${container#*//}"
                """);
        awaitOutput("kubectl -n config get pod raft-config-1 -o jsonpath={..restartCount}", "1"::equals);
        store.shell("kubectl -n config delete pod raft-config-0 --grace-period=1");
        awaitReady("raft-config-0", "raft-config-1");
        write("raft-config", "during-the-typo");

        // when it is rolled back, then all three run again
        assertThat(store.shell(block("If a member does not start", 0))).contains("Rollback was a success");
        awaitReady("raft-config-2");

        // and the next upgrade leaves only the settings that are in use
        store.write("values.yaml", changedValues());
        store.shell(UPGRADE);
        assertThat(store.shell("kubectl -n config get configmap --selector=app.kubernetes.io/name=raft-config -o name"))
                .hasLineCount(1);
    }

    private void restoreIntoANewNamespace() {
        store.shell("""
                kubectl -n config create job backup --from=cronjob/raft-config-backup
                kubectl -n config wait --for=condition=complete job/backup --timeout=2m""");
        store.shell(block("Get a backup out of its volume", 0));
        store.shell("""
                kubectl -n shop scale deployment/orders --replicas=0
                kubectl -n shop wait --for=delete pod --selector=app.kubernetes.io/name=orders --timeout=2m""");
        deleteTheNamespace();

        store.shell(block("Restore with the chart", 0).replace(CREATE, CREATE + RESTRICT));
        store.shell(block("OpenID Connect with Helm", 0) + block("Restore with the chart", 1));
        assertThat(store.asAdmin(block("Restore with the chart", 2))).contains("Restored revision");

        // A new pod connects with the replaced token, and reads the secret.
        store.shell("kubectl -n shop scale deployment/orders --replicas=1");
        assertThat(store.bankOf("shop", "orders")).isEqualTo("new");
        assertThat(store.shell("kubectl -n config exec raft-config-0 -- printenv APPLICATION_SIZE")).isEqualTo("1M\n");
    }

    private static String changedValues() {
        return VALUES.substring(0, VALUES.indexOf("settings:")) + block("Change a setting, or upgrade", 0)
                + block("Add a user with Helm", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = { "helm3", "helm" })
    void itRunsBesideThePodsOfAParentChart(String helm) throws IOException {
        // given a chart of "helm create", and the two Secrets that a restore needs at least
        store.write("dependency.yaml", block("Make it a part of your own chart", 0));
        store.write("parent.yaml", """
                image: {repository: docker.io/test/base, tag: "1"}
                podSecurityContext: {runAsNonRoot: true, runAsUser: 1001, seccompProfile: {type: RuntimeDefault}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                readinessProbe: {exec: {command: ["true"]}}
                livenessProbe: {exec: {command: ["true"]}}
                serviceAccount: {create: false}
                service: {type: ClusterIP, port: 80}
                ingress: {enabled: false}
                httpRoute: {enabled: false}
                autoscaling: {enabled: false}
                replicaCount: 1
                """ + block("Make it a part of your own chart", 1) + """
                existingSettings: own
                extraEnv: [{name: JAVA_TOOL_OPTIONS, value: -Xss2m}]
                jobPodAnnotations: {linkerd.io/inject: disabled}
                """.indent(2));
        store.write("own.properties", Files.readString(Manifests.DIRECTORY.resolve("store/application.properties"))
                + "quarkus.raft-config.replace-lost-after=2h\n");
        shell(helm, """
                rm -rf shop && helm create shop && cat dependency.yaml >> shop/Chart.yaml && cp parent.yaml shop/values.yaml
                kubectl -n config create configmap own --from-file=application.properties=own.properties
                kubectl -n config create secret generic shop-raft-config-peers --from-literal=secret=$(openssl rand -hex 32)
                kubectl -n config create secret generic shop-raft-config-secrets-key --from-literal=key=$(openssl rand -hex 32)
                """);

        // when
        String notes = shell(helm, block("Make it a part of your own chart", 2));

        // then the store works, and has the limit for applications and the user's own variable and setting
        assertThat(notes).contains("follow=shop-raft-config-peers.config:7431");
        awaitReady("shop-raft-config-0", "shop-raft-config-1", "shop-raft-config-2");
        write("shop-raft-config", "in-a-parent");
        assertThat(store.shell("kubectl -n config exec shop-raft-config-0 -- printenv").lines())
                .contains("APPLICATION_SIZE=1M", "JAVA_TOOL_OPTIONS=-Xss2m").noneMatch(it -> it.contains("REPLACE_LOST_AFTER"));

        // and each Service, each policy and the budget select only the pods of their own chart
        assertThat(endpoints("shop")).singleElement().asString().doesNotContain("raft-config");
        assertThat(endpoints("shop-raft-config")).containsExactlyInAnyOrder("shop-raft-config-0", "shop-raft-config-1",
                "shop-raft-config-2");
        assertThat(store.shell("kubectl -n config get networkpolicy -o jsonpath={.items[*].spec.podSelector.matchLabels.*}"))
                .isEqualTo("shop-raft-config shop-raft-config");
        assertThat(store.shell("kubectl -n config get pdb shop-raft-config -o jsonpath={.status.expectedPods}")).isEqualTo("3");
    }

    @ParameterizedTest
    @ValueSource(strings = { "helm3", "helm" })
    void anUpgradeFromTheReleasedChartKeepsNamesVolumesAndKeys(String helm) throws IOException {
        // given a store of the released chart
        store.write("values.yaml", VALUES);
        shell(helm, "helm install store released/k8s/chart -n config -f values.yaml --wait");
        awaitReady("store-0", "store-1", "store-2");
        write("store", "before-the-upgrade");
        String identity = """
                kubectl -n config get pods --selector=app.kubernetes.io/name=store -o name
                kubectl -n config get pvc,service,statefulset,pdb,networkpolicy -o jsonpath={.items[*].metadata.uid}
                kubectl -n config get service,statefulset,pdb -o jsonpath={.items[*].spec.selector}
                kubectl -n config get secret store-peers store-secrets-key store-env store-backup -o jsonpath={..data}""";
        String before = store.shell(identity);

        // when the upgrade has a mistyped setting, then an old pod still starts with its old settings
        store.write("values.yaml", VALUES + TYPO);
        shell(helm, "helm upgrade store k8s/chart -n config --reuse-values -f values.yaml");
        awaitOutput("kubectl -n config logs store-2", it -> it.contains("checks.timeout"));
        store.shell("kubectl -n config delete pod store-0 --grace-period=1");
        awaitReady("store-0", "store-1");

        // when the setting is corrected
        store.write("values.yaml", VALUES);
        shell(helm, """
                helm upgrade store k8s/chart -n config -f values.yaml
                kubectl -n config delete pod store-2 --ignore-not-found
                kubectl -n config rollout status statefulset/store""");

        // then
        assertThat(store.shell(identity)).isEqualTo(before).contains("pod/store-0\npod/store-1\npod/store-2\n");
        assertThat(store.shell("kubectl -n config get pod store-0 -o yaml")).contains("name: store-settings-");
        assertThat(store.shell(request("store", "before-the-upgrade"))).contains("written");

        // and as the dependency of a chart with the name of the release, it keeps its name too
        assertThat(shell(helm, """
                rm -rf umbrella && mkdir -p umbrella/charts && cp -r k8s/chart umbrella/charts/raft-config
                echo '{apiVersion: v2, name: store, version: 1.0.0}' > umbrella/Chart.yaml
                helm upgrade store ./umbrella -n config --reset-values --dry-run=server"""))
                .contains("serviceName: store-peers");
    }

    private static void write(String name, String property) {
        store.shell(request(name, property) + " -X PUT -H 'Content-Type: text/plain' -d written");
    }

    private static String request(String name, String property) {
        return "curl -sSf --retry 60 --retry-delay 1 --retry-all-errors -u admin:%s http://%s/raft-config/v1/properties/%s"
                .formatted(secret(name + "-env", "ADMIN_PASSWORD"), store.address("config", name), property);
    }

    private static String secret(String name, String key) {
        return store.shell("kubectl -n config get secret " + name + " -o jsonpath={.data." + key + "} | base64 -d");
    }

    private static List<String> endpoints(String service) {
        return List.of(store.shell("kubectl -n config get endpointslice --selector=kubernetes.io/service-name=" + service
                + " -o jsonpath={.items[*].endpoints[*].targetRef.name}").split(" ", -1));
    }

    private static void awaitReady(String... pods) {
        for (String pod : pods) {
            awaitOutput("kubectl -n config get pod " + pod + " -o jsonpath={.status.containerStatuses[0].ready}",
                    "true"::equals);
        }
    }

    private static void awaitOutput(String command, Predicate<String> isExpected) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).until(() -> store.shell(command + " || true"), isExpected);
    }

    /** Runs commands with that program in place of {@code helm}. */
    private static String shell(String helm, String commands) {
        return store.shell("helm() { command " + helm + " \"$@\"; }\n" + commands);
    }

    private static String block(String heading, int index) {
        return StorePage.blocks(heading).get(index).replace("registry.example.com", "docker.io/library");
    }
}
