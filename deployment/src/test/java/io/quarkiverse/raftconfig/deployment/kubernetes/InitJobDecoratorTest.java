package io.quarkiverse.raftconfig.deployment.kubernetes;

import static io.quarkiverse.raftconfig.deployment.kubernetes.Generated.decorated;
import static io.quarkiverse.raftconfig.deployment.kubernetes.Generated.one;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;

/** The Job that Quarkus generates for Flyway or Liquibase. {@code KubernetesIT} runs a real one. */
class InitJobDecoratorTest {
    private static final EnvVar INIT = new EnvVar("QUARKUS_INIT_AND_EXIT", "true", null);
    private static final String PORT = "QUARKUS_RAFT_CONFIG_FOLLOWERS_PORT";
    private static final String FOLLOW = "QUARKUS_RAFT_CONFIG_FOLLOW";

    @Test
    void followsTheMembersAtAPortThatIsOpenedForIt() {
        List<HasMetadata> manifest = decorated(job(INIT), set());

        assertThat(ofJob(manifest)).containsEntry(FOLLOW, "shop-peers:7431").containsEntry("QUARKUS_RAFT_CONFIG_MEMBERS", "")
                .containsEntry("QUARKUS_RAFT_CONFIG_STARTUP_MODE", "best-effort")
                .containsKey("QUARKUS_RAFT_CONFIG_PEER_SECRET");
        assertThat(ofSet(manifest)).containsEntry(PORT, "7431");
    }

    @Test
    void usesThePortOfTheApplicationAndOpensNoneItself() {
        EnvVar port = new EnvVar(PORT, "7500", null);
        List<HasMetadata> manifest = decorated(job(INIT, port), set(port));

        assertThat(ofJob(manifest)).containsEntry(FOLLOW, "shop-peers:7500").containsEntry(PORT, "");
        assertThat(ofSet(manifest)).containsEntry(PORT, "7500");
    }

    @Test
    void theJobOfFollowersFollowsTheirStoreAndDoesNotMigrateWithoutIt() {
        assertThat(ofJob(decorated(job(INIT, new EnvVar(FOLLOW, "store:7431", null))))).containsEntry(FOLLOW, "store:7431")
                .doesNotContainKeys("QUARKUS_RAFT_CONFIG_STARTUP_MODE", "QUARKUS_RAFT_CONFIG_STARTUP_TIMEOUT");
    }

    @Test
    void theImageThatWaitsForTheJobNamesItsRegistry() {
        // given the default of Quarkus, and an image of the user
        StatefulSet set = new StatefulSetBuilder(set()).editSpec().editTemplate().editSpec()
                .addNewInitContainer().withImage("groundnuty/k8s-wait-for:no-root-v1.7").endInitContainer()
                .addNewInitContainer().withImage("mine:1").endInitContainer().endSpec().endTemplate().endSpec().build();

        List<HasMetadata> manifest = decorated(job(INIT), set);

        // then only the first one changes
        assertThat(one(StatefulSet.class, manifest).getSpec().getTemplate().getSpec().getInitContainers())
                .extracting(Container::getImage).containsExactly("docker.io/groundnuty/k8s-wait-for:no-root-v1.7", "mine:1");
    }

    @Test
    void otherJobsAreLeftAlone() {
        List<HasMetadata> manifest = decorated(job(), set());

        assertThat(ofJob(manifest)).isEmpty();
        assertThat(ofSet(manifest)).doesNotContainKey(PORT);
    }

    private static Job job(EnvVar... environment) {
        return new JobBuilder().withNewMetadata().withName("shop-flyway-init").endMetadata()
                .withNewSpec().withTemplate(pod(environment)).endSpec().build();
    }

    private static StatefulSet set(EnvVar... environment) {
        return new StatefulSetBuilder().withNewMetadata().withName("shop").endMetadata()
                .withNewSpec().withNewSelector().endSelector().withTemplate(pod(environment)).endSpec().build();
    }

    private static PodTemplateSpec pod(EnvVar... environment) {
        return new PodTemplateSpecBuilder().withNewSpec().addNewContainer().withEnv(environment).endContainer().endSpec()
                .build();
    }

    private static Map<String, String> ofJob(List<HasMetadata> manifest) {
        return environment(one(Job.class, manifest).getSpec().getTemplate());
    }

    private static Map<String, String> ofSet(List<HasMetadata> manifest) {
        return environment(one(StatefulSet.class, manifest).getSpec().getTemplate());
    }

    private static Map<String, String> environment(PodTemplateSpec pod) {
        return pod.getSpec().getContainers().getFirst().getEnv().stream()
                .collect(Collectors.toMap(EnvVar::getName, it -> String.valueOf(it.getValue())));
    }
}
