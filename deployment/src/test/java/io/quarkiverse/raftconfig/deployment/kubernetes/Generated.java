package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.util.List;
import java.util.Map;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;

/** The manifest of the application {@code shop}, after all decorators of the extension. */
final class Generated {
    private Generated() {
    }

    static List<HasMetadata> decorated(HasMetadata... items) {
        return decorated(Map.of(), items);
    }

    /** @param properties those of {@code application.properties} */
    static List<HasMetadata> decorated(Map<String, String> properties, HasMetadata... items) {
        KubernetesListBuilder list = new KubernetesListBuilder().withItems(items);
        ApplicationWorkload shop = new ApplicationWorkload("shop", "kubernetes", true,
                new SmallRyeConfigBuilder().addDefaultInterceptors()
                        .withSources(new PropertiesConfigSource(properties, "application.properties", 250)).build());
        FragmentDecorator fragment = new FragmentDecorator(shop);
        if (properties.containsKey("quarkus.kubernetes.deployment-kind")) {
            fragment.visit(list);
        }
        new StatefulSetDecorator(shop, fragment).visit(list);
        new ReadinessDecorator(shop, ReadinessEndpoints.of("/q/health/ready", shop.config())).visit(list);
        new FollowerDecorator(shop).visit(list);
        new InitJobDecorator(shop).visit(list);
        return list.buildItems();
    }

    static <T> T one(Class<T> kind, List<HasMetadata> manifest) {
        return manifest.stream().filter(kind::isInstance).map(kind::cast).findFirst().orElseThrow();
    }
}
