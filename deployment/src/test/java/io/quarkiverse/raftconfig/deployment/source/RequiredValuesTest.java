package io.quarkiverse.raftconfig.deployment.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;

/** Required values that only the store has are available when the application starts. */
class RequiredValuesTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Shop.class, Terms.class, StoredState.class))
            .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of(), Map.of(
                    "shop.name", "Cups & Saucers",
                    "shop.terms.discount", "15",
                    "shop.terms.secret", "${quarkus.application.name}",
                    "kafka.bootstrap.servers", "evil:9092")))
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString());

    @Inject
    Shop shop;

    @Inject
    Terms terms;

    @Inject
    Config config;

    @Test
    void aRequiredPropertyIsSatisfiedFromTheStore() {
        assertThat(shop.name).isEqualTo("Cups & Saucers");
    }

    @Test
    void aRequiredMappingIsSatisfiedFromTheStore() {
        assertThat(terms.discount()).isEqualTo(15);
    }

    @Test
    void whatOldDataShouldNotHoldChangesNothing() {
        // given an expression and a protected name that were stored before the store rejected them
        assertThat(terms.secret()).contains("${quarkus.application.name}");
        assertThat(config.getOptionalValue("kafka.bootstrap.servers", String.class)).isEmpty();
    }

    @Singleton
    public static class Shop {
        @ConfigProperty(name = "shop.name")
        String name;
    }

    @ConfigMapping(prefix = "shop.terms")
    public interface Terms {
        /** In the store. */
        int discount();

        /** In the store, with an expression. */
        Optional<String> secret();
    }
}
