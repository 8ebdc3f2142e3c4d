package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.ApplicationInfoBuildItem;
import io.quarkus.kubernetes.spi.DecoratorBuildItem;
import io.quarkus.kubernetes.spi.KubernetesDeploymentTargetBuildItem;
import io.quarkus.kubernetes.spi.KubernetesHealthReadinessPathBuildItem;
import io.smallrye.config.SmallRyeConfig;

/** With {@code quarkus-kubernetes}, the generated manifests have what the nodes need, for each target. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
final class KubernetesProcessor {
    @BuildStep
    void nodes(List<KubernetesDeploymentTargetBuildItem> targets, ApplicationInfoBuildItem application,
            Optional<KubernetesHealthReadinessPathBuildItem> readiness, BuildProducer<DecoratorBuildItem> decorators) {
        String readinessPath = readiness.map(KubernetesHealthReadinessPathBuildItem::getPath).orElse(null);
        // Without that extension there are no targets, and the classes of the decorators can't be loaded.
        for (KubernetesDeploymentTargetBuildItem target : KubernetesDeploymentTargetBuildItem.mergeList(targets)) {
            if (target.isEnabled()) {
                ApplicationWorkload workload = new ApplicationWorkload(name(target.getName(), application), target.getName(),
                        readinessPath != null, ConfigProvider.getConfig().unwrap(SmallRyeConfig.class));
                FragmentDecorator fragment = new FragmentDecorator(workload);
                if (target.getKind().equals("StatefulSet")) {
                    decorators.produce(new DecoratorBuildItem(target.getName(), fragment));
                }
                ReadinessEndpoints endpoints = ReadinessEndpoints.of(readinessPath, workload.config());
                Stream.<Object> of(new StatefulSetDecorator(workload, fragment), new ReadinessDecorator(workload, endpoints),
                        new InitJobDecorator(workload), new FollowerDecorator(workload))
                        .forEach(it -> decorators.produce(new DecoratorBuildItem(target.getName(), it)));
            }
        }
    }

    /** The name of the application's own Deployment or StatefulSet. */
    private static String name(String target, ApplicationInfoBuildItem application) {
        return ConfigProvider.getConfig().getOptionalValue(ApplicationWorkload.setting(target, "name"), String.class)
                .orElse(application.getName());
    }
}
