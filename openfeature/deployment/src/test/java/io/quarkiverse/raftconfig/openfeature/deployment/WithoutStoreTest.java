package io.quarkiverse.raftconfig.openfeature.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.providers.memory.InMemoryProvider;
import io.quarkus.runtime.Startup;
import io.quarkus.test.QuarkusUnitTest;

@Tag("applications")
class WithoutStoreTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(OtherExtension.class))
            .overrideConfigKey("quarkus.raft-config.enabled", "false").overrideConfigKey("flags.deployed", "100%")
            .setLogRecordPredicate(it -> String.valueOf(it.getMessage()).startsWith("RAFTCFG05376"))
            .assertLogRecords(records -> assertThat(records).singleElement()
                    .extracting(it -> new PatternFormatter("%s").format(it)).asString()
                    .contains("getClient(\"raft-config\")", "unless another extension provides", "quarkus-openfeature"));

    @Inject
    Client flags;

    @Singleton
    @Startup(-1)
    static class OtherExtension {
        static final FeatureProvider PROVIDER = new InMemoryProvider(Map.of());

        OtherExtension() {
            OpenFeatureAPI.getInstance().setProviderAndWait(PROVIDER);
        }
    }

    @Test
    void theDefaultProviderOfAnotherExtensionStays() {
        assertThat(OpenFeatureAPI.getInstance().getProvider()).isSameAs(OtherExtension.PROVIDER);
    }

    @Test
    void theClientThatTheWarningNamesHasTheFlags() {
        assertThat(OpenFeatureAPI.getInstance().getClient("raft-config").getBooleanValue("deployed", false)).isTrue();
    }

    @Test
    void anApplicationWithoutStoreAndSecurityHasTheFlagsOfItsFiles() {
        assertThat(flags.getBooleanValue("deployed", false)).isTrue();
    }
}
