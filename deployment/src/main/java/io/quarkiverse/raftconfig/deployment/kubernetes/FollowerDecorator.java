package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;

import io.dekorate.kubernetes.decorator.ApplicationContainerDecorator;
import io.dekorate.kubernetes.decorator.Decorator;
import io.dekorate.kubernetes.decorator.NamedResourceDecorator;
import io.dekorate.kubernetes.decorator.ResourceProvidingDecorator;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;

/** Generated pods that follow get the label and the token of {@code k8s/store}. */
final class FollowerDecorator extends Decorator<KubernetesListBuilder> {
    private static final String LABEL = "raft-config.quarkiverse.io/follower";
    private static final String SECRET = "raft-config-follow-token";
    private static final List<String> CREDENTIALS = List.of("follow-token", "peer.secret", "peer.tls-configuration-name");

    private final Workload workload;

    FollowerDecorator(Workload workload) {
        this.workload = workload;
    }

    @Override
    @SuppressWarnings({ "unchecked", "rawtypes" })
    public Class<? extends Decorator>[] after() {
        return new Class[] { ResourceProvidingDecorator.class, NamedResourceDecorator.class,
                ApplicationContainerDecorator.class, ReadinessDecorator.class };
    }

    @Override
    public void visit(KubernetesListBuilder list) {
        List<HasMetadata> items = list.buildItems();
        workload.followers(items).forEach(this::complete);
        list.withItems(items);
    }

    private void complete(PodTemplateSpec pod) {
        if (pod.getMetadata() == null) {
            pod.setMetadata(new ObjectMeta());
        }
        pod.getMetadata().getLabels().putIfAbsent(LABEL, "true");
        PodSettings settings = workload.settings(pod.getSpec());
        boolean mayBeInsecure = settings.has("peer.insecure") && !settings.value("peer.insecure").orElse("").equals("false");
        if (!mayBeInsecure && CREDENTIALS.stream().noneMatch(settings::has)) {
            // Optional, because the token may come from a source that the build can't see. Without any, the start fails.
            settings.set(new EnvVarBuilder().withName(PodSettings.variable("follow-token")).withNewValueFrom()
                    .withNewSecretKeyRef("token", SECRET, true).endValueFrom().build());
        }
    }
}
