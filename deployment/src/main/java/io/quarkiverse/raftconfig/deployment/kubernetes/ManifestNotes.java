package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretKeySelector;

/** Describes for the build log which Secret the generated pod of a member needs, and what it imposes on the application. */
final class ManifestNotes {
    private static final String GUIDE = "https://github.com/quarkiverse/quarkus-raft-config/blob/main/docs/reference/kubernetes.md";

    private final String target;
    private final ApplicationWorkload workload;
    private final PodSpec pod;
    private final PodSpec written;

    /** @param pod before the extension completes it */
    ManifestNotes(ApplicationWorkload workload, PodSpec pod) {
        this.target = workload.target();
        this.workload = workload;
        this.pod = pod;
        this.written = pod.edit().build();
    }

    /**
     * Call it when the pod is complete.
     *
     * @param namespace null if the manifest names none
     */
    String describe(@Nullable String namespace) {
        List<String> lines = new ArrayList<>(List.of(target + ".yml has a StatefulSet of members of quarkus-raft-config."));
        List<SecretKeySelector> secrets = addedSecrets();
        if (!secrets.isEmpty()) {
            String option = namespace == null ? "" : " -n " + namespace;
            lines.add("Before you apply it for the first time, create its Secret:");
            lines.add("  kubectl create secret generic " + secrets.getFirst().getName() + option + secrets.stream()
                    .map(it -> " --from-literal=" + it.getKey() + "=\"$(openssl rand -base64 32)\"")
                    .collect(Collectors.joining()));
        }
        List<String> restrictions = restrictions();
        if (!restrictions.isEmpty()) {
            lines.add("These limits apply to the whole application:");
            restrictions.forEach(it -> lines.add("  - " + it));
        }
        return String.join("\n", lines);
    }

    /** Without those that the application has configured itself. They are keys of one Secret. */
    private List<SecretKeySelector> addedSecrets() {
        PodSettings own = workload.settings(written);
        return Stream.of("peer.secret", "secrets.key", "admin-password")
                .filter(it -> !own.has(it) && !(it.equals("peer.secret") && own.has("peer.tls-configuration-name")))
                .flatMap(it -> workload.settings(pod).inEnvironment(it).stream()).map(it -> it.getValueFrom().getSecretKeyRef())
                .toList();
    }

    private List<String> restrictions() {
        String settings = "quarkus." + target + ".";
        List<String> restrictions = new ArrayList<>();
        Long user = pod.getSecurityContext().getRunAsUser();
        if (written.getSecurityContext() == null && user != null) {
            restrictions
                    .add("It runs as the user " + user + ". To change that, set " + settings + "security-context.run-as-user, "
                            + "and in the same group run-as-non-root=true and run-as-group=0.");
        }
        if (workload.container(written).getSecurityContext() == null) {
            restrictions
                    .add("Its root file system is read-only. To change that, write the container's whole securityContext into "
                            + "src/main/kubernetes/" + target + ".yml, as " + GUIDE + " shows.");
        }
        if (written.getEnableServiceLinks() == null && Boolean.FALSE.equals(pod.getEnableServiceLinks())) {
            restrictions.add("It gets no variables for other Services, such as DB_SERVICE_HOST. To change that, write "
                    + "enableServiceLinks: true into its pod in src/main/kubernetes/" + target + ".yml.");
        }
        if (written.getAutomountServiceAccountToken() == null && Boolean.FALSE.equals(pod.getAutomountServiceAccountToken())) {
            restrictions
                    .add("It gets no token for the API of Kubernetes. To change that, set " + settings + "service-account.");
        }
        pod.getVolumes().stream().filter(it -> !written.getVolumes().contains(it) && it.getEmptyDir() != null)
                .forEach(it -> restrictions
                        .add("Its /tmp holds at most " + it.getEmptyDir().getSizeLimit() + ". To remove that limit, set "
                                + settings + "empty-dir-volumes=scratch and " + settings + "mounts.scratch.path=/tmp."));
        return restrictions;
    }
}
