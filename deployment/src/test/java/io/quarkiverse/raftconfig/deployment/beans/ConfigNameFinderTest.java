package io.quarkiverse.raftconfig.deployment.beans;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import org.eclipse.microprofile.config.Config;
import org.jboss.jandex.Index;
import org.junit.jupiter.api.Test;

import io.smallrye.config.SmallRyeConfig;

/** Which names and types the build finds in calls of {@code Config}. */
class ConfigNameFinderTest {

    @Test
    void findsConstantNamesWithTheirTypes() throws IOException {
        assertThat(found(Direct.class)).containsExactlyInAnyOrder("size java.lang.Integer", "pause java.time.Duration",
                "ports java.util.List<java.lang.Long>", "raw java.lang.String", "day java.lang.String",
                "night java.lang.String", "own java.lang.Object");
    }

    @Test
    void followsANameThroughTheMethodsOfTheApplication() throws IOException {
        assertThat(found(Settings.class, Caller.class)).containsExactlyInAnyOrder("pause java.time.Duration",
                "title java.lang.String", "deep java.lang.String");
    }

    private static List<String> found(Class<?>... classes) throws IOException {
        return new ConfigNameFinder(new ApplicationCode(Index.of(classes))).declarations()
                .map(it -> it.name() + " " + it.type()).toList();
    }

    static class Direct {
        List<Object> read(SmallRyeConfig config, boolean isDay, String language) {
            return List.of(config.getValue("size", int.class), config.getOptionalValue("pause", Duration.class),
                    config.getValues("ports", Long.class), config.getConfigValue("raw"),
                    config.getValue(isDay ? "day" : "night", String.class), config.getValue("own", String::strip),
                    // These name no property of the application.
                    config.getValue("text." + language, String.class), config.getValues("fees", String.class, Long.class),
                    config.getValue("quarkus.application.name", String.class));
        }
    }

    record Settings(Config config) {
        <T> T get(String name, Class<T> type) {
            return config.getValue(name, type);
        }

        static String text(long attempts, Settings settings, String name) {
            return attempts > 0 ? text(attempts - 1, settings, name) : settings.get(name, String.class);
        }
    }

    static class Caller {
        List<Object> read(Settings settings) {
            return List.of(settings.get("pause", Duration.class), settings.get("title", String.class),
                    Settings.text(2, settings, "deep"));
        }
    }
}
