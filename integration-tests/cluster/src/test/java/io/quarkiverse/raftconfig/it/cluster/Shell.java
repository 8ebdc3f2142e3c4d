package io.quarkiverse.raftconfig.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** Runs the commands of a page, with {@code raft-config} in the path: the jar, or with {@code -Dnative} the executable. */
final class Shell {
    private final Path directory;
    private final Map<String, String> variables = new HashMap<>();

    /** @param output standard output and standard error */
    record Run(int exitCode, String output) {
        String success() {
            return failure(0);
        }

        String failure(int expected) {
            assertThat(exitCode).as(output).isEqualTo(expected);
            return output;
        }

        JsonNode json() {
            try {
                return new ObjectMapper().readTree(success().substring(output.indexOf('{')));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** @param directory the working directory, and the home of the user */
    Shell(Path directory) {
        this.directory = directory;
        set("HOME", directory.toString());
        set("JAVA_HOME", System.getProperty("java.home"));
        set("PATH", ThreeReplicas.required("cluster.cli") + ":" + System.getenv("PATH"));
        // A busy machine can be slow to answer.
        set("RAFT_CONFIG_TIMEOUT", "60s");
    }

    void set(String variable, String value) {
        variables.put(variable, value);
    }

    /** Stops at the first command that fails. Standard input is empty. */
    Run run(String commands) {
        try {
            Path output = Files.createTempFile("shell", ".txt");
            Process process = start(commands, output);
            boolean hasEnded = process.waitFor(5, TimeUnit.MINUTES);
            String printed = Files.readString(output);
            Files.delete(output);
            assertThat(hasEnded).as("%s: %s", commands, printed).isTrue();
            return new Run(process.exitValue(), printed);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("could not run " + commands, e);
        }
    }

    /** Repeats a command while an application is too slow to check its values, as on a busy machine. */
    Run runChecked(String command) {
        return Operator.soon().until(() -> run(command), it -> !it.output().contains("have not checked the values"));
    }

    Process start(String commands, Path output) throws IOException {
        Process process = startWithInput(commands, output);
        process.getOutputStream().close();
        return process;
    }

    /** The caller writes and closes its standard input. */
    Process startWithInput(String commands, Path output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", commands).directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(output.toFile());
        // The settings of the user and of a surrounding repository must not apply.
        builder.environment().keySet().removeIf(it -> it.matches("GIT_.*|RAFT_CONFIG_.*|XDG_\\w+_HOME|JAVA_TOOL_OPTIONS"));
        builder.environment().putAll(variables);
        return Orphans.watch(builder.start());
    }
}
