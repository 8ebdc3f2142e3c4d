package io.quarkiverse.raftconfig.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.stream.Stream;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;

/** The manifests for each kind of cluster, as the extensions of Quarkus generate them. */
@Tag("applications")
class KubernetesTargetsTest {
    private static final String READINESS = "QUARKUS_RAFT_CONFIG_HEALTH_READINESS";

    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = new QuarkusProdModeTest()
            .withApplicationRoot(jar -> jar.addAsResource(new StringAsset("""
                    quarkus.kubernetes.deployment-target=kubernetes,openshift,minikube
                    quarkus.kubernetes.name=shop
                    quarkus.management.enabled=true
                    quarkus.smallrye-health.root-path=/checks
                    quarkus.openshift.name=shop
                    quarkus.kubernetes.deployment-kind=StatefulSet
                    quarkus.openshift.deployment-kind=StatefulSet
                    quarkus.openshift.service-account=shop
                    quarkus.openshift.replicas=1
                    quarkus.openshift.resources.requests.cpu=2
                    quarkus.openshift.resources.limits.memory=200Mi
                    quarkus.openshift.readiness-probe.period=7s
                    quarkus.openshift.env.vars.quarkus-raft-config-health-readiness=leader
                    """), "application.properties"))
            .setForcedDependencies(
                    Stream.of("quarkus-kubernetes", "quarkus-openshift", "quarkus-minikube", "quarkus-smallrye-health")
                            .map(it -> Dependency.of("io.quarkus", it, Version.getVersion())).toList())
            .setApplicationName("shop-service")
            .setLogRecordPredicate(it -> it.getLevel().intValue() >= Level.WARNING.intValue())
            .setRun(false);

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    @ParameterizedTest
    @ValueSource(strings = { "kubernetes", "openshift" })
    void theReplicasFindEachOtherAndKeepTheirData(String target) throws IOException {
        // when the manifest is read
        List<HasMetadata> resources = manifest(target);
        StatefulSet set = set(resources);

        // then each replica has a volume and a name
        assertThat(set.getSpec().getVolumeClaimTemplates()).hasSize(1);
        assertThat(set.getSpec().getServiceName()).isEqualTo("shop-peers");
        assertThat(set.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv()).extracting(EnvVar::getName)
                .contains("QUARKUS_RAFT_CONFIG_DISCOVERY_SERVICE", "QUARKUS_RAFT_CONFIG_PEER_SECRET");
        assertThat(resources).extracting(it -> it.getKind() + " " + it.getMetadata().getName())
                .contains("Service shop-peers", "PodDisruptionBudget shop");
    }

    @Test
    void thePodsAreThoseOfTheManifestsInTheRepository() throws IOException {
        // given the pods of k8s/, without the memory limit and the options of the JVM, which depend on the application
        PodSpec written;
        try (InputStream in = KubernetesTargetsTest.class.getResourceAsStream("/k8s/statefulset.yaml")) {
            written = new PodSpecBuilder(Serialization.unmarshal(in, StatefulSet.class).getSpec().getTemplate().getSpec())
                    .editFirstContainer().removeMatchingFromEnv(it -> it.getName().equals("JAVA_TOOL_OPTIONS"))
                    .editResources().withLimits(Map.of()).endResources().endContainer().build();
        }

        // when the build generates them
        PodSpec generated = pod("kubernetes");

        // then only the image, how ports are named, and the timeouts of the probes are different
        Container container = written.getContainers().getFirst();
        assertThat(generated.getContainers().getFirst().getEnv()).contains(DeploymentExtras.namespace())
                .filteredOn(it -> !it.equals(DeploymentExtras.namespace()))
                .containsExactlyInAnyOrderElementsOf(container.getEnv());
        assertThat(new PodSpecBuilder(generated).editFirstContainer()
                .withEnv(container.getEnv()).withImage(container.getImage()).withImagePullPolicy(null)
                .withPorts(container.getPorts())
                .editStartupProbe().withHttpGet(container.getStartupProbe().getHttpGet())
                .withTimeoutSeconds(container.getStartupProbe().getTimeoutSeconds()).endStartupProbe()
                .editReadinessProbe().withHttpGet(container.getReadinessProbe().getHttpGet())
                .withTimeoutSeconds(container.getReadinessProbe().getTimeoutSeconds()).endReadinessProbe()
                .editLivenessProbe().withHttpGet(container.getLivenessProbe().getHttpGet())
                .withTimeoutSeconds(container.getLivenessProbe().getTimeoutSeconds()).endLivenessProbe()
                .endContainer().build()).isEqualTo(written);
    }

    @Test
    void whatTheApplicationSetsIsKept() throws IOException {
        PodSpec pod = pod("openshift");
        Container container = pod.getContainers().getFirst();

        // then a pod with a service account gets its token
        assertThat(pod.getAutomountServiceAccountToken()).isNull();

        // and one replica stays one
        assertThat(set(manifest("openshift")).getSpec().getReplicas()).isOne();
        assertThat(set(manifest("kubernetes")).getSpec().getReplicas()).isEqualTo(3);

        // and the readiness is that of the application
        assertThat(container.getEnv()).filteredOn(it -> it.getName().equals(READINESS)).extracting(EnvVar::getValue)
                .containsExactly("leader");

        // and no request is above a limit
        assertThat(container.getResources().getRequests()).isEqualTo(Map.of("cpu", new Quantity("2")));
        assertThat(container.getResources().getLimits()).isEqualTo(Map.of("memory", new Quantity("200Mi")));

        // and only the other times of the probe are those of k8s/
        assertThat(container.getReadinessProbe().getPeriodSeconds()).isEqualTo(7);
        assertThat(container.getReadinessProbe().getFailureThreshold()).isEqualTo(2);

        // and a restart waits for that probe
        assertThat(container.getEnv()).contains(new EnvVar("QUARKUS_RAFT_CONFIG_RESTART_SUPERVISED", "true", null),
                new EnvVar("QUARKUS_RAFT_CONFIG_RESTART_DRAIN_TIME", "19s", null));
    }

    @Test
    void aDeploymentOfFollowersStaysReadyWithoutTheStore() throws IOException {
        assertThat(manifest("minikube")).filteredOn(Deployment.class::isInstance)
                .flatMap(it -> ((Deployment) it).getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv())
                .contains(new EnvVar(READINESS, "once", null));
    }

    @Test
    void openShiftChoosesTheUser() throws IOException {
        PodSecurityContext context = pod("openshift").getSecurityContext();

        assertThat(context.getRunAsUser()).isNull();
        assertThat(context.getFsGroup()).isNull();
        assertThat(context.getRunAsNonRoot()).isTrue();
    }

    @Test
    void theBuildWarnsWhereThereIsNoStatefulSet() {
        assertThat(built.getRetainedBuildLogRecords()).extracting(it -> String.format(it.getMessage(), it.getParameters()))
                .filteredOn(it -> it.contains("no StatefulSet")).singleElement().asString()
                .contains("minikube.yml", "use kubernetes.yml");
    }

    @Test
    void theDeploymentOfQuarkusIsNotTakenForAFragment() {
        assertThat(FragmentBuild.logged(built, Level.WARNING)).noneMatch(it -> it.contains("src/main/kubernetes"));
    }

    private PodSpec pod(String target) throws IOException {
        return set(manifest(target)).getSpec().getTemplate().getSpec();
    }

    private static StatefulSet set(List<HasMetadata> resources) {
        return resources.stream().filter(StatefulSet.class::isInstance).map(StatefulSet.class::cast).findFirst().orElseThrow();
    }

    private List<HasMetadata> manifest(String target) {
        return FragmentBuild.manifest(built, target);
    }
}
