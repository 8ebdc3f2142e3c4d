package io.quarkiverse.raftconfig.cli;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(description = "Print the value of a property.", footer = "%nControl characters are escaped, except line feeds and tabs. --json has the exact value.")
final class GetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Mixin
    ReadOptions read = new ReadOptions();

    private final CommandContext context;

    GetCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Json property = property();
        if (context.printsJson) {
            context.terminal().printJson(property.toString());
        } else if (property.has("masked")) {
            throw new CommandFailure(ExitCode.REJECTED,
                    property.text("name") + " is a secret. The store never shows its value.");
        } else {
            context.terminal().printDocument(property.text("value") + "\n");
        }
        context.requirePrinted();
    }

    private Json property() {
        try {
            return context.store().send(read.addTo(context.request("GET", "properties", name))).json();
        } catch (CommandFailure failure) {
            if (failure.is("not-found") && context.application == null && !name.startsWith("%")) {
                context.terminal().note("Without --app, this looks only for the shared property.");
            }
            throw failure;
        }
    }
}
