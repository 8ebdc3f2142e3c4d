package io.quarkiverse.raftconfig.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;

/**
 * Which generated pods the store may restart, and how long they are not ready before. {@code KubernetesRestartIT} runs them.
 */
class RestartSettingsTest {
    private static final String SUPERVISED = "QUARKUS_RAFT_CONFIG_RESTART_SUPERVISED";
    private static final String DRAIN_TIME = "QUARKUS_RAFT_CONFIG_RESTART_DRAIN_TIME";
    private static final String FOLLOW = "quarkus.raft-config.follow";
    private static final Map<String, String> FOLLOWS = Map.of(FOLLOW, "store:7431");
    private static final String READY = "httpGet: {path: /q/health/ready, port: 8080}";
    /** As Quarkus generates it. */
    private static final String PROBE = "readinessProbe: {" + READY
            + ", initialDelaySeconds: 5, periodSeconds: 10, timeoutSeconds: 10, successThreshold: 1, failureThreshold: 3}";

    @Test
    void membersAreSupervisedAndDrainByTheirFinalProbe() {
        assertThat(variables(Map.of(), workload(StatefulSet.class, PROBE))).containsEntry(SUPERVISED, "true")
                .containsEntry(DRAIN_TIME, "9s");
    }

    @ParameterizedTest
    @ValueSource(classes = { Deployment.class, StatefulSet.class })
    void followersAreSupervised(Class<? extends HasMetadata> kind) {
        assertThat(variables(FOLLOWS, workload(kind, PROBE))).containsEntry(SUPERVISED, "true")
                .containsEntry(DRAIN_TIME, "35s");
    }

    @Test
    void aMemberInADeploymentIsNotSupervisedBecauseItWouldLoseItsData() {
        assertThat(variables(Map.of(), workload(Deployment.class, PROBE))).doesNotContainKey(SUPERVISED);
    }

    @Test
    void jobsAndKnativeServicesGetNeitherSetting() {
        String spec = spec(PROBE);
        List<HasMetadata> resources = List.of(resource(Job.class, spec),
                resource(CronJob.class, "{jobTemplate: {spec: " + spec + "}}"),
                resource(GenericKubernetesResource.class, spec + "\napiVersion: serving.knative.dev/v1\nkind: Service"));

        assertThat(resources).allSatisfy(it -> assertThat(Serialization.asYaml(Generated.decorated(FOLLOWS, it)))
                .contains("readinessProbe").doesNotContain(SUPERVISED, DRAIN_TIME));
    }

    @ParameterizedTest
    @ValueSource(strings = { "httpGet: {path: /q/health/ready, port: http}", "httpGet: {path: /q/health, port: 8080}" })
    void otherProbesMayIncludeTheCheck(String action) {
        assertThat(ofFollower("readinessProbe: {" + action + "}")).containsEntry(SUPERVISED, "true");
    }

    @ParameterizedTest
    @ValueSource(strings = { "httpGet: {path: /ping, port: 8080}", "httpGet: {path: /q/health/live, port: 8080}",
            "httpGet: {path: /q/health/ready, port: 15021}", "httpGet: {path: /q/health/ready, port: 8080, host: other}",
            "httpGet: {port: 8080}", "tcpSocket: {port: 8080}", "exec: {command: [check]}", "grpc: {port: 9000}" })
    void aProbeThatPointsElsewhereLeavesThePodUnsupervised(String action) {
        assertThat(ofFollower("readinessProbe: {" + action + "}")).doesNotContainKey(SUPERVISED);
    }

    @Test
    void aPodWithoutAProbeGetsNeitherSetting() {
        assertThat(ofFollower("image: shop")).doesNotContainKeys(SUPERVISED, DRAIN_TIME);
    }

    @ParameterizedTest
    @CsvSource({ "quarkus.raft-config.health.enabled, false", "quarkus.smallrye-health.enabled, false",
            "quarkus.smallrye-health.extensions.enabled, false", "mp.health.disable-default-procedures, true",
            "quarkus.smallrye-health.check.\"io.quarkiverse.raftconfig.health.RaftConfigReadinessCheck\".enabled, false",
            "quarkus.smallrye-health.check.\"io.quarkiverse.raftconfig.health.RaftConfigReadinessCheck\".enabled, ${CHECK}",
            "io.smallrye.health.check.io.quarkiverse.raftconfig.health.RaftConfigReadinessCheck.enabled, false" })
    void aCheckThatMayBeOffLeavesThePodUnsupervised(String setting, String value) {
        assertThat(variables(Map.of(setting, value), workload(StatefulSet.class, PROBE))).doesNotContainKey(SUPERVISED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            periodSeconds: 7, failureThreshold: 4 | 33s
            periodSeconds: 1                      | 8s
            periodSeconds: 1, failureThreshold: 6, timeoutSeconds: 4 | 17s
            failureThreshold: 1                   | 15s
            """)
    void theDrainTimeCoversTheProbeWithTheDefaultsOfKubernetes(String times, String expected) {
        assertThat(ofFollower("readinessProbe: {" + READY + ", " + times + "}")).containsEntry(DRAIN_TIME, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            initialDelaySeconds: 60 | periodSeconds: 1                           | 62s
            successThreshold: 10    | periodSeconds: 1                           | 21s
            successThreshold: 1     | initialDelaySeconds: 40, periodSeconds: 20 | 62s
            """)
    void theDrainTimeCoversALateReturnToTheService(String readiness, String startup, String expected) {
        assertThat(ofFollower("readinessProbe: {%s, periodSeconds: 2, %s}, startupProbe: {%s}".formatted(READY, readiness,
                startup))).containsEntry(DRAIN_TIME, expected);
    }

    @Test
    void theSettingsOfTheApplicationAreKept() {
        Map<String, String> own = Map.of("quarkus.raft-config.restart.supervised", "false",
                "quarkus.raft-config.restart.drain-time", "2m");

        assertThat(variables(own, workload(StatefulSet.class, PROBE))).doesNotContainKeys(SUPERVISED, DRAIN_TIME);
    }

    @Test
    void theVariablesOfTheApplicationAreKept() {
        String own = "env: [{name: %s, value: 'false'}, {name: %s, value: 2m}]".formatted(SUPERVISED, DRAIN_TIME);

        assertThat(ofFollower(PROBE + ", " + own)).containsEntry(SUPERVISED, "false").containsEntry(DRAIN_TIME, "2m");
    }

    private static Map<String, String> ofFollower(String container) {
        return variables(FOLLOWS, workload(Deployment.class, container));
    }

    private static Map<String, String> variables(Map<String, String> properties, HasMetadata resource) {
        HasMetadata decorated = Generated.one(resource.getClass(), Generated.decorated(properties, resource));
        var pod = decorated instanceof StatefulSet set ? set.getSpec().getTemplate()
                : ((Deployment) decorated).getSpec().getTemplate();
        return pod.getSpec().getContainers().getFirst().getEnv().stream().filter(it -> it.getValue() != null)
                .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    }

    private static HasMetadata workload(Class<? extends HasMetadata> kind, String container) {
        return resource(kind, spec(container));
    }

    private static String spec(String container) {
        return "{selector: {}, template: {spec: {containers: [{name: shop, ports: [{name: http, containerPort: 8080}], "
                + container + "}]}}}";
    }

    private static HasMetadata resource(Class<? extends HasMetadata> kind, String spec) {
        return Serialization.unmarshal("metadata: {name: shop}\nspec: " + spec, kind);
    }
}
