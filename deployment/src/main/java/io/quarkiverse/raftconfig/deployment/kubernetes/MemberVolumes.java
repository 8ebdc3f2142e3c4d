package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;

/**
 * Gives a generated member a claim for its data, a directory for temporary files and one for a backup, beside the volumes of
 * the application.
 *
 * @param wanted the set of {@code k8s/}
 */
record MemberVolumes(ApplicationWorkload workload, StatefulSetSpec set, StatefulSetSpec wanted) {

    /** For a volume whose usual name the application has taken. */
    private static final String PREFIX = "raft-config-";

    /** The pod must have its {@code data-dir}. */
    void complete() {
        Optional<String> directory = workload.settings(pod()).value("data-dir");
        PersistentVolumeClaim claim = wanted.getVolumeClaimTemplates().getFirst();
        String usual = claim.getMetadata().getName();
        if (!isVolume(usual) && !isClaim(usual) && mounts().stream().anyMatch(it -> it.getName().equals(usual))) {
            // The application mounts the claim of the node at a path of its own.
            set.getVolumeClaimTemplates().add(claim.edit().build());
        }
        if (directory.filter(this::isOnClaim).isEmpty()) {
            addClaim(claim);
        }
        addTemporary(wanted.getTemplate().getSpec().getVolumes().get(0));
        addRestore(wanted.getTemplate().getSpec().getVolumes().get(1));
        if (directory.filter(it -> it.startsWith("/") && !isOnClaim(it)).isPresent()) {
            throw workload.cannotKeep(
                    "the data directory " + directory.orElseThrow() + " is not on a persistent volume of its own",
                    "Mount one of the volumeClaimTemplates there, or remove your mount and "
                            + PodSettings.variable("data-dir"));
        }
    }

    /** A claim with the usual name that the application does not mount is its choice of a size or a storage class. */
    private void addClaim(PersistentVolumeClaim claim) {
        String usual = claim.getMetadata().getName();
        VolumeMount mount = wantedMount(usual);
        boolean isMountedElsewhere = pod().getContainers().stream().flatMap(it -> it.getVolumeMounts().stream())
                .anyMatch(it -> it.getName().equals(usual) && !path(it).equals(path(mount)));
        mount.setName(isVolume(usual) || isMountedElsewhere ? PREFIX + usual : usual);
        if (isFree(mount)) {
            mounts().add(mount);
        }
        if (!isClaim(mount.getName())) {
            claim.getMetadata().setName(mount.getName());
            set.getVolumeClaimTemplates().add(claim);
        }
    }

    private void addTemporary(Volume volume) {
        String usual = volume.getName();
        VolumeMount mount = wantedMount(usual);
        if (isFree(mount)) {
            mount.setName(isVolume(usual) || isClaim(usual) ? PREFIX + usual : usual);
            volume.setName(mount.getName());
            mounts().add(mount);
            pod().getVolumes().add(volume);
        }
    }

    /** The application may have a backup or a volume of its own, because a Secret holds only 1 MiB. */
    private void addRestore(Volume volume) {
        PodSettings settings = workload.settings(pod());
        if (settings.has("startup.backup") || settings.has("startup.backup-if-present")) {
            return;
        } else if (!isVolume(volume.getName())) {
            pod().getVolumes().add(volume);
        }
        VolumeMount mount = wantedMount(volume.getName());
        if (isFree(mount)) {
            mounts().add(mount);
        }
        settings.set("startup.backup-if-present", mount.getMountPath());
    }

    private boolean isOnClaim(String directory) {
        return mounts().stream().filter(it -> (directory + "/").startsWith(path(it)))
                .max(Comparator.comparingInt(it -> path(it).length())).filter(it -> isClaim(it.getName())).isPresent();
    }

    private boolean isFree(VolumeMount mount) {
        return mounts().stream().noneMatch(it -> path(it).equals(path(mount)));
    }

    private boolean isVolume(String name) {
        return pod().getVolumes().stream().anyMatch(it -> name.equals(it.getName()));
    }

    private boolean isClaim(String name) {
        return set.getVolumeClaimTemplates().stream().anyMatch(it -> name.equals(it.getMetadata().getName()));
    }

    /** With a slash at its end. */
    private static String path(VolumeMount mount) {
        return mount.getMountPath().replaceFirst("/*$", "/");
    }

    private VolumeMount wantedMount(String name) {
        return workload.container(wanted.getTemplate().getSpec()).getVolumeMounts().stream()
                .filter(it -> it.getName().equals(name)).findFirst().orElseThrow();
    }

    private List<VolumeMount> mounts() {
        return workload.container(pod()).getVolumeMounts();
    }

    private PodSpec pod() {
        return set.getTemplate().getSpec();
    }
}
