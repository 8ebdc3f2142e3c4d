package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/** Adds what Quarkus gives to a Deployment but not to a StatefulSet, so that a service does not lose it with the move. */
record DeploymentExtras(ApplicationWorkload workload) {

    /** The variable with which clients of Kubernetes find their namespace. */
    static EnvVar namespace() {
        return new EnvVarBuilder().withName("KUBERNETES_NAMESPACE").withNewValueFrom()
                .withNewFieldRef(null, "metadata.namespace").endValueFrom().build();
    }

    void addTo(StatefulSet set, List<HasMetadata> manifest) {
        PodTemplateSpec pod = set.getSpec().getTemplate();
        List<EnvVar> variables = workload.container(pod.getSpec()).getEnv();
        if (variables.stream().noneMatch(it -> namespace().getName().equals(it.getName()))) {
            // First, because a variable can only refer to earlier ones.
            variables.addFirst(namespace());
        }
        // The Service has the annotations by which Prometheus finds the metrics.
        String prefix = workload.config().getOptionalValue(workload.setting("prometheus.prefix"), String.class)
                .orElse("prometheus.io");
        manifest.stream().filter(it -> it instanceof Service && workload.owns(it))
                .flatMap(it -> it.getMetadata().getAnnotations().entrySet().stream())
                .filter(it -> it.getKey().startsWith(prefix + "/")).forEach(it -> {
                    set.getMetadata().getAnnotations().putIfAbsent(it.getKey(), it.getValue());
                    pod.getMetadata().getAnnotations().putIfAbsent(it.getKey(), it.getValue());
                });
    }
}
