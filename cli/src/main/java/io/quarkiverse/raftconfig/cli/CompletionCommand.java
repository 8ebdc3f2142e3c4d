package io.quarkiverse.raftconfig.cli;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(header = { "source <(raft-config completion)",
        "raft-config completion > ~/.local/share/bash-completion/completions/raft-config" }, description = "Print the completion for bash and zsh.")
final class CompletionCommand implements Runnable {
    @Spec
    @Nullable
    CommandSpec spec;

    @Override
    public void run() {
        CommandSpec root = Objects.requireNonNull(spec).root();
        root.commandLine().getOut().append(AutoComplete.bash(root.name(), root.commandLine())).flush();
    }
}
