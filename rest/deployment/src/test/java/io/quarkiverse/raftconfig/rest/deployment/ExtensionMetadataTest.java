package io.quarkiverse.raftconfig.rest.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Properties;

import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.rest.ApiResource;

/** The metadata for tools and the extension registry. */
class ExtensionMetadataTest {
    @Test
    void namesTheExtensionAndItsSettings() throws IOException {
        JsonNode extension = metadata(ApiResource.class);

        assertThat(extension.path("name").asText()).isEqualTo("Raft Config");
        assertThat(extension.path("artifact").asText())
                .startsWith("io.quarkiverse.raftconfig:quarkus-raft-config::jar:");
        assertThat(extension.path("metadata").path("config").get(0).asText()).isEqualTo("quarkus.raft-config.");
        assertThat(extension.path("metadata").path("status").asText()).isEqualTo("preview");
        assertThat(extension.path("metadata").path("extension-dependencies").toString())
                .contains("\"io.quarkus:quarkus-rest\"").contains("io.quarkus:quarkus-hibernate-validator")
                .doesNotContain("quarkus-smallrye-health", "quarkus-rest-jackson");
        assertThat(extension.path("metadata").path("requires-quarkus-core").asText()).isEqualTo("[3.33,4)");
    }

    @Test
    void theCoreBringsNoHttpServer() throws IOException {
        JsonNode core = metadata(ConfigStore.class);

        assertThat(core.path("artifact").asText()).startsWith("io.quarkiverse.raftconfig:quarkus-raft-config-core::jar:");
        assertThat(core.path("metadata").path("extension-dependencies").toString())
                .contains("io.quarkus:quarkus-vertx").doesNotContain("quarkus-vertx-http", "quarkus-rest", "quarkus-jackson");
    }

    @Test
    void theCoreNamesItsPluginForTheQuarkusCli() throws IOException {
        JsonNode core = metadata(ConfigStore.class);
        String version = core.path("artifact").asText().replaceFirst(".*:", "");

        assertThat(core.path("metadata").path("cli-plugins").path(0).asText())
                .isEqualTo("raft-config: io.quarkiverse.raftconfig:quarkus-raft-config-cli:" + version);
    }

    @Test
    void theCatalogListsOnlyTheStarters() throws IOException {
        assertThat(metadata(ConfigStore.class).path("metadata").path("unlisted").asBoolean()).isTrue();
        assertThat(metadata(ApiResource.class).path("metadata").path("unlisted").asBoolean()).isTrue();
        for (String starter : List.of("embedded", "client")) {
            JsonNode listed = new YAMLMapper()
                    .readTree(new File("../../starters/" + starter + "/src/main/resources/META-INF/quarkus-extension.yaml"))
                    .path("metadata");
            assertThat(listed.path("unlisted").asBoolean()).isFalse();
            assertThat(listed.path("codestart").path("name").asText()).isEqualTo("raft-config");
            assertThat(listed.path("cli-plugins").path(0).asText()).startsWith("raft-config: ");
        }
    }

    @Test
    void namesTheDeploymentArtifact() throws IOException {
        Properties properties = new Properties();
        try (InputStream in = resource(ApiResource.class, "META-INF/quarkus-extension.properties")) {
            properties.load(in);
        }

        assertThat(properties.getProperty("deployment-artifact"))
                .startsWith("io.quarkiverse.raftconfig:quarkus-raft-config-deployment:");
    }

    private static JsonNode metadata(Class<?> ofExtension) throws IOException {
        try (InputStream in = resource(ofExtension, "META-INF/quarkus-extension.yaml")) {
            return new YAMLMapper().readTree(in);
        }
    }

    /** Several extensions are on the class path; finds the metadata in the artifact of a class. */
    private static InputStream resource(Class<?> type, String name) throws IOException {
        String location = type.getProtectionDomain().getCodeSource().getLocation().toString();
        return URI.create(location.endsWith(".jar") ? "jar:" + location + "!/" + name : location + name).toURL().openStream();
    }
}
