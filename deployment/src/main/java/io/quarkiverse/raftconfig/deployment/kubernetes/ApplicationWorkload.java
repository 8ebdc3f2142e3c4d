package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;
import java.util.Optional;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfig;

/**
 * Finds the application in a manifest. Quarkus adds what is in {@code src/main/kubernetes}, such as a database or a sidecar,
 * and that must stay as it is.
 *
 * @param name which Quarkus gives to the Deployment or StatefulSet, its container and its Service
 * @param target as in {@code quarkus.kubernetes.deployment-target}
 * @param hasHealth whether the application has health checks, for which Quarkus generates the probes
 * @param config with which the application is built
 */
record ApplicationWorkload(String name, String target, boolean hasHealth, SmallRyeConfig config) {

    /** The full name of a setting of Quarkus for this target, such as {@code replicas}. */
    String setting(String name) {
        return setting(target, name);
    }

    static String setting(String target, String name) {
        return (target.equals("openshift") ? "quarkus.openshift." : "quarkus.kubernetes.") + name;
    }

    /** Whether the application has set it, even if to its default. */
    boolean hasSetting(String name) {
        return PodSettings.isWritten(config.getConfigValue(setting(name)));
    }

    boolean owns(HasMetadata resource) {
        return resource.getMetadata() != null && name.equals(resource.getMetadata().getName());
    }

    Optional<StatefulSet> statefulSet(List<HasMetadata> manifest) {
        return manifest.stream().filter(it -> it instanceof StatefulSet && owns(it)).map(StatefulSet.class::cast).findFirst();
    }

    /** The first one if none has the name: {@code quarkus.kubernetes.container-name} can change it. */
    Container container(PodSpec pod) {
        return pod.getContainers().stream().filter(it -> name.equals(it.getName())).findFirst()
                .orElse(pod.getContainers().getFirst());
    }

    PodSettings settings(PodSpec pod) {
        return new PodSettings(container(pod), config);
    }

    List<PodTemplateSpec> pods(List<HasMetadata> manifest) {
        return manifest.stream().filter(this::owns).flatMap(it -> pod(it).stream()).toList();
    }

    /** The pods of the application, and of its migrations, that follow a cluster. */
    List<PodTemplateSpec> followers(List<HasMetadata> manifest) {
        return manifest.stream().filter(it -> owns(it) || (it instanceof Job job && InitJobDecorator.isInitJob(job)))
                .flatMap(it -> pod(it).stream()).filter(it -> settings(it.getSpec()).follows()).toList();
    }

    private static Optional<PodTemplateSpec> pod(HasMetadata resource) {
        return switch (resource) {
            case Deployment deployment -> Optional.of(deployment.getSpec().getTemplate());
            case StatefulSet set -> Optional.of(set.getSpec().getTemplate());
            case Job job -> Optional.of(job.getSpec().getTemplate());
            case CronJob job -> Optional.of(job.getSpec().getJobTemplate().getSpec().getTemplate());
            default -> Optional.empty();
        };
    }

    /** Fails the build. */
    ConfigurationException cannotKeep(String what, String remedy) {
        return new ConfigurationException(
                "The generated manifest of " + name + " can't run members of quarkus-raft-config: " + what + ". " + remedy
                        + ".");
    }
}
