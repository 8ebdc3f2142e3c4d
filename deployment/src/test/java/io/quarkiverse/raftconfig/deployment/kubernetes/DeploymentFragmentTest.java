package io.quarkiverse.raftconfig.deployment.kubernetes;

import static io.quarkiverse.raftconfig.deployment.kubernetes.Generated.one;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.logging.Level;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;

/** A service that was written as a Deployment, with its own probes and an autoscaler, becomes a StatefulSet. */
@Tag("applications")
class DeploymentFragmentTest {

    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = FragmentBuild.of("fragments/deployment.yml", """
            quarkus.kubernetes.namespace=prod
            quarkus.kubernetes.readiness-probe.timeout=10s
            quarkus.kubernetes.readiness-probe.failure-threshold=3
            quarkus.raft-config.startup.timeout=30m
            """);

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    @Test
    void thePodTemplateIsInTheStatefulSet() {
        assertThat(manifest()).extracting(HasMetadata::getKind).doesNotContain("Deployment");
        assertThat(shop().getEnv()).contains(new EnvVar("REGION", "eu", null));
        assertThat(pod().getPriorityClassName()).isEqualTo("high");
        assertThat(pod().getContainers()).extracting(Container::getName).containsExactlyInAnyOrder("proxy", "shop");
        assertThat(set().getSpec().getTemplate().getMetadata().getLabels()).containsEntry("team", "sales");
        assertThat(set().getMetadata().getAnnotations()).containsKey("reloader.stakater.com/auto");
    }

    @Test
    void theSelectorTheClaimsAndTheVotersAreThoseWithoutTheFragment() {
        assertThat(set().getSpec().getSelector().getMatchLabels()).isEqualTo(Map.of("app.kubernetes.io/name", "shop"));
        assertThat(set().getSpec().getVolumeClaimTemplates()).extracting(it -> it.getMetadata().getName())
                .containsExactly("data");
        assertThat(set().getSpec().getReplicas()).isEqualTo(3);
        assertThat(shop().getEnv()).contains(new EnvVar("QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS", "3", null),
                new EnvVar("QUARKUS_RAFT_CONFIG_DATA_DIR", "/var/lib/raft-config/node", null));
    }

    @Test
    void aVolumeWithTheNameOfTheClaimKeepsItsMounts() {
        assertThat(pod().getVolumes()).filteredOn(it -> it.getConfigMap() != null).extracting(it -> it.getName())
                .containsExactly("app-data");
        assertThat(pod().getContainers()).flatMap(Container::getVolumeMounts).map(it -> it.getName() + " " + it.getMountPath())
                .contains("app-data /etc/proxy", "app-data /catalog", "data /var/lib/raft-config");
    }

    @Test
    void aWarningNamesTheRest() {
        assertThat(FragmentBuild.logged(built, Level.WARNING)).filteredOn(it -> it.contains("The Deployment shop"))
                .singleElement().asString().contains("spec.selector", "spec.strategy", "spec.minReadySeconds",
                        "QUARKUS_RAFT_CONFIG_DISCOVERY_REPLICAS", "QUARKUS_RAFT_CONFIG_DATA_DIR", "app-data",
                        "kind: StatefulSet");
        assertThat(FragmentBuild.logged(built, Level.WARNING))
                .anySatisfy(it -> assertThat(it).contains("livenessProbe", "quarkus.kubernetes.liveness-probe"))
                .anySatisfy(it -> assertThat(it).contains("not the 2 of the Deployment", "quarkus.kubernetes.replicas"))
                .anySatisfy(it -> assertThat(it).contains("claim uploads", "ReadWriteMany"));
    }

    @Test
    void theAutoscalerScalesTheStatefulSet() {
        var autoscaler = one(HorizontalPodAutoscaler.class, manifest()).getSpec();

        assertThat(autoscaler.getScaleTargetRef().getKind()).isEqualTo("StatefulSet");
        assertThat(autoscaler.getMinReplicas()).isOne();
        assertThat(FragmentBuild.logged(built, Level.WARNING))
                .anySatisfy(it -> assertThat(it).contains("HorizontalPodAutoscaler shop", "minReplicas: 3"));
    }

    @Test
    void timesOfProbesStayAlsoIfTheyEqualTheDefaultsOfQuarkus() {
        assertThat(shop().getReadinessProbe()).extracting(Probe::getTimeoutSeconds, Probe::getFailureThreshold)
                .containsExactly(10, 3);
    }

    @Test
    void theTimeoutsOfQuarkusStayWithoutASetting() {
        assertThat(List.of(shop().getStartupProbe(), shop().getLivenessProbe())).extracting(Probe::getTimeoutSeconds)
                .containsOnly(10);
    }

    @Test
    void theStartupProbeWaitsLongerThanTheNode() {
        Probe startup = shop().getStartupProbe();

        assertThat(startup.getPeriodSeconds() * startup.getFailureThreshold()).isGreaterThan(30 * 60);
    }

    @Test
    void theSecretIsCreatedInTheNamespaceOfThePods() {
        assertThat(FragmentBuild.logged(built, Level.INFO))
                .anySatisfy(it -> assertThat(it).contains("kubectl create secret generic shop-peers -n prod --from-literal"));
    }

    private Container shop() {
        return pod().getContainers().stream().filter(it -> it.getName().equals("shop")).findFirst().orElseThrow();
    }

    private PodSpec pod() {
        return set().getSpec().getTemplate().getSpec();
    }

    private StatefulSet set() {
        return one(StatefulSet.class, manifest());
    }

    private List<HasMetadata> manifest() {
        return FragmentBuild.manifest(built, "kubernetes");
    }
}
