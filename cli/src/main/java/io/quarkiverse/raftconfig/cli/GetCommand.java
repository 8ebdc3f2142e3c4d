package io.quarkiverse.raftconfig.cli;

import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config get greeting",
        "raft-config get max-items --app orders --effective" }, description = "Print the value of a property.", footer = "%nA list that is stored by element is printed as one value, with commas.%nA value of one line gets a line break. A file or a pipe gets any other value exactly as it is.%nA terminal gets control characters as escapes.")
final class GetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Mixin
    ReadOptions read = new ReadOptions();

    @Option(names = "--effective", description = "The value that the running application gets, also if it is shared or from a file.")
    boolean isEffective;

    private final CommandContext context;

    GetCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        Json property = isEffective ? effective() : stored();
        ValueView content = property.as(ValueView.class);
        String value = ValueFormat.orEmpty(content.value());
        if (context.printsJson) {
            context.terminal().printJson(property.toString());
        } else if (content.masked()) {
            throw new CommandFailure(ExitCode.REJECTED,
                    property.as(PropertyView.class).name() + (isEffective && property.has("source")
                            ? " can't be shown: the application does not report secrets, its environment, earlier values, or values on trial."
                            : " is a secret. The store never shows its value."));
        } else {
            // As set --stdin expects it: only a value of several lines has its own line breaks.
            context.terminal().printDocument(value.contains("\n") || value.contains("\r") ? value : value + "\n");
        }
        context.requirePrinted();
    }

    private Json effective() {
        Json property = new EffectiveValues(context, read).get(name);
        if (!context.printsJson) {
            context.terminal().note("From " + EffectiveValues.origin(property, context) + (property.has("masked") ? "." : ":"));
        }
        return property;
    }

    private Json stored() {
        try {
            return context.store().send(read.addTo(context.request("GET", "properties", name))).json();
        } catch (CommandFailure failure) {
            if (!failure.is("not-found")) {
                throw failure;
            }
            AbsentName absent = AbsentName.read(context, name, read);
            return absent.asOneValue().orElseThrow(() -> withHint(failure, absent));
        }
    }

    private CommandFailure withHint(CommandFailure failure, AbsentName absent) {
        if (absent.hasParts()) {
            return failure.withHint("It is stored in parts. To see them, run: " + context.commandFor("list", name));
        } else if (absent.isElementOfOneValue()) {
            return failure
                    .withHint("Its list is stored as one value. To see it, run: " + context.commandFor("get", absent.whole()));
        } else if (name.startsWith("%") || read.revision != null) {
            return failure;
        }
        if (context.application != null) {
            return failure
                    .withHint("To see the value that " + context.application + " uses, such as a shared one, add --effective.");
        }
        return failure.withHint(context.embeddingName(context.store()).isEmpty()
                ? "Without --app, this looks only for the shared property."
                : "To see the value that the service uses, such as one from its files, add --effective.");
    }
}
