package io.quarkiverse.raftconfig.cli;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Body;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.terminal.StreamKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config set greeting Hello --app orders",
        "raft-config set bank.key --app orders --secret < key.txt" }, description = "Set a property.")
final class SetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The new value. With piped input, - stands for that input.")
    @Nullable
    String value;

    @Option(names = "--stdin", description = "Read the value from standard input. A value of one line loses its line break. This may overwrite a secret.")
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
        boolean isFromInput = readsInput || isSecret || ("-".equals(value) && isPiped());
        if (name.replaceAll("\"[^\"]*\"", "").contains("=")) {
            throw CommandFailure.usage("Put a space between the name and the value, not =: raft-config set NAME VALUE");
        } else if (isSecret && isNotSecret) {
            throw CommandFailure.usage("Give either --secret or --no-secret.");
        } else if (isFromInput && value != null && !value.equals("-")) {
            throw CommandFailure.usage("With --secret or --stdin, the value comes from standard input. Leave out VALUE:",
                    "other users of this machine can see arguments.");
        } else if (!isFromInput && value == null) {
            throw CommandFailure.usage("The value is missing. Add it after the name, or add --stdin or --secret.");
        }
        StoreClient store = context.store();
        Request request = context.request("PUT", "properties", name)
                .with("secret", isSecret || isNotSecret ? String.valueOf(isSecret) : null)
                .body("text/plain;charset=UTF-8",
                        isFromInput || value == null ? Body.of(FileArgument.STANDARD.title(), InputValue.read(context))
                                : Body.of(null, value.getBytes(StandardCharsets.UTF_8)));
        if (isFromInput || isNotSecret) {
            // The store overwrites a secret only with If-Match.
            revision(store).ifPresent(request::ifMatch);
        }
        PropertyWrite.send(context, name, change.addTo(plan.addTo(request), change.write.isDryRun, context.terminal()));
    }

    private boolean isPiped() {
        StreamKind input = context.terminal().inputKind().get();
        return input == StreamKind.PIPE || input == StreamKind.FILE;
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
