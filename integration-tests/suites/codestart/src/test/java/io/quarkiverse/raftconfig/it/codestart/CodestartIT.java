package io.quarkiverse.raftconfig.it.codestart;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.eclipse.aether.artifact.DefaultArtifact;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkus.bootstrap.resolver.maven.MavenArtifactResolver;
import io.quarkus.devtools.commands.CreateProject;
import io.quarkus.devtools.project.BuildTool;
import io.quarkus.devtools.project.JavaVersion;
import io.quarkus.devtools.project.QuarkusProjectHelper;
import io.quarkus.platform.tools.ToolsUtils;
import io.quarkus.registry.CatalogMergeUtility;
import io.quarkus.registry.Constants;
import io.quarkus.registry.catalog.Extension;
import io.quarkus.registry.catalog.ExtensionCatalog;
import io.quarkus.registry.catalog.selection.OriginPreference;

/**
 * Creates a project as {@code quarkus create app} does, and runs its tests. No registry lists the extensions yet, so the
 * catalog is that of Quarkus, with the descriptor from the installed jar.
 */
class CodestartIT {
    private static final String GROUP = "io.quarkiverse.raftconfig";

    @ParameterizedTest
    @CsvSource({ "quarkus-raft-config-embedded, quarkus-arc, true", "quarkus-raft-config-client, quarkus-arc, false",
            "quarkus-raft-config-client, quarkus-resteasy, true" })
    void aNewProjectPassesItsTests(String extension, String other, boolean hasRest,
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        // given a new project with the extension
        Path project = directory.resolve("shop");
        new CreateProject(
                QuarkusProjectHelper.getProject(project, catalogWith(extension), BuildTool.MAVEN, new JavaVersion("25")))
                .groupId("com.example").artifactId("shop").javaVersion("25")
                .extensions(Set.of(GROUP + ":" + extension, "io.quarkus:" + other))
                .execute();

        assertThat(project.resolve("pom.xml")).content().doesNotContain("<artifactId>quarkus-rest</artifactId>");
        assertThat(Files.exists(project.resolve("src/main/java/com/example/PriceResource.java"))).isEqualTo(hasRest);

        // when its tests run
        String log = test(project);

        // then they pass, and the extension has logged one line beside the audit log of the writes
        assertThat(log).contains("in com.example.PricesTest", "Tests run: 3, Failures: 0, Errors: 0, Skipped: 0",
                "BUILD SUCCESS");
        assertThat(log.lines()).filteredOn(it -> it.contains("INFO  [" + GROUP + "]")).singleElement().asString()
                .contains("RAFTCFG01261");
        assertThat(project.resolve("README.md")).content().contains("### Raft Config", "/q/health");
    }

    private static ExtensionCatalog catalogWith(String extension) throws Exception {
        MavenArtifactResolver maven = QuarkusProjectHelper.artifactResolver();
        ExtensionCatalog quarkus = ToolsUtils.resolvePlatformDescriptorDirectly("io.quarkus", "quarkus-bom",
                System.getProperty("codestart.quarkus-version"), maven, QuarkusProjectHelper.messageWriter());
        Path jar = maven.resolve(new DefaultArtifact(GROUP, extension, "jar", System.getProperty("codestart.version")))
                .getArtifact().getFile().toPath();
        ExtensionCatalog.Mutable others = ExtensionCatalog.builder().setId("others").setBom(quarkus.getBom())
                .setPlatform(false).setQuarkusCoreVersion(quarkus.getQuarkusCoreVersion());
        // A registry ranks its catalogs. Without a rank, the project would not get the BOM of Quarkus.
        others.setMetadata(Map.of(Constants.REGISTRY_CLIENT_ORIGIN_PREFERENCE, new OriginPreference(1, 1, 1, 1, 1)));
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Extension descriptor = Extension.fromFile(files.getPath("META-INF/quarkus-extension.yaml"));
            others.addExtension(descriptor.mutable().setOrigins(List.of(others)));
        }
        return CatalogMergeUtility.merge(List.of(quarkus, others));
    }

    /** Returns the output of Maven. */
    private static String test(Path project) throws Exception {
        Path log = project.resolveSibling("build.log");
        ProcessBuilder command = new ProcessBuilder(Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(), "-B",
                "-ntp",
                "test",
                "-Dmaven.repo.local=" + System.getProperty("maven.repo.local"), "-Dquarkus.http.test-port=0",
                "-Dquarkus.analytics.disabled=true", "-DargLine=-XX:TieredStopAtLevel=1")
                .directory(project.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        // The optimizing compiler would take more time than it saves.
        command.environment().putIfAbsent("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
        Process maven = command.start();
        try {
            assertThat(maven.waitFor(15, MINUTES)).as("Maven has ended, see %s", log).isTrue();
        } finally {
            maven.descendants().forEach(ProcessHandle::destroyForcibly);
            maven.destroyForcibly();
        }
        return Files.readString(log);
    }
}
