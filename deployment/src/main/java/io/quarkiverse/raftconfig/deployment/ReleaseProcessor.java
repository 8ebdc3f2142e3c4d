package io.quarkiverse.raftconfig.deployment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

import io.quarkiverse.raftconfig.runtime.RaftConfigRecorder;
import io.quarkus.deployment.IsProduction;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.pkg.builditem.CurateOutcomeBuildItem;
import io.quarkus.maven.dependency.ResolvedDependency;
import io.quarkus.paths.PathTree;

/**
 * Gives a packaged application a checksum of its code, so that a restart notices if an instance comes back as another release.
 * The version is not enough, because many images have the same one. A random number would make the build irreproducible.
 */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
class ReleaseProcessor {

    @BuildStep(onlyIf = IsProduction.class)
    @Record(ExecutionTime.STATIC_INIT)
    void release(RaftConfigRecorder recorder, CurateOutcomeBuildItem outcome) {
        SortedSet<String> parts = new TreeSet<>();
        addFiles(outcome.getApplicationModel().getAppArtifact().getContentTree(), parts);
        for (ResolvedDependency library : outcome.getApplicationModel().getRuntimeDependencies()) {
            parts.add(library.toCompactCoords());
            if (library.isWorkspaceModule() || library.getVersion().endsWith("-SNAPSHOT")) {
                addFiles(library.getContentTree(), parts);
            }
        }
        recorder.release(checksum(String.join("\n", parts).getBytes(StandardCharsets.UTF_8)));
    }

    static void addFiles(PathTree files, SortedSet<String> parts) {
        files.walk(file -> {
            // These have the time of the build, or name the tools.
            String name = file.getRelativePath("/");
            if (Files.isRegularFile(file.getPath()) && !name.startsWith("META-INF/maven/") && !name.endsWith("MANIFEST.MF")) {
                parts.add(name + " " + checksum(content(file.getPath())));
            }
        });
    }

    private static byte[] content(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + file, e);
        }
    }

    private static long checksum(byte[] bytes) {
        return UUID.nameUUIDFromBytes(bytes).getMostSignificantBits();
    }
}
