package io.quarkiverse.raftconfig.runtime.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Which names below quarkus.raft-config are settings, in files and in the environment. */
class ConfiguredSettingNamesTest {
    @Test
    void settingsOfAllPhasesAndFormsAreKnown() {
        ConfiguredSettingNames configured = configured(Map.of(
                "quarkus.raft-config.members[0]", "", "quarkus.raft-config.enabled", "", "quarkus.raft-config.rest.path", "",
                "%prod.quarkus.raft-config.names.protected", "", "%{dev,test}.quarkus.raft-config.join", "",
                "quarkus.http.porte", ""),
                Map.of("QUARKUS_RAFT_CONFIG_PEER_PORT", "", "QUARKUS_RAFT_CONFIG_MEMBERS_0_", "",
                        "QUARKUS_RAFT_CONFIG_REST_ENABLED", ""));

        assertThat(configured.unknown()).isEmpty();
    }

    @Test
    void aSettingMayHaveAPrefixWithin() {
        String prefixes = "quarkus.raft-config.rights.prefixes.";
        assertThat(configured(Map.of(prefixes + "\"pricing.\".read", "", prefixes + "shop.write[0]", ""),
                Map.of("QUARKUS_RAFT_CONFIG_RIGHTS_PREFIXES__STOCK__READ", "")).unknown()).isEmpty();
        assertThat(configured(Map.of(prefixes + "pricing.eu.read", "", prefixes + "\"pricing.\".reed", ""), Map.of()).unknown())
                .hasSize(2);
    }

    /** One that is forgotten here would keep new nodes from starting. */
    @Test
    void allSettingsOfTheReferenceAreKnown() throws IOException {
        Map<String, String> all = Files.readAllLines(Path.of("src/test/resources/promises/settings.txt")).stream()
                .map(line -> line.substring(0, line.indexOf(": "))).distinct().collect(Collectors.toMap(it -> it, it -> ""));

        assertThat(all).hasSizeGreaterThan(30);
        assertThat(configured(all, Map.of()).unknown()).isEmpty();
    }

    @Test
    void othersAreNamedWithTheNearestSetting() {
        ConfiguredSettingNames configured = configured(
                Map.of("quarkus.raft-config.peer-port", "", "%prod.quarkus.raft-config.memberz", ""),
                Map.of("QUARKUS_RAFT_CONFIG_NODEID", ""));

        assertThat(configured.unknown()).containsExactly(
                "%prod.quarkus.raft-config.memberz (the nearest setting is quarkus.raft-config.members)",
                "quarkus.raft-config.peer-port (the nearest setting is quarkus.raft-config.peer.port)",
                "QUARKUS_RAFT_CONFIG_NODEID (the nearest setting is QUARKUS_RAFT_CONFIG_NODE_ID)");
    }

    @Test
    void whatKubernetesSetsForAServiceOfThatNameIsNoSetting() {
        assertThat(
                configured(Map.of(), Map.of("QUARKUS_RAFT_CONFIG_SERVICE_HOST", "", "QUARKUS_RAFT_CONFIG_SERVICE_PORT_HTTP", "",
                        "QUARKUS_RAFT_CONFIG_PORT", "", "QUARKUS_RAFT_CONFIG_PORT_7420_TCP_ADDR", "")).unknown())
                .isEmpty();
    }

    @Test
    void whatKubernetesSetsForAServiceWhoseNameBeginsSoIsNoSetting() {
        ConfiguredSettingNames configured = configured(Map.of(), Map.of("QUARKUS_RAFT_CONFIG_DEMO_SERVICE_HOST", "",
                "QUARKUS_RAFT_CONFIG_DEMO_SERVICE_PORT", "", "QUARKUS_RAFT_CONFIG_DEMO_SERVICE_PORT_HTTP", "",
                "QUARKUS_RAFT_CONFIG_DEMO_PORT", "", "QUARKUS_RAFT_CONFIG_DEMO_PORT_80_TCP_ADDR", "",
                "QUARKUS_RAFT_CONFIG_PEEER_PORT", ""));

        assertThat(configured.unknown()).containsExactly(
                "QUARKUS_RAFT_CONFIG_PEEER_PORT (the nearest setting is QUARKUS_RAFT_CONFIG_PEER_PORT)");
    }

    @Test
    void membersOfAnotherProfileAreTold() {
        assertThat(configured(Map.of("%prod.quarkus.raft-config.members", "a=h:1"), Map.of()).areForOtherProfile("members"))
                .isTrue();
        assertThat(
                configured(Map.of("%staging.quarkus.raft-config.members[0]", "a=h:1"), Map.of()).areForOtherProfile("members"))
                .isFalse();
        assertThat(configured(Map.of("quarkus.raft-config.members", "a=h:1"), Map.of()).areForOtherProfile("members"))
                .isFalse();
    }

    /** As an application with the profile {@code staging} has them. */
    private static ConfiguredSettingNames configured(Map<String, String> file, Map<String, String> environment) {
        List<ConfiguredSettingNames> configured = new ArrayList<>();
        ConfigSourceFactory factory = context -> {
            configured.add(ConfiguredSettingNames.among(SettingsReader.listed(context)));
            return List.of();
        };
        new SmallRyeConfigBuilder().addDefaultInterceptors().withProfile("staging")
                .withSources(new PropertiesConfigSource(file, "file", 250), new EnvConfigSource(environment, 300))
                .withSources(factory).build();
        return configured.getFirst();
    }
}
