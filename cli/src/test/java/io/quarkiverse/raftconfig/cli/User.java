package io.quarkiverse.raftconfig.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.terminal.Keyboard;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/** Runs the command in this JVM. */
final class User implements Keyboard {
    final Map<String, String> variables = new HashMap<>(Map.of("RAFT_CONFIG_STORES", "target/no-stores.properties"));
    /** The answers to prompts. Without one, there is no terminal. */
    final Deque<String> typed = new ArrayDeque<>();
    final List<String> prompts = new ArrayList<>();
    String input = "";
    /** The reader of standard output ends when it has seen this text. */
    @Nullable
    String readsUntil;

    record Run(int exitCode, String out, String err) {
        String success() {
            assertThat(exitCode).as(err).isZero();
            return out;
        }

        String failure(int expected) {
            assertThat(exitCode).as(out + err).isEqualTo(expected);
            return err;
        }
    }

    User(String... urls) {
        variables.put("RAFT_CONFIG_STORE", String.join(",", urls));
    }

    Run run(String... arguments) {
        StringWriter printed = new StringWriter();
        StringWriter err = new StringWriter();
        PrintWriter pipe = new PrintWriter(printed) {
            @Override
            public boolean checkError() {
                return readsUntil != null && printed.toString().contains(readsUntil);
            }
        };
        int exitCode = Main.run(new Terminal(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), pipe,
                new PrintWriter(err), this), variables, arguments);
        return new Run(exitCode, printed.toString(), err.toString());
    }

    @Override
    public Optional<String> ask(String prompt, boolean isHidden) {
        prompts.add(prompt + (isHidden ? "(hidden)" : ""));
        return Optional.ofNullable(typed.poll());
    }

    @Override
    public boolean isStandardInput() {
        return !typed.isEmpty();
    }
}
