package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;

/** What {@code k8s/chart} renders. {@code KubernetesHelmPageIT} has what only a real Kubernetes can show. */
@Tag("processes")
class ChartIT {
    private static final Path CHART = Manifests.DIRECTORY.resolve("chart");
    private static final String POD = "/spec/template/spec";
    private static final String LOST = "QUARKUS_RAFT_CONFIG_REPLACE_LOST_AFTER";

    @TempDir
    Path directory;

    @Test
    void otherSettingsAreInAnotherConfigMap() throws IOException {
        List<JsonNode> before = render("");
        List<JsonNode> after = render("settings: {quarkus.raft-config.checks.timeout: 3sec}");

        String name = name(one(after, "ConfigMap"));
        assertThat(name).isNotEqualTo(name(one(before, "ConfigMap")));
        assertThat(one(after, "StatefulSet").at(POD + "/volumes/1/configMap/name").asText()).isEqualTo(name);
        assertThat(one(render("replicaCount: 5"), "StatefulSet").at(POD)).isEqualTo(one(before, "StatefulSet").at(POD));
    }

    @ParameterizedTest
    @CsvSource({ "false, :7", "true, :7-native" })
    void oneValueChoosesTheExecutable(boolean isNative, String tag) throws IOException {
        JsonNode members = one(render("image: {tag: '7', native: " + isNative + "}"), "StatefulSet");

        assertThat(members.at(POD + "/containers/0/image").asText()).endsWith(tag);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settings: {quarkus.raft-config.replace-lost-after: 2h}                                          | 2h
            settings: {"%prod.quarkus.raft-config.replace-lost-after": 2h}                                  | 2h
            settings: {"%dev.quarkus.raft-config.replace-lost-after": 2h}                                   | 5m
            settings: {"%dev,eu.quarkus.raft-config.replace-lost-after": 2h, quarkus.profile: "prod,eu"}    | 2h
            settings: {quarkus.raft-config.replace-lost-after: "${LOST}"}                                   | ${LOST}
            settingsFile: "\\ufeffquarkus.raft-config.replace-lost-after = 2h\\r\\n"                        | 2h
            settingsFile: "# A path: C:\\\\\\n  quarkus.raft-config.replace-lost-after:\\\\\\n  2h"         | 2h
            settings: {a.directory: "C:\\\\", quarkus.raft-config.replace-lost-after: 2h}                   | 2h
            settingsFile: "#quarkus.raft-config.replace-lost-after=2h"                                      | 5m
            extraEnv: [{name: QUARKUS_RAFT_CONFIG_REPLACE_LOST_AFTER, value: 2h}]                           | 2h
            """)
    void noVariableOfTheChartContradictsTheUser(String values, String expected) throws IOException {
        assertThat(variables(render(values)).path(LOST).path("value").asText()).isEqualTo(expected);
    }

    /** So a variable that the chart gains later needs a rule too. */
    @Test
    void eachSettingThatTheChartMakesGivesWayOrIsRejected() throws IOException {
        JsonNode defaults = variables(render(""));
        List<String> made = settings("").stream().filter(it -> defaults.has(variable(it))).toList();
        assertThat(made.stream().map(ChartIT::variable)).containsExactlyInAnyOrderElementsOf(
                defaults.findValuesAsText("name").stream().filter(it -> it.startsWith("QUARKUS_")).toList());

        // The variable of the previous secret only exists while the user has put one into the Secret.
        for (String setting : made.stream().filter(it -> !it.endsWith(".previous-secret")).toList()) {
            Shell.Run run = helm("settings: {" + setting + ": 77m}");
            if (run.exitCode() == 0) {
                assertThat(variables(Manifests.parse(run.output())).path(variable(setting)).path("value").asText()).as(setting)
                        .isEqualTo("77m");
            } else {
                assertThat(run.output()).contains("The setting " + setting + " would have no effect").doesNotContain("77m");
            }
        }
    }

    @Test
    void aSettingThatTheBuildFixesIsRejected() throws IOException {
        // The store also reads the link of the logout at run time.
        assertThat(settings("🔒 ")).filteredOn(it -> !it.endsWith(".rest.logout")).hasSizeGreaterThan(10)
                .allSatisfy(it -> assertThat(helm("settings: {" + it + ": x}").failure(1))
                        .contains(it + " would have no effect, because the build"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settingsFile: "%prod.quarkus.raft-config.data-dir /data"   | %prod.quarkus.raft-config.data-dir would have no effect
            settingsFile: quarkus.raft-config.voters=5                 | replicaCount must be at least 5
            settings: {quarkus.raft-config.startup.timeout: "${WAIT}"} | the duration in quarkus.raft-config.startup.timeout
            settings: {quarkus.raft-config.followers.port: 7500}       | the NetworkPolicy opens only the port 7431
            settings: {quarkus.http.port: 9090}                        | the probes use the port 8080
            extraEnv: [{name: TZ, value: UTC}, {name: TZ, value: CET}] | extraEnv has TZ twice
            extraVolumes: [{name: data, emptyDir: {}}]                 | volume name data is reserved
            fullnameOverride: 1st.store                                | Choose one with fullnameOverride
            httpRoute: {enabled: true, host: config.example.com}       | parentRefs
            jobPodLabels: {app.kubernetes.io/name: raft-config}        | app.kubernetes.io/name
            """)
    void valuesThatCannotWorkAreRejected(String values, String message) throws IOException {
        assertThat(helm(values).failure(1)).contains(message);
    }

    @ParameterizedTest
    @CsvSource({ "1h30m, 5430, 1104", "PT20M, 1230, 264", "1200, 1230, 264", "1200000ms, 1230, 264", "0s, 330, 144" })
    void kubernetesWaitsAsLongAsAMemberDoes(String timeout, int graceSeconds, int probes) throws IOException {
        JsonNode pod = one(render("""
                settings:
                  quarkus.raft-config.shutdown.majority-timeout: %1$s
                  quarkus.raft-config.startup.timeout: %1$s""".formatted(timeout)), "StatefulSet").at(POD);

        assertThat(pod.path("terminationGracePeriodSeconds").asInt()).isEqualTo(graceSeconds);
        assertThat(pod.at("/containers/0/startupProbe/failureThreshold").asInt()).isEqualTo(probes);
    }

    @Test
    void variablesAndLabelsOfTheUserReplaceThoseOfTheChart() throws IOException {
        List<JsonNode> rendered = render("""
                extraEnv:
                  - {name: JAVA_TOOL_OPTIONS, value: -Xss2m}
                  - {name: QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT, valueFrom: {configMapKeyRef: {name: times, key: start}}}
                  - {name: QUARKUS_RAFT_CONFIG_PEER_SECRET, valueFrom: {secretKeyRef: {name: vault, key: peers}}}
                serviceMonitor: {enabled: true, labels: {app.kubernetes.io/name: monitoring}}""");

        assertThat(variables(rendered).path("JAVA_TOOL_OPTIONS").path("value").asText()).isEqualTo("-Xss2m");
        assertThat(variables(rendered).path("QUARKUS_RAFT_CONFIG_PEER_SECRET").findValuesAsText("name")).contains("vault");
        assertThat(one(rendered, "ServiceMonitor").at("/metadata/labels")).extracting(JsonNode::asText)
                .containsExactly("monitoring");
    }

    @Test
    void theBackupUsesATunnelUnlessItIsMarkedAsInsecure() throws IOException {
        String pod = "/spec/jobTemplate/spec/template/spec";
        // An upgrade with --reuse-values has neither of the two values.
        JsonNode tunnelled = one(render("backup: {insecure: null, tunnelImage: null}"), "CronJob").at(pod);
        List<JsonNode> direct = render("{backup: {insecure: true}, secrets: {create: false}}");

        assertThat(tunnelled).isEqualTo(one(render(""), "CronJob").at(pod));
        assertThat(tunnelled.at("/initContainers/0/args/0").asText()).isEqualTo("port-forward");
        assertThat(tunnelled.at("/containers/0/env").findValuesAsText("value"))
                .startsWith("http://127.0.0.1:8080/raft-config/v1/backup", "false");
        assertThat(one(direct, "CronJob").at(pod + "/containers/0/env").findValuesAsText("value"))
                .startsWith("http://raft-config/raft-config/v1/backup", "true");
        assertThat(direct.toString()).doesNotContain("port-forward", "ServiceAccount\"", "\"Role");
    }

    @Test
    void aStoreWithoutTheSecretForTheKeyCanHaveItInASetting() throws IOException {
        assertThat(variables(render("{secrets: {create: false}, settings: {quarkus.raft-config.secrets.key: '${KEY}'}}"))
                .path("QUARKUS_RAFT_CONFIG_SECRETS_KEY").at("/valueFrom/secretKeyRef/optional").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop      | nameOverride: raft-config | shop-raft-config
            shop      | fullnameOverride: store   | store
            shop-prod | nameOverride: store       | shop-prod-store
            1.prod    | fullnameOverride: store   | store
            prod      | nameOverride: ""          | prod
            """)
    void asADependencyItHasNamesAndSelectorsOfItsOwn(String release, String value, String name) throws IOException {
        // when it is rendered with a chart of "helm create"
        List<JsonNode> all = Manifests.parse(inParent("shop", release, value).success());
        List<JsonNode> alone = Manifests.parse(helm(release, CHART, value).success());

        // then no two resources have one name, and it selects only its own pods
        assertThat(all).containsAll(alone).extracting(it -> it.path("kind") + name(it)).doesNotHaveDuplicates();
        assertThat(name(one(all, "StatefulSet"))).isEqualTo(name);
        assertThat(alone).extracting(ChartIT::name).allMatch(it -> it.startsWith(name));
        assertThat(alone.stream().flatMap(it -> it.findValuesAsText("app.kubernetes.io/name").stream()))
                .containsOnly(name, name + "-backup", name + "-secrets")
                .doesNotContainAnyElementsOf(one(all, "Deployment").findValuesAsText("app.kubernetes.io/name"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "shop", "shop-prod" })
    void aNameThatCollidesWithTheParentIsRejected(String release) throws IOException {
        assertThat(inParent("shop", release, "nameOverride: ''").failure(1)).contains(
                "set raft-config.fullnameOverride=" + release + "-raft-config.",
                "its data with raft-config.fullnameOverride=" + release + ".");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            my-raft-config | my-raft-config | nameOverride: ""        | my-raft-config
            config         | raft-config    | nameOverride: ""        | raft-config
            raft-config    | prod           | nameOverride: ""        | raft-config
            raft-config    | prod           | nameOverride: store     | prod-store
            raft-config    | prod           | fullnameOverride: store | store
            """)
    void inAWrapperTheStoreKeepsItsNameUnlessItGetsAnother(String parent, String release, String value, String name)
            throws IOException {
        assertThat(name(one(Manifests.parse(inParent(parent, release, value).success()), "StatefulSet"))).isEqualTo(name);
    }

    @Test
    void thePodsOfAllJobsGetAnnotationsAndLabels() throws IOException {
        List<JsonNode> jobs = jobs(
                render(block("The chart in a service mesh") + "jobPodLabels: {sidecar.istio.io/inject: 'true'}"));

        assertThat(jobs).hasSize(3).extracting(it -> it.findValue("template").path("metadata")).allSatisfy(pod -> {
            assertThat(pod.path("annotations").path("linkerd.io/inject").asText()).isEqualTo("disabled");
            assertThat(pod.path("labels").path("sidecar.istio.io/inject").asText()).isEqualTo("true");
        });

        // The pod of a Job can't be changed, so the Job that stays needs another name.
        assertThat(jobs).extracting(ChartIT::name).filteredOn(it -> it.contains("-volume-")).hasSize(1)
                .doesNotContainAnyElementsOf(jobs(render("")).stream().map(ChartIT::name).toList());
    }

    @Test
    void theIngressAndTheRoutePassOnTheLogoutOfTheManual() throws IOException {
        String logout = Pattern.compile("`(quarkus.oidc.logout.path=.*?)`")
                .matcher(Files.readString(StorePage.ROOT.resolve("docs/how-to/logins.md"))).results().findFirst().orElseThrow()
                .group(1);
        String values = block("Let people in") + block("Use the Gateway API");

        List<JsonNode> with = render(values + "settingsFile: " + logout);
        List<JsonNode> without = render(values + "settingsFile: quarkus.oidc.logout.post-logout-path=/raft-config/");

        assertThat(one(with, "Ingress").findValuesAsText("path")).containsExactly("/raft-config", "/logout");
        assertThat(one(with, "Ingress").findValuesAsText("pathType")).containsExactly("Prefix", "Exact");
        assertThat(one(with, "HTTPRoute").findValuesAsText("value")).containsExactly("/raft-config", "/logout");
        assertThat(one(without, "Ingress").findValuesAsText("path")).containsExactly("/raft-config");
        assertThat(one(without, "HTTPRoute").findValuesAsText("value")).containsExactly("/raft-config");
    }

    @Test
    void behindARouteTheStoreKnowsItsAddressAndThatItHasTls() throws IOException {
        String oidc = StorePage.blocks("OpenID Connect with Helm").get(1);

        List<JsonNode> rendered = render(block("Use the Gateway API") + oidc);

        assertThat(one(rendered, "ConfigMap").path("data").path("application.properties").asText())
                .contains("console-url=https://config.example.com/raft-config/", "force-redirect-https-scheme=true");
        assertThat(one(rendered, "HTTPRoute").at("/spec/rules/0/backendRefs/0"))
                .hasToString("{\"name\":\"raft-config\",\"port\":80}");
    }

    @Test
    void theNotesWarnOfSettingsThatTheChartCannotRead() {
        String install = "helm install raft-config '" + CHART + "' --dry-run=client";

        assertThat(new Shell(directory).run(install + " --set existingSettings=mine").success())
                .contains("Warning: the ConfigMap mine did not exist yet");
        assertThat(new Shell(directory).run(install).success()).doesNotContain("Warning");
    }

    /** Helm drops a value that is null, so it lacks them as {@code --reuse-values} does. */
    @Test
    void theValuesOfTheReleasedChartAreEnough() throws IOException {
        assertThat(render("{nameOverride: null, fullnameOverride: null, jobPodLabels: null, jobPodAnnotations: null, "
                + "httpRoute: null}")).isEqualTo(render(""));
    }

    /** The names in the reference that have this mark. */
    private static List<String> settings(String mark) throws IOException {
        return Pattern.compile("</a>" + mark + "`(quarkus\\.raft-config\\.[\\w.-]+)`")
                .matcher(Files.readString(StorePage.ROOT.resolve("docs/reference/quarkus-raft-config-core.md"))).results()
                .map(it -> it.group(1)).toList();
    }

    private static String variable(String setting) {
        return setting.replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
    }

    /** By their names. Fails if a member has a variable twice. */
    private static JsonNode variables(List<JsonNode> rendered) {
        ObjectNode variables = JsonNodeFactory.instance.objectNode();
        one(rendered, "StatefulSet").at(POD + "/containers/0/env")
                .forEach(it -> assertThat(variables.replace(it.path("name").asText(), it)).isNull());
        return variables;
    }

    private static List<JsonNode> jobs(List<JsonNode> rendered) {
        return rendered.stream().filter(it -> it.path("kind").asText().endsWith("Job")).toList();
    }

    private static JsonNode one(List<JsonNode> rendered, String kind) {
        List<JsonNode> found = rendered.stream().filter(it -> it.path("kind").asText().equals(kind)).toList();
        assertThat(found).as(kind).hasSize(1);
        return found.getFirst();
    }

    private static String name(JsonNode resource) {
        return resource.at("/metadata/name").asText();
    }

    private static String block(String heading) {
        return StorePage.blocks(heading).getFirst();
    }

    private List<JsonNode> render(String values) throws IOException {
        return Manifests.parse(helm(values).success());
    }

    private Shell.Run inParent(String parent, String release, String value) throws IOException {
        new Shell(directory).run("helm create %1$s && cp -r '%2$s' %1$s/charts/raft-config".formatted(parent, CHART)).success();
        return helm(release, directory.resolve(parent), "raft-config: {" + value + "}");
    }

    private Shell.Run helm(String values) throws IOException {
        return helm("raft-config", CHART, values);
    }

    private Shell.Run helm(String release, Path chart, String values) throws IOException {
        Files.writeString(directory.resolve("values.yaml"), values);
        return new Shell(directory).run("helm template %s '%s' -f values.yaml".formatted(release, chart));
    }
}
