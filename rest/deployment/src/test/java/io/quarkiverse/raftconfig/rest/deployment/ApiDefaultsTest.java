package io.quarkiverse.raftconfig.rest.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.deployment.builditem.LaunchModeBuildItem;
import io.quarkus.dev.spi.DevModeType;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Without settings, the HTTP API is only open on the machine of a developer. Remote dev mode runs on a server. */
class ApiDefaultsTest {
    @ParameterizedTest
    @CsvSource({ "DEVELOPMENT, LOCAL, true", "TEST, , true", "DEVELOPMENT, REMOTE_SERVER_SIDE, false", "NORMAL, , false" })
    void isOnAndNeedsNoLoginOnlyLocally(LaunchMode mode, DevModeType devMode, boolean isOpen) {
        RaftConfigBuildTimeConfig config = new SmallRyeConfigBuilder().withMapping(RaftConfigBuildTimeConfig.class).build()
                .getConfigMapping(RaftConfigBuildTimeConfig.class);
        LaunchModeBuildItem launch = new LaunchModeBuildItem(mode, Optional.ofNullable(devMode), false, Optional.empty(),
                false);

        assertThat(new RestProcessor.IsEnabled(config, mode, devMode).getAsBoolean()).isEqualTo(isOpen);
        assertThat(RestProcessor.isSecured(config, launch)).isEqualTo(!isOpen);
    }
}
