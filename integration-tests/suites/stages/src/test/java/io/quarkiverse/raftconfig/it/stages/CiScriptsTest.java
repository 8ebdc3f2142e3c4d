package io.quarkiverse.raftconfig.it.stages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts in {@code .ci} check versions before they depend on them. Stand-ins replace the programs and the installers. */
@Tag("slow") // Needs bash, and the default build may need only a JDK.
@EnabledOnOs({ OS.LINUX, OS.MAC })
class CiScriptsTest {
    private static final Path CI = Path.of("../../../.ci").toAbsolutePath().normalize();

    @TempDir
    Path directory;

    @BeforeEach
    void installNothing() throws IOException {
        program("micromamba", "exit 1");
        program("apt-get", "exit 1");
        program("sudo", "exit 1");
    }

    @Test
    void aMachineWithHelm3GetsHelm4AndKeepsItsOtherPrograms() throws IOException {
        // given a machine like GitHub's, and a package that brings another openssl
        program("helm", "echo 'version.BuildInfo{Version:\"v3.19.0\", GoVersion:\"go1.25.1\"}'");
        program("openssl", "echo of the machine");
        program("micromamba", """
                mkdir -p "$5/bin"
                echo "echo v${8#*=}.20.1" > "$5/bin/helm"
                echo "echo of the package" > "$5/bin/openssl"
                chmod +x "$5"/bin/*""");

        // when a part needs both versions, then it gets them
        assertThat(part("need helm helm3; helm version; helm3 version; openssl"))
                .endsWith("v4.20.1\nv3.20.1\nof the machine\nexit code 0");

        // and the next part installs nothing
        assertThat(part("need helm helm3")).isEqualTo("exit code 0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            helm       | v3.19.0                           | v4.2.0       | helm (4.0 or later, but before 5.0)
            helm3      | v4.2.0                            | v3.17.0      | helm3 (3.17 or later, but before 4.0)
            node       | v24.9.0                           | v26.1.0      | node (26.0 or later)
            curl       | curl 7.68.0 (x86_64) OpenSSL/11.1 | curl 7.100.1 | curl (7.76 or later)
            jq         | jq-1.5                            | jq-1.6       | jq (1.6 or later)
            shellcheck | version: 0.8.0                    | 0.11.0       | shellcheck (0.9 or later)
            actionlint | (devel)                           | 1.7.12       | actionlint (1.7 or later)
            """)
    void aPartNamesTheVersionThatItCannotInstall(String name, String wrong, String right, String needed) throws IOException {
        program(name, "echo '" + wrong + "'");
        assertThat(part("need " + name)).contains("could not be installed: " + needed + ".").endsWith("exit code 1");

        program(name, "echo '" + right + "'");
        assertThat(part("need " + name)).isEqualTo("exit code 0");
    }

    @ParameterizedTest
    @ValueSource(strings = { "0.2.0.CR1", "0.2.0.Final", "0.02.0", "0.2.0-01", "0.2", "v0.2.0", "0.2.0+1", "0.2.0-SNAPSHOT" })
    void aVersionThatNotAllRegistriesAcceptIsRejectedBeforeTheBuild(String version) throws IOException {
        program("helm", "exit 1");

        assertThat(run("\"$0/release\" " + version + " release"))
                .contains("'" + version + "' can't be released", "such as 0.2.0 or 0.2.0-CR1").endsWith("exit code 2");
    }

    @Test
    void theWorkflowsCheckTheVersionBeforeTheyTagOrPublish() throws IOException {
        assertThat(run("\"$0/check-version\" 0.2.0; \"$0/check-version\" 10.0.12-CR1")).isEqualTo("exit code 0");
        assertThat(CI.resolveSibling(".github/workflows/release-prepare.yml")).content()
                .containsSubsequence("  versions:", ".ci/check-version", "  prepare:", "needs: versions");
        assertThat(CI.resolveSibling(".github/workflows/release.yml")).content().containsSubsequence("  version:",
                ".ci/check-version", "  build:", "needs: version", "  publish:", "needs: build");
    }

    @Test
    void aStageStandsForItsPartsAndNoPartRunsTwice() throws IOException {
        assertThat(run("\"$0/run\" --list")).isEqualTo("verify\nstatic\nslow\nprocesses\nbrowser\nupdate\nexit code 0");
        assertThat(run("\"$0/run\" --list long faults")).isEqualTo("long\nsoak\nexit code 0");
        assertThat(run("\"$0/run\" --list nightly")).contains("no stage or part 'nightly'", "faults:").endsWith("exit code 2");
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.createDirectories(directory.resolve("bin")).resolve(name);
        assertThat(Files.writeString(file, "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true)).isTrue();
    }

    private String part(String commands) throws IOException {
        return run("source \"$0/programs\"; " + commands);
    }

    /** Returns the output and the exit code. {@code $0} is the directory of the scripts. */
    private String run(String commands) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", commands, CI.toString())
                .directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", directory.resolve("bin") + ":/usr/bin:/bin");
        Process process = builder.start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8) + "exit code "
                + process.onExit().join().exitValue();
    }
}
