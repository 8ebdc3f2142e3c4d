package io.quarkiverse.raftconfig.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Applying a manifest never scales below the minimum of its autoscaler, and the build warns if that may stop the voters. */
class AutoscalersTest {
    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");
    private static final Map<String, String> FOLLOWS = Map.of("quarkus.raft-config.follow", "store:7431");
    private static final String HPA = "autoscaling/v2, kind: HorizontalPodAutoscaler";
    private static final String KEDA = "keda.sh/v1alpha1, kind: ScaledObject";
    private static final String TARGET = "scaleTargetRef: {kind: Deployment, name: shop}, ";

    private final List<String> warnings = new ArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord record) {
            String message = record.getParameters() == null ? record.getMessage()
                    : String.format(record.getMessage(), record.getParameters());
            if (record.getLevel().intValue() == Level.WARNING.intValue() && message.contains("ScaledObject")) {
                warnings.add(message);
            }
        }

        @Override
        public void flush() {
        }

        @Override
        public void close() {
        }
    };

    @BeforeEach
    void listen() {
        LOG.addHandler(handler);
    }

    @AfterEach
    void stopListening() {
        LOG.removeHandler(handler);
    }

    /** With 0 replicas, somebody has stopped the service, and a HorizontalPodAutoscaler leaves it stopped. */
    @ParameterizedTest
    @CsvSource({ "1, 8, 8", "1, 2, 3", "9, 8, 9", "0, 8, 0" })
    void theReplicasAreAtLeastTheMinimum(int written, int minimum, int expected) {
        assertThat(generated(Map.of(), written, HPA, TARGET + "minReplicas: " + minimum).getReplicas()).isEqualTo(expected);
        assertThat(generated(Map.of(), written, KEDA, TARGET + "minReplicaCount: " + minimum).getReplicas())
                .isEqualTo(expected);
    }

    @Test
    void soAreThoseOfFollowers() {
        assertThat(generated(FOLLOWS, 1, HPA, TARGET + "minReplicas: 8").getReplicas()).isEqualTo(8);
    }

    @Test
    void theMinimumDoesNotChangeTheVoters() {
        StatefulSetSpec spec = generated(Map.of("quarkus.kubernetes.replicas", "1"), 1, HPA, TARGET + "minReplicas: 8");

        assertThat(spec.getReplicas()).isEqualTo(8);
        assertThat(spec.getTemplate().getSpec().getContainers().getFirst().getEnv())
                .contains(new EnvVar(PodSettings.variable("discovery.replicas"), "1", null));
    }

    @Test
    void otherAutoscalersLeaveTheReplicas() {
        assertThat(generated(Map.of(), 1, HPA, "scaleTargetRef: {kind: Deployment, name: db}, minReplicas: 8").getReplicas())
                .isEqualTo(3);
        assertThat(generated(Map.of(), 1, "autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler",
                "targetRef: {kind: Deployment, name: shop}").getReplicas()).isEqualTo(3);
    }

    @Test
    void theBuildWarnsIfIdleMembersAreScaledToZero() {
        generated(Map.of(), 3, KEDA, TARGET + "minReplicaCount: 3, idleReplicaCount: 0");

        assertThat(warnings).singleElement().asString().contains("may scale to 0", "3 voters", "Remove idleReplicaCount");
    }

    @Test
    void itDoesNotWarnOfFollowersOrOfAMinimumThatKeepsTheVoters() {
        generated(FOLLOWS, 3, KEDA, TARGET + "minReplicaCount: 3, idleReplicaCount: 0");
        generated(Map.of(), 3, KEDA, TARGET + "minReplicaCount: 3");

        assertThat(warnings).isEmpty();
    }

    private static StatefulSetSpec generated(Map<String, String> properties, int replicas, String kind, String spec) {
        HasMetadata autoscaler = Serialization.unmarshal(
                "---\n{apiVersion: %s, metadata: {name: scale}, spec: {%s}}".formatted(kind, spec), HasMetadata.class);
        StatefulSet set = Serialization.unmarshal("metadata: {name: shop}\nspec: {replicas: " + replicas
                + ", selector: {}, template: {metadata: {labels: {team: sales}}, spec: {containers: [{name: shop}]}}}",
                StatefulSet.class);
        return Generated.one(StatefulSet.class, Generated.decorated(properties, autoscaler, set)).getSpec();
    }
}
