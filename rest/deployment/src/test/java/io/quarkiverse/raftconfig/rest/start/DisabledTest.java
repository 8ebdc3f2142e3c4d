package io.quarkiverse.raftconfig.rest.start;

import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.empty;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.testing.Remains;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.arc.ClientProxy;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;

/** If the extension is disabled at build time, it does nothing, whatever else is set. */
class DisabledTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(StoredState.class, Remains.class))
            .overrideConfigKey("quarkus.raft-config.enabled", "false")
            .overrideConfigKey("quarkus.raft-config.rest.enabled", "true")
            .overrideConfigKey("quarkus.raft-config.live", "all")
            .overrideRuntimeConfigKey("shop.address", "http://localhost:1")
            .overrideRuntimeConfigKey("terms.days", "14")
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString())
            .overrideRuntimeConfigKey("quarkus.raft-config.members", "a=localhost:7420,b=localhost:7421");

    @ConfigProperty(name = "shop.address")
    LiveValue<Optional<URI>> address;

    @ConfigProperty(name = "shop.discount-percent", defaultValue = "5")
    LiveValue<Integer> discountPercent;

    @Inject
    LiveValue<Terms> terms;

    @Inject
    Instance<ConfigStore> store;

    @Inject
    Instance<ReactiveConfigStore> reactiveStore;

    @Inject
    Instance<Node> node;

    @Inject
    Config config;

    @Inject
    Bills bills;

    @ConfigMapping(prefix = "terms")
    public interface Terms {
        /** Until a bill is due. */
        int days();
    }

    @ConfigScoped
    public static class Bills {
        @Inject
        Terms terms;

        int days() {
            return terms.days();
        }
    }

    @Test
    void aConfigScopedBeanHasOneInstance() {
        assertThat(bills.days()).isEqualTo(14);
        assertThat(((ClientProxy) bills).arc_bean().getScope()).isEqualTo(ApplicationScoped.class);
    }

    @Test
    void liveValuesHaveTheDeployedConfiguration() {
        assertThat(address.get()).contains(URI.create("http://localhost:1"));
        assertThat(discountPercent.get()).isEqualTo(5);
        assertThat(terms.get().days()).isEqualTo(14);
        assertThat(terms.isStale()).isFalse();
    }

    @Test
    void thereIsNoBean() {
        assertThat(store.isUnsatisfied()).isTrue();
        assertThat(reactiveStore.isUnsatisfied()).isTrue();
        assertThat(node.isUnsatisfied()).isTrue();
    }

    @Test
    void thereIsNoSourceThreadOrDirectory() {
        assertThat(config.getConfigSources()).noneMatch(source -> source.getName().equals("raft-config"));
        Remains.assertNoThreads();
        assertThat(Files.exists(DIRECTORY)).isFalse();
        Remains.assertPortIsFree(7420);
    }

    @Test
    void thereIsNoHttpApiAndNoHealthCheck() {
        when().get("/raft-config/v1/status").then().statusCode(404);
        when().get("/q/health").then().statusCode(200).body("checks", empty());
    }
}
