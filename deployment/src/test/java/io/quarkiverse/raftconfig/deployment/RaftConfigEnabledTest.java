package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;

/** Which versions of Quarkus the extension supports. */
class RaftConfigEnabledTest {
    @ParameterizedTest
    @ValueSource(strings = { "2.16.12.Final", "3.4.0", "3.27.0", "3.32.4" })
    void rejectsAnEarlierVersionByName(String quarkus) {
        assertThatThrownBy(() -> RaftConfigEnabled.requireSupported(quarkus)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("needs Quarkus 3.33 or later").hasMessageContaining(quarkus)
                .hasMessageContaining("3.33 to 3.40");
    }

    @ParameterizedTest
    @ValueSource(strings = { "3.33.0", "3.33.2.1", "3.40.2", "999-SNAPSHOT" })
    void acceptsLaterVersions(String quarkus) {
        assertThatCode(() -> RaftConfigEnabled.requireSupported(quarkus)).doesNotThrowAnyException();
        assertThatCode(() -> QuarkusVersionCheck.rejectTooNew(quarkus)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = { "4.0.0.CR1", "4.0.2.1", "10.1.0" })
    void rejectsQuarkus4ByName(String quarkus) {
        assertThatThrownBy(() -> QuarkusVersionCheck.rejectTooNew(quarkus)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("does not support Quarkus " + quarkus).hasMessageContaining("3.33 to 3.40");
    }

    @Test
    void theConfigurationOfABuildFindsTheCheck() {
        assertThat(ServiceLoader.load(SmallRyeConfigBuilderCustomizer.class).stream())
                .anyMatch(it -> it.type() == QuarkusVersionCheck.class);
    }

    @Test
    void theDescriptorHasTheSameVersion() throws IOException {
        // given the descriptors of all extensions on the class path
        List<String> ranges = new ArrayList<>();
        for (var url : Collections.list(getClass().getClassLoader().getResources("META-INF/quarkus-extension.properties"))) {
            Properties descriptor = new Properties();
            try (InputStream in = url.openStream()) {
                descriptor.load(in);
            }
            if (descriptor.getProperty("deployment-artifact").startsWith("io.quarkiverse.raftconfig:")) {
                ranges.add(descriptor.getProperty("requires-quarkus-version"));
            }
        }

        // then that of this one has the same range
        assertThat(ranges).singleElement()
                .isEqualTo("[" + RaftConfigEnabled.QUARKUS_MIN + "," + QuarkusVersionCheck.FIRST_UNSUPPORTED + ")");
    }
}
