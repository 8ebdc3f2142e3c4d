package io.quarkiverse.raftconfig.deployment.kubernetes;

import static io.quarkiverse.raftconfig.deployment.kubernetes.Generated.decorated;
import static io.quarkiverse.raftconfig.deployment.kubernetes.Generated.one;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;

/** Quarkus adds what is in {@code src/main/kubernetes} to the manifest: a database, for instance, or a sidecar. */
class OtherWorkloadsTest {
    private static final EnvVar ONCE = new EnvVar("QUARKUS_RAFT_CONFIG_HEALTH_READINESS", "once", null);

    @ParameterizedTest
    @MethodSource
    void areLeftAlone(HasMetadata other) {
        List<HasMetadata> alone = decorated(set("shop", "shop"));

        assertThat(decorated(other, set("shop", "shop"))).contains(other).containsAll(alone).hasSize(alone.size() + 1);
    }

    static Stream<HasMetadata> areLeftAlone() {
        return Stream.of(set("database", "postgres"), deployment("cache", "redis"),
                new ServiceBuilder().withNewMetadata().withName("database").endMetadata()
                        .withNewSpec().withSelector(Map.of("app.kubernetes.io/version", "17")).endSpec().build(),
                new JobBuilder().withNewMetadata().withName("without-spec").endMetadata().build(),
                job("without-containers", pod()));
    }

    @Test
    void theJobForMigrationsFollowsTheApplicationAndNotTheDatabase() {
        PodTemplateSpec init = pod("shop-flyway-init");
        init.getSpec().getContainers().getFirst().setEnv(List.of(new EnvVar("QUARKUS_INIT_AND_EXIT", "true", null)));

        List<HasMetadata> manifest = decorated(job("shop-flyway-init", init), set("database", "postgres"), set("shop", "shop"));

        assertThat(containers(one(Job.class, manifest).getSpec().getTemplate()).getFirst().getEnv())
                .contains(new EnvVar("QUARKUS_RAFT_CONFIG_FOLLOW", "shop-peers:7431", null));
    }

    @Test
    void aSidecarOfMembersGetsNoSettings() {
        List<Container> containers = containers(
                one(StatefulSet.class, decorated(set("shop", "proxy", "shop"))).getSpec().getTemplate());

        assertThat(containers.get(0)).isEqualTo(container("proxy"));
        assertThat(containers.get(1).getEnv()).contains(ONCE).extracting(EnvVar::getName)
                .contains("QUARKUS_RAFT_CONFIG_DISCOVERY_SERVICE");
    }

    @Test
    void aSidecarOfFollowersGetsNoSettings() {
        List<Container> containers = containers(
                one(Deployment.class, decorated(deployment("shop", "proxy", "shop"))).getSpec().getTemplate());

        assertThat(containers.get(0)).isEqualTo(container("proxy"));
        assertThat(containers.get(1).getEnv()).containsExactly(ONCE);
    }

    private static StatefulSet set(String name, String... containers) {
        return new StatefulSetBuilder().withNewMetadata().withName(name).endMetadata()
                .withNewSpec().withNewSelector().endSelector().withTemplate(pod(containers)).endSpec().build();
    }

    private static Deployment deployment(String name, String... containers) {
        return new DeploymentBuilder().withNewMetadata().withName(name).endMetadata()
                .withNewSpec().withTemplate(pod(containers)).endSpec().build();
    }

    private static Job job(String name, PodTemplateSpec pod) {
        return new JobBuilder().withNewMetadata().withName(name).endMetadata().withNewSpec().withTemplate(pod).endSpec()
                .build();
    }

    private static PodTemplateSpec pod(String... containers) {
        return new PodTemplateSpecBuilder().withNewSpec()
                .withContainers(Stream.of(containers).map(OtherWorkloadsTest::container).toList()).endSpec().build();
    }

    private static Container container(String name) {
        return new ContainerBuilder().withName(name).build();
    }

    private static List<Container> containers(PodTemplateSpec pod) {
        return pod.getSpec().getContainers();
    }

}
