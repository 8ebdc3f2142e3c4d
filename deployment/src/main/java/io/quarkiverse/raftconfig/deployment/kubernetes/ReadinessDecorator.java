package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;

import io.dekorate.kubernetes.decorator.ApplicationContainerDecorator;
import io.dekorate.kubernetes.decorator.Decorator;
import io.dekorate.kubernetes.decorator.NamedResourceDecorator;
import io.dekorate.kubernetes.decorator.ResourceProvidingDecorator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/** Generated pods stay ready while the store is down, unless the application has chosen its readiness. */
final class ReadinessDecorator extends Decorator<KubernetesListBuilder> {
    private final ApplicationWorkload workload;

    ReadinessDecorator(ApplicationWorkload workload) {
        this.workload = workload;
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
                complete(set.getSpec().getTemplate().getSpec());
            } else if (isOwn && item instanceof Deployment deployment) {
                complete(deployment.getSpec().getTemplate().getSpec());
            }
        }
        list.withItems(items);
    }

    private void complete(PodSpec pod) {
        workload.settings(pod).setDefault("health.readiness", "once");
    }
}
