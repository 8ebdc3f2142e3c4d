package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(description = "Set a property.")
final class SetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The new value.")
    @Nullable
    String value;

    @Option(names = "--stdin", description = "Read the value from standard input, without its last line break. This may overwrite a secret.")
    boolean readsInput;

    @Option(names = "--secret", description = "As --stdin, and store the value encrypted.")
    boolean isSecret;

    @Option(names = "--no-secret", description = "Store the value in clear text, although the property was secret until now.")
    boolean isNotSecret;

    @Mixin
    PlanOptions plan = new PlanOptions();

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final CommandContext context;

    SetCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        boolean isFromInput = readsInput || isSecret;
        if (isSecret && isNotSecret) {
            throw CommandFailure.usage("Give either --secret or --no-secret.");
        } else if (isFromInput && value != null) {
            throw CommandFailure.usage("With --secret or --stdin, the value comes from standard input. Leave out VALUE:",
                    "other users of this machine can see arguments.");
        } else if (!isFromInput && value == null) {
            throw CommandFailure.usage("The value is missing. Add it after the name, or add --stdin or --secret.");
        }
        StoreClient store = context.store();
        Request request = context.request("PUT", "properties", name)
                .with("secret", isSecret || isNotSecret ? String.valueOf(isSecret) : null)
                .body("text/plain;charset=UTF-8", value == null ? input() : value.getBytes(StandardCharsets.UTF_8));
        if (isFromInput || isNotSecret) {
            // The store overwrites a secret only with If-Match.
            revision(store).ifPresent(request::ifMatch);
        }
        context.showWrite(store.send(change.addTo(plan.addTo(request), change.write.isDryRun, context.terminal())).json());
    }

    private byte[] input() {
        Terminal terminal = context.terminal();
        byte[] bytes;
        try {
            bytes = terminal.keyboard().isStandardInput() ? typed() : terminal.in().readAllBytes();
        } catch (IOException e) {
            throw CommandFailure.usage("Can't read standard input: " + e.getMessage() + ".");
        }
        // This charset keeps all bytes, so that the store can reject those that are not UTF-8.
        String text = new String(bytes, StandardCharsets.ISO_8859_1).replaceFirst("\r?\n\\z", "");
        if (text.isEmpty()) {
            throw CommandFailure
                    .usage("Standard input is empty, so nothing was changed. For an empty value, pass '' as VALUE.");
        }
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private byte[] typed() {
        String typed = context.terminal().keyboard().ask("Value (hidden): ", true).orElse("");
        CommandFailure.throwIfUndecoded("The value", typed);
        return typed.getBytes(StandardCharsets.UTF_8);
    }

    /** Empty if the property does not exist. */
    private Optional<String> revision(StoreClient store) {
        try {
            return Optional.of(store.send(context.request("GET", "properties", name)).json().text("revision"));
        } catch (CommandFailure failure) {
            if (failure.is("not-found")) {
                return Optional.empty();
            }
            throw failure;
        }
    }
}
