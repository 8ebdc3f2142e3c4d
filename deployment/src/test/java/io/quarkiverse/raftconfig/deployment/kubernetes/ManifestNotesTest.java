package io.quarkiverse.raftconfig.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;

import org.junit.jupiter.api.Test;

import io.dekorate.utils.Serialization;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.smallrye.config.SmallRyeConfigBuilder;

/** The build names what it imposes on a generated pod, and nothing that the application has chosen. */
class ManifestNotesTest {
    private static final ApplicationWorkload SHOP = new ApplicationWorkload("shop", "kubernetes", true,
            new SmallRyeConfigBuilder().build());

    @Test
    void namesTheSecretAndEachLimitWithTheWayToChangeIt() throws IOException {
        PodSpec pod = new PodSpecBuilder().addNewContainer().withName("shop").endContainer().build();
        ManifestNotes notes = new ManifestNotes(SHOP, pod);

        pod.setContainers(complete().getContainers());
        pod.setSecurityContext(complete().getSecurityContext());
        pod.setVolumes(complete().getVolumes());
        pod.setEnableServiceLinks(false);
        pod.setAutomountServiceAccountToken(false);

        assertThat(notes.describe(null)).contains("kubectl create secret generic shop-peers", "secrets-key=", "admin-password=",
                "user 1001", "quarkus.kubernetes.security-context.run-as-user", "read-only",
                "src/main/kubernetes/kubernetes.yml",
                "enableServiceLinks: true", "quarkus.kubernetes.service-account", "/tmp holds at most 64Mi",
                "quarkus.kubernetes.mounts.scratch.path=/tmp");
    }

    @Test
    void isSilentAboutWhatTheApplicationHasWritten() throws IOException {
        assertThat(new ManifestNotes(SHOP, complete()).describe(null)).hasLineCount(1);
    }

    private static PodSpec complete() throws IOException {
        try (InputStream in = ManifestNotesTest.class.getResourceAsStream("/k8s/statefulset.yaml")) {
            return Serialization.unmarshal(in, StatefulSet.class).getSpec().getTemplate().getSpec();
        }
    }
}
