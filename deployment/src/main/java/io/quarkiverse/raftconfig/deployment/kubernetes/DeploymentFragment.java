package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jboss.logging.Logger;

import com.fasterxml.jackson.databind.JsonNode;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/**
 * Turns a Deployment in {@code src/main/kubernetes} into the beginning of the StatefulSet. A store that was deployed without it
 * must remain updatable. So it changes neither the selector, nor the claims, nor the voters and their secrets.
 */
final class DeploymentFragment {
    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");
    private static final Pattern VARIABLE_OF_THE_STORE = Pattern
            .compile("QUARKUS_RAFT_CONFIG_(NODE_ID|MEMBERS|JOIN|FOLLOW|DATA_DIR|VOTERS|(DISCOVERY|PEER|SECRETS)_.*)");
    private static final String CLAIM = "data";
    private static final String CLAIM_PATH = "/var/lib/raft-config";

    private final ApplicationWorkload workload;
    private final Deployment deployment;
    private final List<String> differences = new ArrayList<>();

    DeploymentFragment(ApplicationWorkload workload, Deployment deployment) {
        this.workload = workload;
        this.deployment = deployment;
    }

    /** False for the Deployment with which Quarkus begins if the application has written none. */
    static boolean isWritten(Deployment deployment) {
        PodTemplateSpec template = deployment.getSpec() == null ? null : deployment.getSpec().getTemplate();
        if (template == null || template.getSpec() == null || template.getSpec().getContainers().isEmpty()) {
            return true;
        }
        Container first = template.getSpec().getContainers().getFirst();
        Container generated = new ContainerBuilder().withName(first.getName()).withImage(first.getImage())
                .withImagePullPolicy("IfNotPresent").withEnv(DeploymentExtras.namespace()).build();
        return !template.getSpec().equals(new PodSpecBuilder().withContainers(generated).build());
    }

    /** Logs what it can't keep. */
    StatefulSet toStatefulSet() {
        DeploymentSpec spec = Objects.requireNonNullElseGet(deployment.getSpec(), DeploymentSpec::new);
        PodTemplateSpec template = spec.getTemplate();
        boolean follows = new PodSettings(new Container(), workload.config()).follows();
        if (template != null && template.getSpec() != null && !follows) {
            warnOfSharedClaims(template.getSpec());
            template.getSpec().getContainers().stream().filter(it -> workload.name().equals(it.getName()))
                    .forEach(this::removeStoreSettings);
            Stream.of(CLAIM, "raft-config-" + CLAIM).forEach(it -> renameVolume(template.getSpec(), it));
        }
        StatefulSet set = new StatefulSetBuilder().withNewMetadata().withName(workload.name())
                .withLabels(deployment.getMetadata().getLabels()).withAnnotations(deployment.getMetadata().getAnnotations())
                .endMetadata().withNewSpec().withNewSelector().endSelector().withTemplate(template)
                .withRevisionHistoryLimit(spec.getRevisionHistoryLimit()).endSpec().build();
        noteOtherFields(spec);
        if (!differences.isEmpty()) {
            LOG.warnf("The Deployment %s in src/main/kubernetes becomes a StatefulSet, except that:%n  - %s%n"
                    + "To decide these yourself, write it with kind: StatefulSet. But a store that already runs can't get "
                    + "another selector or other claims.", workload.name(), String.join("\n  - ", differences));
        }
        return set;
    }

    private static void warnOfSharedClaims(PodSpec pod) {
        pod.getVolumes().stream().filter(it -> it.getPersistentVolumeClaim() != null)
                .forEach(it -> LOG.warnf("All members mount the claim %s. Unless it is ReadWriteMany or ReadOnlyMany, those on "
                        + "other machines don't start. For a volume in each pod, write a StatefulSet with "
                        + "volumeClaimTemplates", it.getPersistentVolumeClaim().getClaimName()));
    }

    private void removeStoreSettings(Container container) {
        for (EnvVar variable : List.copyOf(container.getEnv())) {
            if (VARIABLE_OF_THE_STORE.matcher(String.valueOf(variable.getName())).matches()) {
                container.getEnv().remove(variable);
                differences.add("the variable " + variable.getName() + " is left out");
            }
        }
        for (VolumeMount mount : List.copyOf(container.getVolumeMounts())) {
            if ((mount.getMountPath() + "/").startsWith(CLAIM_PATH + "/")) {
                container.getVolumeMounts().remove(mount);
                differences.add("the mount at " + mount.getMountPath() + " is left out");
            }
        }
    }

    /** A claim template would replace a volume with the same name. */
    private void renameVolume(PodSpec pod, String name) {
        String other = "app-" + name;
        pod.getVolumes().stream().filter(it -> name.equals(it.getName())).forEach(volume -> {
            volume.setName(other);
            String mount = "mounts." + name + ".path";
            differences.add("the volume " + name + " is called " + other + (workload.hasSetting(mount)
                    ? ". Rename it in " + workload.setting(mount) + " too, or that path gets an empty volume"
                    : ""));
        });
        Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                .flatMap(it -> it.getVolumeMounts().stream()).filter(it -> name.equals(it.getName()))
                .filter(it -> pod.getVolumes().stream().anyMatch(volume -> other.equals(volume.getName())))
                .forEach(it -> it.setName(other));
    }

    private void noteOtherFields(DeploymentSpec spec) {
        DeploymentSpec rest = new DeploymentSpecBuilder(spec).withTemplate(null).withReplicas(null)
                .withRevisionHistoryLimit(null).build();
        new KubernetesSerialization().convertValue(rest, JsonNode.class).fieldNames()
                .forEachRemaining(it -> differences.add("spec." + it + " is left out"));
        if (deployment.getMetadata().getNamespace() != null && !workload.hasSetting("namespace")) {
            differences.add("metadata.namespace is left out. Set " + workload.setting("namespace") + " instead");
        }
    }
}
