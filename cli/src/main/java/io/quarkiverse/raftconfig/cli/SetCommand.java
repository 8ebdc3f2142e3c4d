package io.quarkiverse.raftconfig.cli;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.cli.FurtherValues.Assignment;
import io.quarkiverse.raftconfig.cli.client.Body;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.terminal.StreamKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config set greeting Hello",
        "raft-config set bank.key --app orders --secret < key.txt" }, description = "Set a property, or several in one revision.")
final class SetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The new value. With piped input, - stands for that input.")
    @Nullable
    String value;

    @Option(names = "--stdin", description = "Read the value from standard input. A value of one line loses its line break. This may overwrite a secret.")
    boolean readsInput;

    @Option(names = "--secret", description = "As --stdin, and store the value encrypted. It also applies to --and-file.")
    boolean isSecret;

    @Option(names = "--no-secret", description = "Store the value in clear text, although it contains a password, or the property was secret until now. A name such as db.password stays secret. It also applies to --and and --and-file.")
    boolean isNotSecret;

    @Mixin
    FurtherValues further = new FurtherValues();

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
        List<String> names = Stream.concat(Stream.of(name), further.names()).toList();
        PropertyWrite.check(names, plan, change.write);
        String argument = isFromInput ? null : value;
        Request request = (further.isEmpty() ? ofOne(argument) : ofSeveral(argument)).with("secret",
                isSecret || isNotSecret ? String.valueOf(isSecret) : null);
        PropertyWrite.send(context, names, change.addTo(plan.addTo(request), change.write.isDryRun, context.terminal()));
    }

    /** @param argument null if the value comes from standard input */
    private Request ofOne(@Nullable String argument) {
        // A wrong --store is reported before the user types a value.
        context.store();
        Request request = context.request("PUT", "properties", name).body("text/plain;charset=UTF-8",
                argument == null
                        ? Body.of(FileArgument.STANDARD.title(), InputValue.read(context).getBytes(StandardCharsets.UTF_8))
                        : Body.of(null, argument.getBytes(StandardCharsets.UTF_8)));
        if (argument == null || isNotSecret) {
            // The store overwrites a secret only with If-Match.
            PropertyWrite.find(context, name).ifPresentOrElse(it -> request.ifMatch(it.revision()),
                    () -> PropertyWrite.find(context, name + "[0]").ifPresent(_ -> request.header("If-Match", "*")));
        }
        return request;
    }

    /** @param argument null if the value comes from standard input */
    private Request ofSeveral(@Nullable String argument) {
        List<Assignment> inArguments = new ArrayList<>(further.inArguments());
        List<Assignment> inFiles = new ArrayList<>(further.inFiles());
        (argument == null ? inFiles : inArguments).addFirst(new Assignment(name, argument == null ? "-" : argument));
        if (isSecret && !inArguments.isEmpty()) {
            throw CommandFailure.usage("--secret stores all values of the write as secrets, so none may be in an argument.",
                    "Use --and-file. For a name that is secret anyway, such as db.password, use --stdin instead.");
        } else if (inFiles.stream().filter(it -> it.file().isStandard()).count() > 1) {
            throw CommandFailure.usage("Only one value can come from standard input. Put the others into files.");
        }
        // A wrong --store is reported before the user types a value.
        context.store();
        List<WriteRequests.Change> values = new ArrayList<>();
        inArguments.forEach(it -> values.add(new WriteRequests.Change(it.name(), it.text())));
        inFiles.forEach(
                it -> values.add(new WriteRequests.Change(it.name(), InputValue.readText(context, it.file(), it.name()))));
        Request request = PropertyWrite.ofSeveral(context, values);
        if (inFiles.isEmpty() && !isNotSecret) {
            return request;
        } else if (!isNotSecret) {
            inArguments.forEach(it -> requireNoSecret(it.name()));
        }
        // A revision in If-Match would cover all properties, so a write of any other property would make this one fail.
        return request.header("If-Match", "*");
    }

    /** The store leaves this check to a client that sends {@code If-Match}. */
    private void requireNoSecret(String property) {
        if (PropertyWrite.find(context, property).filter(PropertyView::masked).isPresent()) {
            throw new CommandFailure(ExitCode.REJECTED, property + " is secret, so nothing was changed.",
                    "To overwrite it, pass the value with --and-file or --stdin.");
        }
    }

    private boolean isPiped() {
        StreamKind input = context.terminal().inputKind().get();
        return input == StreamKind.PIPE || input == StreamKind.FILE;
    }
}
