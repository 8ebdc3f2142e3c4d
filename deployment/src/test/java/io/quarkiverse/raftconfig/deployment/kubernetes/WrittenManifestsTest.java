package io.quarkiverse.raftconfig.deployment.kubernetes;

import static io.quarkiverse.raftconfig.deployment.kubernetes.Generated.decorated;
import static io.quarkiverse.raftconfig.deployment.kubernetes.Generated.one;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;

/** A generated StatefulSet keeps what people wrote, or the build fails. {@code KubernetesIT} runs such manifests. */
class WrittenManifestsTest {
    private static final String SETTINGS = "quarkus.raft-config.";
    private static final String DATA = "/var/lib/raft-config";
    private static final String RESTORE = "raft-config-restore /etc/raft-config-restore";

    @ParameterizedTest
    @ValueSource(strings = { "{}", "{matchLabels: {team: sales}}",
            "{matchExpressions: [{key: team, operator: In, values: [sales]}, {key: canary, operator: DoesNotExist}]}",
            "{matchExpressions: [{key: team, operator: Exists}, {key: tier, operator: NotIn, values: [db]}]}" })
    void aBudgetForThePodsStaysTheOnlyOne(String selector) {
        HasMetadata budget = budget("sales", selector);

        assertThat(decorated(budget, set())).filteredOn(PodDisruptionBudget.class::isInstance).containsExactly(budget);
    }

    @ParameterizedTest
    @ValueSource(strings = { "null", "{matchLabels: {team: data}}",
            "{matchExpressions: [{key: team, operator: NotIn, values: [sales]}]}" })
    void aBudgetForOtherPodsKeepsItsName(String selector) {
        assertThat(decorated(budget("shop", selector), set())).filteredOn(PodDisruptionBudget.class::isInstance)
                .extracting(it -> it.getMetadata().getName()).containsExactlyInAnyOrder("shop", "shop-peers");
    }

    @Test
    void aKeyOfTheApplicationIsNotReplaced() {
        PodSpec pod = pod(decorated(Map.of(SETTINGS + "secrets.key", "${OWN_KEY}"), set()));

        assertThat(pod.getContainers().getFirst().getEnv()).extracting(it -> it.getName())
                .contains("QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD").doesNotContain("QUARKUS_RAFT_CONFIG_SECRETS_KEY");
    }

    @Test
    void aMountForTemporaryFilesStaysTheOnlyOne() {
        PodSpec pod = pod(decorated(withVolume("scratch", "/tmp/")));

        assertThat(mounts(pod)).containsExactly("scratch /tmp/", "data " + DATA, RESTORE);
        assertThat(pod.getVolumes()).extracting(it -> it.getName()).containsExactly("scratch", "raft-config-restore");
    }

    @Test
    void aBackupComesFromAnOptionalSecretUnlessTheApplicationHasAVolumeOrAPathForIt() {
        assertThat(pod(decorated(set("", "", ""))).getVolumes()).filteredOn(it -> it.getSecret() != null).singleElement()
                .matches(it -> it.getSecret().getOptional() && it.getSecret().getSecretName().equals("shop-restore"));

        assertThat(pod(decorated(set("", "", ""))).getContainers().getFirst().getEnv()).extracting(it -> it.getName())
                .contains("QUARKUS_RAFT_CONFIG_STARTUP_BACKUP_IF_PRESENT").doesNotContain("QUARKUS_RAFT_CONFIG_STARTUP_BACKUP");

        PodSpec withClaim = pod(
                decorated(set("", "volumes: [{name: raft-config-restore, persistentVolumeClaim: {claimName: backups}}]", "")));
        assertThat(withClaim.getVolumes()).noneMatch(it -> it.getSecret() != null);
        assertThat(mounts(withClaim)).contains(RESTORE);

        PodSpec withPath = pod(decorated(set("", "", "env: [{name: QUARKUS_RAFT_CONFIG_STARTUP_BACKUP, value: /tmp/backup}]")));
        assertThat(mounts(withPath)).doesNotContain(RESTORE);
    }

    @Test
    void aVolumeCalledTmpKeepsItsPlace() {
        assertThat(mounts(pod(decorated(withVolume("tmp", "/uploads"))))).contains("tmp /uploads", "raft-config-tmp /tmp");
    }

    @Test
    void aVolumeCalledDataIsNotReplacedByAClaim() {
        List<HasMetadata> manifest = decorated(withVolume("data", "/catalog"));

        assertThat(mounts(pod(manifest))).contains("data /catalog", "raft-config-data " + DATA);
        assertThat(claims(manifest)).containsExactly("raft-config-data");
    }

    @Test
    void aClaimCalledDataIsThatOfTheNodeUnlessItIsMountedElsewhere() {
        String claim = "volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast}}]";

        assertThat(spec(decorated(set(claim, "", ""))).getVolumeClaimTemplates())
                .extracting(it -> it.getSpec().getStorageClassName()).containsExactly("fast");
        assertThat(claims(decorated(set(claim, "", "volumeMounts: [{name: data, mountPath: /catalog}]"))))
                .containsExactly("data", "raft-config-data");
    }

    @Test
    void aDataDirectoryOnAClaimOfTheApplicationNeedsNoOther() {
        assertThat(claims(decorated(set("volumeClaimTemplates: [{metadata: {name: data}}]", "",
                "volumeMounts: [{name: data, mountPath: /disk}], env: [{name: QUARKUS_RAFT_CONFIG_DATA_DIR, value: /disk/node}]"))))
                .containsExactly("data");
    }

    @Test
    void aDataDirectoryWithoutAClaimFailsTheBuild() {
        assertThatThrownBy(() -> decorated(withVolume("cache", DATA))).hasMessageContainingAll(DATA, "volumeClaimTemplates");
        assertThatThrownBy(() -> decorated(set("", "", "env: [{name: QUARKUS_RAFT_CONFIG_DATA_DIR, value: /tmp/node}]")))
                .hasMessageContainingAll("/tmp/node", "volumeClaimTemplates");
    }

    @ParameterizedTest
    @CsvSource({ "runAsNonRoot: true, 1001", "fsGroup: 7, 7" })
    void aSecurityContextGetsAGroupForTheVolumeButNoUser(String written, long group) {
        PodSecurityContext context = pod(decorated(set("", "securityContext: {" + written + "}", ""))).getSecurityContext();

        assertThat(context.getFsGroup()).isEqualTo(group);
        assertThat(context.getRunAsUser()).isNull();
    }

    @ParameterizedTest
    @CsvSource({ "remove-gone-after, 2h", "replace-lost-after, ${LOST}", "discovery.replicas, 1", "peer.port, 7500",
            "discovery.service, shop-peers.prod.svc", "startup.timeout, 1m", "shutdown.majority-timeout, 1m" })
    void noVariableOverridesASetting(String name, String value) {
        assertThat(variables(decorated(set()))).contains(PodSettings.variable(name));
        assertThat(variables(decorated(Map.of(SETTINGS + name, value), set()))).doesNotContain(PodSettings.variable(name));
    }

    @Test
    void theEnvironmentOfTheBuildIsNotThatOfThePods() {
        assertThat(variables(decorated(Map.of("config_ordinal", "300", SETTINGS + "follow", "localhost:7431"), set())))
                .contains(PodSettings.variable("discovery.service"));
    }

    @Test
    void theOptionsOfTheImageAreNotHidden() {
        assertThat(variables(decorated(set()))).doesNotContain("JAVA_TOOL_OPTIONS");
    }

    @Test
    void theContainerAndTheServiceHaveThePeerPortOfTheApplication() {
        List<HasMetadata> manifest = decorated(Map.of(SETTINGS + "peer.port", "7500"), set());

        assertThat(pod(manifest).getContainers().getFirst().getPorts()).extracting(it -> it.getContainerPort())
                .containsExactly(7500);
        assertThat(one(Service.class, manifest).getSpec().getPorts()).extracting(it -> it.getPort()).containsExactly(7500);
    }

    @Test
    void nodesWithCertificatesStartWithoutTheSecret() {
        assertThat(pod(decorated(Map.of(SETTINGS + "peer.tls-configuration-name", "peers"), set())).getContainers().getFirst()
                .getEnv())
                .filteredOn(it -> it.getName().endsWith("PEER_SECRET"))
                .extracting(it -> it.getValueFrom().getSecretKeyRef().getOptional()).containsExactly(true);
    }

    @Test
    void aPodMayTakeAsLongToStopAsItsNodeWaits() {
        assertThat(
                pod(decorated(Map.of(SETTINGS + "shutdown.majority-timeout", "10m"), set())).getTerminationGracePeriodSeconds())
                .isEqualTo(630);
    }

    @Test
    void oneReplicaIsAClusterOfOne() {
        List<HasMetadata> manifest = decorated(Map.of("quarkus.kubernetes.replicas", "1"), set("replicas: 1", "", ""));

        assertThat(spec(manifest).getReplicas()).isOne();
        assertThat(pod(manifest).getContainers().getFirst().getEnv())
                .contains(new EnvVar(PodSettings.variable("discovery.replicas"), "1", null));
    }

    @Test
    void thereIsAPodForEachFounder() {
        Map<String, String> five = Map.of(SETTINGS + "discovery.replicas", "5");

        assertThat(spec(decorated(five, set())).getReplicas()).isEqualTo(5);
        assertThatThrownBy(() -> decorated(five, set("replicas: 3", "", "")))
                .hasMessageContainingAll("3 replicas", "discovery.replicas is 5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            autoscaling/v1        | HorizontalPodAutoscaler | scaleTargetRef: {kind: Deployment, name: shop} | true
            keda.sh/v1alpha1      | ScaledObject            | scaleTargetRef: {name: shop}                   | true
            autoscaling.k8s.io/v1 | VerticalPodAutoscaler   | targetRef: {kind: Deployment, name: shop}      | true
            autoscaling/v2        | HorizontalPodAutoscaler | scaleTargetRef: {kind: Deployment, name: db}   | false
            """)
    void autoscalersOfTheApplicationNameTheStatefulSet(String version, String kind, String target, boolean isOwn) {
        HasMetadata autoscaler = Serialization.unmarshal(
                "apiVersion: %s\nkind: %s\nmetadata: {name: scale}\nspec: {%s}".formatted(version, kind, target),
                HasMetadata.class);

        assertThat(decorated(autoscaler, set())).filteredOn(it -> it.getKind().equals(kind)).singleElement()
                .extracting(it -> Serialization.asYaml(it).contains("StatefulSet")).isEqualTo(isOwn);
    }

    @ParameterizedTest
    @CsvSource({ "voters, 3, 7, 7", "voters, 3, 1, 3", "discovery.replicas, 5, 3, 5", "follow, store:7431, 2, 2" })
    void aDeploymentKeepsItsReplicasUnlessTheVotersNeedMore(String setting, String value, int written, int expected) {
        Deployment deployment = Serialization.unmarshal("metadata: {name: shop}\nspec: {replicas: " + written
                + ", template: {metadata: {labels: {team: sales}}, spec: {containers: [{name: shop}]}}}", Deployment.class);

        List<HasMetadata> manifest = decorated(
                Map.of("quarkus.kubernetes.deployment-kind", "StatefulSet", SETTINGS + setting, value), deployment);

        assertThat(manifest).noneMatch(Deployment.class::isInstance);
        assertThat(spec(manifest).getReplicas()).isEqualTo(expected);
    }

    @Test
    void thePodsKeepTheAnnotationsForPrometheusAndTheirNamespace() {
        Service service = Serialization.unmarshal(
                "metadata: {name: shop, annotations: {prometheus.io/scrape: 'true', other: x}}\nspec: {}", Service.class);

        List<HasMetadata> manifest = decorated(service, set());

        assertThat(spec(manifest).getTemplate().getMetadata().getAnnotations())
                .isEqualTo(Map.of("prometheus.io/scrape", "true"));
        assertThat(variables(manifest)).startsWith("KUBERNETES_NAMESPACE");
    }

    @Test
    void aStartupProbeThatRunsMoreOftenWaitsAsLong() {
        assertThat(pod(decorated(Map.of("quarkus.kubernetes.startup-probe.period", "2s"),
                set("", "", "startupProbe: {periodSeconds: 2, failureThreshold: 3}"))).getContainers().getFirst()
                .getStartupProbe()
                .getFailureThreshold()).isEqualTo(360);
    }

    @Test
    void otherFieldsStay() {
        List<HasMetadata> manifest = decorated(
                set("serviceName: nodes, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}",
                        "enableServiceLinks: true, automountServiceAccountToken: true, terminationGracePeriodSeconds: 60", ""));

        assertThat(spec(manifest).getServiceName()).isEqualTo("nodes")
                .isEqualTo(one(Service.class, manifest).getMetadata().getName());
        assertThat(pod(manifest).getContainers().getFirst().getEnv())
                .contains(new EnvVar(PodSettings.variable("discovery.service"), "nodes", null));
        assertThat(spec(manifest).getPersistentVolumeClaimRetentionPolicy().getWhenDeleted()).isEqualTo("Delete");
        assertThat(pod(manifest)).extracting(PodSpec::getEnableServiceLinks, PodSpec::getAutomountServiceAccountToken,
                PodSpec::getTerminationGracePeriodSeconds).containsExactly(true, true, 60L);
    }

    @Test
    void aHeadlessServiceStaysTheOnlyOne() {
        HasMetadata service = peers("clusterIP: None, publishNotReadyAddresses: true");

        assertThat(decorated(service, set())).filteredOn(Service.class::isInstance).containsExactly(service);
    }

    @Test
    void podsThatCouldNotFindEachOtherFailTheBuild() {
        assertThatThrownBy(() -> decorated(peers("clusterIP: None"), set()))
                .hasMessageContainingAll("shop-peers", "publishNotReadyAddresses");
        assertThatThrownBy(() -> decorated(set("podManagementPolicy: OrderedReady", "", "")))
                .hasMessageContaining("OrderedReady");
        assertThatThrownBy(() -> decorated(Map.of(SETTINGS + "discovery.service", "others"), set()))
                .hasMessageContainingAll("discovery.service is others", "shop-peers");
    }

    @ParameterizedTest
    @CsvSource({ "follow, store:7431", "follow, ${STORE}", "follow[0], store:7431" })
    void aFollowerGetsNothingOfAMember(String name, String value) {
        List<HasMetadata> manifest = decorated(Map.of(SETTINGS + name, value), set("replicas: 1", "", ""));

        assertThat(manifest).hasSize(1);
        assertThat(spec(manifest).getReplicas()).isOne();
        assertThat(claims(manifest)).isEmpty();
        assertThat(variables(manifest)).noneMatch(it -> it.contains("DISCOVERY") || it.contains("PEER"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "${STORE:}" })
    void withAnEmptyAddressThePodsAreMembers(String follow) {
        assertThat(claims(decorated(Map.of(SETTINGS + "follow", follow), set()))).containsExactly("data");
    }

    @Test
    void anEmptyVariableOverridesTheAddress() {
        assertThat(claims(decorated(Map.of(SETTINGS + "follow", "store:7431"),
                set("", "", "env: [{name: QUARKUS_RAFT_CONFIG_FOLLOW, value: ''}]")))).containsExactly("data");
    }

    @Test
    void theClaimOfTheNodeCanBeMountedAtAnotherPath() {
        assertThat(claims(decorated(set("", "",
                "volumeMounts: [{name: data, mountPath: /data}], env: [{name: QUARKUS_RAFT_CONFIG_DATA_DIR, value: /data/node}]"))))
                .containsExactly("data");
    }

    private static StatefulSet set() {
        return set("", "", "");
    }

    /** With more fields, as YAML. */
    private static StatefulSet set(String ofSet, String ofPod, String ofContainer) {
        return Serialization.unmarshal(
                """
                        metadata: {name: shop}
                        spec: {selector: {}, template: {metadata: {labels: {team: sales}}, spec: {containers: [{name: shop, %s}], %s}}, %s}
                        """
                        .formatted(ofContainer, ofPod, ofSet),
                StatefulSet.class);
    }

    private static StatefulSet withVolume(String name, String path) {
        return set("", "volumes: [{name: " + name + ", emptyDir: {}}]",
                "volumeMounts: [{name: " + name + ", mountPath: " + path + "}]");
    }

    private static HasMetadata budget(String name, String selector) {
        return Serialization.unmarshal("metadata: {name: " + name + "}\nspec: {selector: " + selector + "}",
                PodDisruptionBudget.class);
    }

    private static HasMetadata peers(String fields) {
        return Serialization.unmarshal("metadata: {name: shop-peers}\nspec: {" + fields + "}", Service.class);
    }

    private static StatefulSetSpec spec(List<HasMetadata> manifest) {
        return one(StatefulSet.class, manifest).getSpec();
    }

    private static PodSpec pod(List<HasMetadata> manifest) {
        return spec(manifest).getTemplate().getSpec();
    }

    private static List<String> claims(List<HasMetadata> manifest) {
        return spec(manifest).getVolumeClaimTemplates().stream().map(it -> it.getMetadata().getName()).toList();
    }

    private static List<String> variables(List<HasMetadata> manifest) {
        return pod(manifest).getContainers().getFirst().getEnv().stream().map(EnvVar::getName).toList();
    }

    private static List<String> mounts(PodSpec pod) {
        return pod.getContainers().getFirst().getVolumeMounts().stream().map(it -> it.getName() + " " + it.getMountPath())
                .toList();
    }
}
