package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jboss.logging.Logger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/**
 * Lets the autoscalers of the application name its StatefulSet, and gives it at least their minimum. They are read as trees,
 * because each kind has several APIs.
 */
record Autoscalers(ApplicationWorkload workload) {
    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final int SAFE_VOTERS = 3;
    /** KEDA scales to this number, below the minimum, while no trigger is active. */
    private static final String IDLE = "idleReplicaCount";
    private static final Map<String, Kind> KINDS = Map.of(
            "HorizontalPodAutoscaler", new Kind("scaleTargetRef", "minReplicas", 1),
            "ScaledObject", new Kind("scaleTargetRef", "minReplicaCount", 0),
            "VerticalPodAutoscaler", new Kind("targetRef", "", 0));

    /**
     * The fields of its {@code spec}, and the fewest replicas if it names no minimum.
     *
     * @param minimum empty if this kind does not change the replicas
     */
    private record Kind(String target, String minimum, int defaultMinimum) {
    }

    /** @param voters 0 if the pods are not members */
    void retarget(List<HasMetadata> manifest, StatefulSetSpec set, int voters) {
        manifest.replaceAll(it -> {
            Kind kind = KINDS.get(String.valueOf(it.getKind()));
            return kind == null ? it : retargeted(it, kind, set, voters);
        });
    }

    private HasMetadata retargeted(HasMetadata autoscaler, Kind kind, StatefulSetSpec set, int voters) {
        JsonNode tree = JSON.convertValue(autoscaler, JsonNode.class);
        JsonNode spec = tree.path("spec");
        if (!(spec.path(kind.target()) instanceof ObjectNode target) || !isApplication(target)) {
            return autoscaler;
        }
        target.put("apiVersion", "apps/v1").put("kind", "StatefulSet");
        if (!kind.minimum().isEmpty()) {
            int minimum = spec.path(kind.minimum()).asInt(kind.defaultMinimum());
            raiseReplicas(set, minimum);
            String name = autoscaler.getKind() + " " + autoscaler.getMetadata().getName();
            warnIfBelowVoters(name, minimum, voters, "Set " + kind.minimum() + ": " + voters);
            if (spec.hasNonNull(IDLE)) {
                warnIfBelowVoters(name, spec.path(IDLE).asInt(), voters, "Remove " + IDLE);
            }
            warnOfFewVoters(name, voters);
        }
        return JSON.convertValue(tree, autoscaler.getClass());
    }

    /** Applying the manifest scales to its replicas. With 0, somebody has stopped the service on purpose. */
    private static void raiseReplicas(StatefulSetSpec set, int minimum) {
        int replicas = Objects.requireNonNullElse(set.getReplicas(), 1);
        if (replicas > 0 && replicas < minimum) {
            set.setReplicas(minimum);
        }
    }

    private static void warnIfBelowVoters(String autoscaler, int replicas, int voters, String wayOut) {
        if (replicas < voters) {
            LOG.warnf("The %s may scale to %d, but the store has %d voters. Without their majority it rejects writes, and "
                    + "it is founded only when all of them run. %s", autoscaler, replicas, voters, wayOut);
        }
    }

    private void warnOfFewVoters(String autoscaler, int voters) {
        if (voters > 0 && voters < SAFE_VOTERS) {
            LOG.warnf("However far the %s scales, only %d of the pods vote, and writes fail while one of those is down. "
                    + "Set %s=%d", autoscaler, voters, workload.setting("replicas"), SAFE_VOTERS);
        }
    }

    /** In KEDA, the default kind is Deployment. */
    private boolean isApplication(JsonNode target) {
        return target.path("name").asText().equals(workload.name())
                && List.of("Deployment", "StatefulSet").contains(target.path("kind").asText("Deployment"));
    }
}
