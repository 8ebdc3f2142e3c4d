package io.quarkiverse.raftconfig.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.smallrye.config.EnvConfigSource;

/** The generated pods of a service that follows. {@code KubernetesStoreIT} runs them. */
class FollowerDecoratorTest {
    private static final String FOLLOW = "quarkus.raft-config.follow";
    private static final Map<String, String> FOLLOWS = Map.of(FOLLOW, "raft-config-peers.config:7431");
    private static final String LABEL = "raft-config.quarkiverse.io/follower: \"true\"";
    private static final String SECRET = "raft-config-follow-token";
    private static final String POD = "{selector: {}, template: {spec: {containers: [{name: shop}]}}}";

    @ParameterizedTest
    @MethodSource
    void haveTheLabelAndTheToken(HasMetadata resource) {
        assertThat(yaml(FOLLOWS, resource)).contains(LABEL, "QUARKUS_RAFT_CONFIG_FOLLOW_", SECRET + "-shop", "optional: true");
    }

    static Stream<HasMetadata> haveTheLabelAndTheToken() {
        return Stream.of(resource(Deployment.class, "shop", POD), resource(StatefulSet.class, "shop", POD),
                resource(Job.class, "shop", POD), resource(CronJob.class, "shop", "{jobTemplate: {spec: " + POD + "}}"),
                resource(Job.class, "shop-flyway-init", POD.replace("name: shop", "env: [{name: QUARKUS_INIT_AND_EXIT}]")));
    }

    @Test
    void theTokenOfTheApplicationWinsAgainstTheSharedOne() {
        Map<String, String> named = Map.of(FOLLOW, "raft-config-peers.config:7431", "quarkus.raft-config.application",
                "Order_s");

        assertThat(yaml(named, resource(Deployment.class, "shop", POD))).containsSubsequence("envFrom", SECRET + "\"",
                SECRET + "-order-s\"");
        assertThat(new EnvConfigSource(Map.of("QUARKUS_RAFT_CONFIG_FOLLOW_token", "a token"), 300)
                .getValue("quarkus.raft-config.follow-token")).as("the variable of the key \"token\"").isEqualTo("a token");
    }

    @Test
    void theStoreHasTheSameNames() {
        assertThat(Path.of("../k8s/store/members.yaml")).content().contains(LABEL);
        assertThat(Path.of("../k8s/store/secrets")).content().contains(SECRET + " --from-file=token=");
    }

    @ParameterizedTest
    @ValueSource(strings = { "follow-token", "peer.secret", "peer.tls-configuration-name", "peer.insecure" })
    void keepTheirOwnCredentials(String setting) {
        assertThat(yaml(Map.of(FOLLOW, "shop-peers:7431", "quarkus.raft-config." + setting, "${OWN}"),
                resource(Deployment.class, "shop", POD))).contains(LABEL).doesNotContain(SECRET);
    }

    @Test
    void membersAndOtherWorkloadsGetNeither() {
        assertThat(yaml(Map.of(), resource(StatefulSet.class, "shop", POD))).doesNotContain(LABEL, SECRET);
        assertThat(yaml(FOLLOWS, resource(Deployment.class, "cache", POD))).doesNotContain(LABEL, SECRET);
    }

    private static HasMetadata resource(Class<? extends HasMetadata> kind, String name, String spec) {
        return Serialization.unmarshal("metadata: {name: " + name + "}\nspec: " + spec, kind);
    }

    private static String yaml(Map<String, String> properties, HasMetadata resource) {
        return Serialization.asYaml(Generated.decorated(properties, resource));
    }
}
