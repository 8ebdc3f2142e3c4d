package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretKeySelector;

/** Tells the user of the build which Secret the generated pod of a member needs, and what it imposes on the application. */
final class ManifestNotes {
    private final String target;
    private final ApplicationWorkload workload;
    private final PodSpec pod;
    private final PodSpec written;

    /** @param pod before the extension completes it */
    ManifestNotes(String target, ApplicationWorkload workload, PodSpec pod) {
        this.target = target;
        this.workload = workload;
        this.pod = pod;
        this.written = pod.edit().build();
    }

    /** Call it when the pod is complete. */
    String describe() {
        List<String> lines = new ArrayList<>(List.of(target + ".yml has a StatefulSet of members of quarkus-raft-config."));
        requiredSecret().ifPresent(secret -> lines.addAll(List.of("Before you apply it for the first time, create its Secret:",
                "  kubectl create secret generic " + secret + " --from-literal=secret=\"$(openssl rand -base64 32)\" "
                        + "--from-literal=secrets-key=\"$(openssl rand -base64 32)\" "
                        + "--from-literal=admin-password=\"$(openssl rand -hex 16)\"")));
        List<String> restrictions = restrictions();
        if (!restrictions.isEmpty()) {
            lines.add("These limits apply to the whole application:");
            restrictions.forEach(it -> lines.add("  - " + it));
        }
        return String.join("\n", lines);
    }

    /** Empty if the application brings its own credentials. */
    private Optional<String> requiredSecret() {
        return workload.settings(written).has("peer.secret") ? Optional.empty()
                : workload.settings(pod).inEnvironment("peer.secret").map(EnvVar::getValueFrom)
                        .map(EnvVarSource::getSecretKeyRef).filter(it -> !Boolean.TRUE.equals(it.getOptional()))
                        .map(SecretKeySelector::getName);
    }

    private List<String> restrictions() {
        String settings = "quarkus." + target + ".";
        List<String> restrictions = new ArrayList<>();
        Long user = pod.getSecurityContext().getRunAsUser();
        if (written.getSecurityContext() == null && user != null) {
            restrictions
                    .add("It runs as the user " + user + ". To change that, set " + settings + "security-context.run-as-user.");
        }
        if (workload.container(written).getSecurityContext() == null) {
            restrictions.add("Its root file system is read-only. To change that, give the container "
                    + workload.container(pod).getName() + " a securityContext in src/main/kubernetes/" + target + ".yml.");
        }
        pod.getVolumes().stream().filter(it -> !written.getVolumes().contains(it) && it.getEmptyDir() != null)
                .forEach(it -> restrictions
                        .add("Its /tmp holds at most " + it.getEmptyDir().getSizeLimit() + ". To change that, set "
                                + settings + "empty-dir-volumes=scratch and " + settings + "mounts.scratch.path=/tmp."));
        return restrictions;
    }
}
