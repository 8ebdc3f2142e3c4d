package io.quarkiverse.raftconfig.deployment.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.jboss.jandex.IndexView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMappings.ConfigClass;

/**
 * Applies the rule of {@link TunableSettings} to the extensions on the class path. After an update of Quarkus, write the list
 * again with {@code -Draft.tunable=write}, and check each new line against that rule.
 */
class TunableSettingsTest {
    private static final Path REVIEWED = Path.of("src/test/resources/tunable-settings.txt");

    @Test
    void onlyReviewedSettingsCanBeStoredByDefault() throws Exception {
        List<String> found = PlatformSettings.tunable(runTimeMappings(), new ConstraintTexts(IndexView.empty()))
                .map(it -> it.name() + (it.has(DeclarationTrait.ONLY_FOLLOWERS) ? " (only followers)" : "")).distinct()
                .sorted().toList();
        if ("write".equals(System.getProperty("raft.tunable"))) {
            Files.write(REVIEWED, found);
        }

        assertThat(found).containsExactlyElementsOf(Files.readAllLines(REVIEWED));
    }

    @ParameterizedTest
    @ValueSource(strings = { "timeout", "pool.max-size", "*.max-tokens", "db.login-timeout", "report.interval" })
    void aNumberOfAnUnknownExtensionIsTunable(String name) {
        assertThat(TunableSettings.of(number(name))).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = { "port", "*.admin-port", "max-redirects", "baseline-version", "database", "file.retention",
            "rotation.max-backup-index", "token.lifespan", "session-age", "authentication.clock-skew", "filter.priority",
            "delays[*]", "weights.*" })
    void unlessItsNameSaysThatItDoesMore(String name) {
        assertThat(TunableSettings.of(number(name))).isNull();
    }

    private static PropertyDeclaration number(String name) {
        return new PropertyDeclaration("quarkus.acme." + name, ValueType.of(int.class), true, false, "Acme", "number()", true,
                null, List.of());
    }

    private static List<ConfigClass> runTimeMappings() throws IOException, ClassNotFoundException {
        ClassLoader classes = TunableSettingsTest.class.getClassLoader();
        List<ConfigClass> mappings = new ArrayList<>();
        for (URL list : Collections.list(classes.getResources("META-INF/quarkus-config-roots.list"))) {
            try (InputStream names = list.openStream()) {
                for (String name : new String(names.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
                    Class<?> root = classes.loadClass(name);
                    if (root.getAnnotation(ConfigRoot.class).phase() == ConfigPhase.RUN_TIME) {
                        mappings.add(ConfigClass.configClass(root));
                    }
                }
            }
        }
        return mappings;
    }
}
