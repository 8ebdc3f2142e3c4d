package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;
import java.util.Optional;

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
        targets.stream().filter(KubernetesDeploymentTargetBuildItem::isEnabled)
                .map(KubernetesDeploymentTargetBuildItem::getName).distinct().forEach(it -> {
                    ApplicationWorkload workload = new ApplicationWorkload(name(it, application),
                            ConfigProvider.getConfig().unwrap(SmallRyeConfig.class));
                    ReadinessEndpoints endpoints = ReadinessEndpoints.of(readinessPath, workload.config());
                    decorators.produce(new DecoratorBuildItem(it, new StatefulSetDecorator(it, workload)));
                    decorators.produce(new DecoratorBuildItem(it, new ReadinessDecorator(workload, endpoints)));
                    decorators.produce(new DecoratorBuildItem(it, new InitJobDecorator(workload)));
                    decorators.produce(new DecoratorBuildItem(it, new FollowerDecorator(workload)));
                });
    }

    /** The name of the application's own Deployment or StatefulSet. */
    private static String name(String target, ApplicationInfoBuildItem application) {
        String settings = target.equals("openshift") ? target : "kubernetes";
        return ConfigProvider.getConfig().getOptionalValue("quarkus." + settings + ".name", String.class)
                .orElse(application.getName());
    }
}
