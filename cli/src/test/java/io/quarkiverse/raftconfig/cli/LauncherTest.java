package io.quarkiverse.raftconfig.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code raft-config}, with a script in place of Java. */
class LauncherTest {
    @ParameterizedTest
    @CsvSource({ "1.8.0_452, 2, needs Java 25", "17.0.15, 2, needs Java 25", "24, 2, needs Java 25", "25.0.3, 0, started",
            "100, 0, started" })
    void startsOnlyAJavaThatCanRunTheCommand(String version, int exitCode, String output, @TempDir Path home) throws Exception {
        Path script = Files.copy(Path.of("raft-config"), home.resolve("raft-config"));
        Files.createFile(home.resolve("raft-config.jar"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Path java = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("java"), "#!/bin/sh\necho started\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder builder = new ProcessBuilder("sh", script.toString()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", home.toString());

        Process process = builder.start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains(output);
        assertThat(process.waitFor()).isEqualTo(exitCode);
    }
}
