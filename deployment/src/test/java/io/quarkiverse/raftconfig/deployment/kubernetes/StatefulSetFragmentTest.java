package io.quarkiverse.raftconfig.deployment.kubernetes;

import static io.quarkiverse.raftconfig.deployment.kubernetes.Generated.one;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.logging.Level;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;

/** A service has written parts of the StatefulSet itself. */
@Tag("applications")
class StatefulSetFragmentTest {

    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = FragmentBuild.of("fragments/statefulset.yml", """
            quarkus.kubernetes.startup-probe.failure-threshold=12
            quarkus.kubernetes.replicas=2
            """);

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    @Test
    void aClaimTemplateHasNothingOfTheBuild() {
        StatefulSet set = one(StatefulSet.class, FragmentBuild.manifest(built, "kubernetes"));

        assertThat(set.getMetadata().getAnnotations()).containsKey("app.quarkus.io/build-timestamp");
        assertThat(set.getSpec().getVolumeClaimTemplates()).singleElement().satisfies(it -> {
            assertThat(it.getMetadata())
                    .isEqualTo(new ObjectMetaBuilder().withName("data").addToLabels("backup", "nightly").build());
            assertThat(it.getSpec().getResources().getRequests()).isEqualTo(Map.of("storage", new Quantity("2Gi")));
        });
    }

    @Test
    void theBuildWarnsOfOrdinalsTwoVotersAndAShortStartupProbeAndOfNothingElse() {
        assertThat(FragmentBuild.logged(built, Level.WARNING)).satisfiesExactlyInAnyOrder(
                it -> assertThat(it).contains("ordinals.start: 1", "shop-0"),
                it -> assertThat(it).contains("only 2 of the pods vote", "quarkus.kubernetes.replicas=3"),
                it -> assertThat(it).contains("60 seconds", "quarkus.raft-config.startup.timeout"));
    }
}
