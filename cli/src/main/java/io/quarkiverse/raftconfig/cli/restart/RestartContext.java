package io.quarkiverse.raftconfig.cli.restart;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.OfferedCommands;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/**
 * What the parts of a restart need from the running command.
 *
 * @param application of {@code --app}; null if it was not given
 */
public record RestartContext(StoreClient store, @Nullable String application, RestartSettings settings,
        OfferedCommands commands, Terminal terminal, boolean printsJson) {

    /** With {@code --json}, standard output has only the one document. */
    void show(List<String> lines) {
        if (printsJson) {
            terminal.note(lines);
        } else {
            terminal.print(lines);
        }
    }

    void show(String line) {
        show(List.of(line));
    }

    /** The command that restarts {@code name} with the consent that the user has already given. */
    String restartCommand(@Nullable String name) {
        return commands.restart(name) + (settings.acceptsDowntime() ? " --accept downtime" : "");
    }
}
