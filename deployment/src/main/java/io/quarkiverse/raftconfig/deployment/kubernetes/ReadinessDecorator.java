package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;

import io.dekorate.kubernetes.decorator.ApplicationContainerDecorator;
import io.dekorate.kubernetes.decorator.Decorator;
import io.dekorate.kubernetes.decorator.NamedResourceDecorator;
import io.dekorate.kubernetes.decorator.ResourceProvidingDecorator;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/**
 * Generated pods stay ready while the store is down, and leave their Service before the store restarts them, unless the
 * application has chosen otherwise. Jobs and Knative services are left alone, because nothing may start them again.
 */
final class ReadinessDecorator extends Decorator<KubernetesListBuilder> {
    private final ApplicationWorkload workload;
    private final ReadinessEndpoints endpoints;

    ReadinessDecorator(ApplicationWorkload workload, ReadinessEndpoints endpoints) {
        this.workload = workload;
        this.endpoints = endpoints;
    }

    @Override
    @SuppressWarnings({ "unchecked", "rawtypes" })
    public Class<? extends Decorator>[] after() {
        return new Class[] { ResourceProvidingDecorator.class, NamedResourceDecorator.class,
                ApplicationContainerDecorator.class, StatefulSetDecorator.class };
    }

    @Override
    public void visit(KubernetesListBuilder list) {
        List<HasMetadata> items = list.buildItems();
        for (HasMetadata item : items) {
            boolean isOwn = workload.owns(item);
            if (isOwn && item instanceof StatefulSet set) {
                complete(workload.settings(set.getSpec().getTemplate().getSpec()), true);
            } else if (isOwn && item instanceof Deployment deployment) {
                PodSettings settings = workload.settings(deployment.getSpec().getTemplate().getSpec());
                // A member would lose its data with its container.
                complete(settings, settings.follows());
            }
        }
        list.withItems(items);
    }

    private void complete(PodSettings settings, boolean survivesRestart) {
        settings.setDefault("health.readiness", "once");
        Container container = settings.container();
        if (survivesRestart && endpoints.areProbedIn(container)) {
            settings.setDefault("restart.supervised", "true");
        }
        // Also for another probe, because the application may know that it includes the check.
        if (container.getReadinessProbe() != null) {
            long seconds = DrainTime.seconds(container.getReadinessProbe(), container.getStartupProbe());
            settings.setDefault("restart.drain-time", seconds + "s");
        }
    }
}
