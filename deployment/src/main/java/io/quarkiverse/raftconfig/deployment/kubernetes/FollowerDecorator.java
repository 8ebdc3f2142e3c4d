package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.dekorate.kubernetes.decorator.ApplicationContainerDecorator;
import io.dekorate.kubernetes.decorator.Decorator;
import io.dekorate.kubernetes.decorator.NamedResourceDecorator;
import io.dekorate.kubernetes.decorator.ResourceProvidingDecorator;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;

/** Generated pods that follow get the label of {@code k8s/store}, and the token of their application or else the shared one. */
final class FollowerDecorator extends Decorator<KubernetesListBuilder> {
    private static final String LABEL = "raft-config.quarkiverse.io/follower";
    private static final String SECRET = "raft-config-follow-token";
    private static final List<String> CREDENTIALS = List.of("follow-token", "peer.secret", "peer.tls-configuration-name");

    private final ApplicationWorkload workload;

    FollowerDecorator(ApplicationWorkload workload) {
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
            // The last source with the key wins, so a pod with a token of its own never sees the shared one. Both are optional,
            // because the token may come from a source that the build can't see. Without any, the start fails.
            String application = settings.value("application").orElse(workload.name());
            List<EnvFromSource> sources = new ArrayList<>(settings.container().getEnvFrom());
            sources.add(tokenIn(SECRET));
            sources.add(tokenIn(SECRET + "-" + application.toLowerCase(Locale.ROOT).replace('_', '-')));
            settings.container().setEnvFrom(sources.stream().distinct().toList());
        }
    }

    /** The key {@code token} completes the name of the variable. Quarkus ignores its case. */
    private static EnvFromSource tokenIn(String secret) {
        return new EnvFromSourceBuilder().withPrefix(PodSettings.variable("follow") + "_").withNewSecretRef(secret, true)
                .build();
    }
}
