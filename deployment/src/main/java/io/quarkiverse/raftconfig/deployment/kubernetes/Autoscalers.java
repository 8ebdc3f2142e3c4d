package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;
import java.util.Map;

import org.jboss.logging.Logger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/** Lets the autoscalers of the application name its StatefulSet. They are read as trees, because each kind has several APIs. */
record Autoscalers(ApplicationWorkload workload) {
    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final int SAFE_VOTERS = 3;
    private static final Map<String, Kind> KINDS = Map.of(
            "HorizontalPodAutoscaler", new Kind("scaleTargetRef", "minReplicas", 1),
            "ScaledObject", new Kind("scaleTargetRef", "minReplicaCount", 0),
            "VerticalPodAutoscaler", new Kind("targetRef", "", Integer.MAX_VALUE));

    /** The fields of its {@code spec}, and the fewest replicas if it names no minimum. */
    private record Kind(String target, String minimum, int defaultMinimum) {
    }

    /** @param voters 0 if the pods are not members */
    void retarget(List<HasMetadata> manifest, int voters) {
        manifest.replaceAll(it -> {
            Kind kind = KINDS.get(String.valueOf(it.getKind()));
            return kind == null ? it : retargeted(it, kind, voters);
        });
    }

    private HasMetadata retargeted(HasMetadata autoscaler, Kind kind, int voters) {
        JsonNode tree = JSON.convertValue(autoscaler, JsonNode.class);
        JsonNode spec = tree.path("spec");
        if (!(spec.path(kind.target()) instanceof ObjectNode target) || !isApplication(target)) {
            return autoscaler;
        }
        target.put("apiVersion", "apps/v1").put("kind", "StatefulSet");
        int minimum = spec.path(kind.minimum()).asInt(kind.defaultMinimum());
        if (minimum < voters) {
            LOG.warnf("The %s %s may scale to %d, but the store has %d voters. Without their majority it rejects writes, and "
                    + "it is founded only when all of them run. Set %s: %d", autoscaler.getKind(),
                    autoscaler.getMetadata().getName(), minimum, voters, kind.minimum(), voters);
        }
        if (voters > 0 && voters < SAFE_VOTERS && !kind.minimum().isEmpty()) {
            LOG.warnf("However far the %s %s scales, only %d of the pods vote, and writes fail while one of those is down. "
                    + "Set %s=%d", autoscaler.getKind(), autoscaler.getMetadata().getName(), voters,
                    workload.setting("replicas"), SAFE_VOTERS);
        }
        return JSON.convertValue(tree, autoscaler.getClass());
    }

    /** In KEDA, the default kind is Deployment. */
    private boolean isApplication(JsonNode target) {
        return target.path("name").asText().equals(workload.name())
                && List.of("Deployment", "StatefulSet").contains(target.path("kind").asText("Deployment"));
    }
}
