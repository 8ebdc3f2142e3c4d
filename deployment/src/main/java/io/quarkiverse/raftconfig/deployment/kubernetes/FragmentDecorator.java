package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.dekorate.kubernetes.decorator.ApplicationContainerDecorator;
import io.dekorate.kubernetes.decorator.Decorator;
import io.dekorate.kubernetes.decorator.NamedResourceDecorator;
import io.dekorate.kubernetes.decorator.ResourceProvidingDecorator;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/**
 * Sees what the application has written in {@code src/main/kubernetes}, before Quarkus makes a StatefulSet of it. Quarkus would
 * drop a Deployment, and adds the time and the version of the build to each claim template.
 */
final class FragmentDecorator extends Decorator<KubernetesListBuilder> {
    private static final Logger LOG = Logger.getLogger("io.quarkiverse.raftconfig");

    private final ApplicationWorkload workload;
    private final Map<String, ObjectMeta> claims = new TreeMap<>();
    private @Nullable Integer replicas;

    FragmentDecorator(ApplicationWorkload workload) {
        this.workload = workload;
    }

    @Override
    @SuppressWarnings({ "unchecked", "rawtypes" })
    public Class<? extends Decorator>[] before() {
        return new Class[] { ResourceProvidingDecorator.class, NamedResourceDecorator.class,
                ApplicationContainerDecorator.class };
    }

    @Override
    public void visit(KubernetesListBuilder list) {
        List<HasMetadata> items = new ArrayList<>(list.buildItems());
        StatefulSet set = workload.statefulSet(items).orElse(null);
        Deployment deployment = items.stream().filter(it -> it instanceof Deployment && workload.owns(it))
                .map(Deployment.class::cast).filter(DeploymentFragment::isWritten).findFirst().orElse(null);
        if (deployment != null) {
            // Quarkus leaves it in openshift.yml.
            items.remove(deployment);
            list.withItems(items);
        }
        if (deployment != null && set != null) {
            LOG.warnf("The Deployment %s in src/main/kubernetes is ignored, because a StatefulSet there has the same name. "
                    + "Move what you need into that StatefulSet", workload.name());
        } else if (deployment != null) {
            set = new DeploymentFragment(workload, deployment).toStatefulSet();
            replicas = deployment.getSpec() == null ? null : deployment.getSpec().getReplicas();
            list.addToItems(set);
        }
        if (set != null && set.getSpec() != null) {
            set.getSpec().getVolumeClaimTemplates().stream().map(HasMetadata::getMetadata)
                    .filter(it -> it != null && it.getName() != null).forEach(it -> claims.put(it.getName(), it));
            warnOfReplacedProbes(set.getSpec().getTemplate());
        }
    }

    /** The service may have got its health checks only with this extension. */
    private void warnOfReplacedProbes(@Nullable PodTemplateSpec pod) {
        if (!workload.hasHealth() || pod == null || pod.getSpec() == null) {
            return;
        }
        for (Container container : pod.getSpec().getContainers()) {
            if (workload.name().equals(container.getName())) {
                warnOfReplaced("startup", container.getStartupProbe());
                warnOfReplaced("readiness", container.getReadinessProbe());
                warnOfReplaced("liveness", container.getLivenessProbe());
            }
        }
    }

    private void warnOfReplaced(String kind, @Nullable Probe probe) {
        if (probe != null) {
            LOG.warnf("Quarkus replaces the %sProbe in src/main/kubernetes, because the application has health checks. "
                    + "To keep it, describe it with the settings below %s", kind, workload.setting(kind + "-probe"));
        }
    }

    /** Those of a Deployment that has become the StatefulSet, unless a setting overrides them. */
    Optional<Integer> replicas() {
        return Optional.ofNullable(replicas).filter(it -> !workload.hasSetting("replicas"));
    }

    /** Kubernetes rejects a release whose claim templates differ from those that run. */
    void restoreClaims(StatefulSet set) {
        set.getSpec().getVolumeClaimTemplates()
                .forEach(it -> it.setMetadata(claims.getOrDefault(it.getMetadata().getName(), it.getMetadata())));
    }
}
