package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config unset greeting",
        "raft-config unset greeting --app orders --dry-run" }, description = "Remove a property, so that its deployed value applies again.")
final class UnsetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property, or of a list that is stored by element.")
    String name = "";

    @Option(names = "--and", paramLabel = "NAME", description = "Also remove this property, in the same revision. Repeat it for more.")
    List<String> further = new ArrayList<>();

    @Mixin
    PlanOptions plan = new PlanOptions();

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final CommandContext context;

    UnsetCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        List<String> named = Stream.concat(Stream.of(name), further.stream()).toList();
        PropertyWrite.check(named, plan, change.write);
        List<String> names = named.stream().flatMap(it -> storedFor(it).stream()).distinct().toList();
        if (names.size() > 1 && (plan.at != null || plan.until != null)) {
            throw CommandFailure.usage(name + " is stored as " + names.size() + " elements, but --at and --for plan the change "
                    + "of one property.", "First store the list as one value: " + context.commandFor("set", name) + " VALUE");
        }
        Request request = plan
                .addTo(names.size() == 1 ? context.request("DELETE", "properties", names.getFirst()) : ofSeveral(names));
        try {
            PropertyWrite.send(context, names, change.addTo(request, change.write.isDryRun, context.terminal()));
        } catch (CommandFailure failure) {
            throw failure.is("too-large") && names.size() > named.size()
                    ? failure.withHint("First replace the elements of the list by one value, with raft-config set.")
                    : failure;
        }
    }

    /** The name itself, or the elements if it is that of a list that is stored by element. */
    private List<String> storedFor(String removed) {
        try {
            context.store().send(context.request("GET", "properties", removed));
        } catch (CommandFailure failure) {
            List<String> elements = failure.is("not-found") ? elementsOf(removed, failure) : List.of();
            if (!elements.isEmpty()) {
                return elements;
            }
            // A mistyped name must fail, but in a write of several the store would ignore it, and remove the others.
            if (!further.isEmpty() || !(failure.is("not-found") || failure.is("forbidden"))) {
                throw failure;
            }
        }
        return List.of(removed);
    }

    /** Only the application knows whether the names below {@code removed} are a map, so the user must name these. */
    private List<String> elementsOf(String removed, CommandFailure notFound) {
        AbsentName absent = AbsentName.read(context, removed, new ReadOptions());
        List<String> elements = absent.namesInList();
        if (elements.isEmpty() && absent.hasParts()) {
            throw notFound.withHint("It is stored in parts. To remove them, name each one, with --and. To see them, run: "
                    + context.commandFor("list", removed));
        } else if (elements.isEmpty() && absent.isElementOfOneValue()) {
            throw notFound.withHint("Its list is stored as one value. Write the list without this element: "
                    + context.commandFor("set", absent.whole()) + " VALUE");
        }
        return elements;
    }

    private Request ofSeveral(List<String> names) {
        return PropertyWrite.ofSeveral(context, names.stream().map(it -> new WriteRequests.Change(it, null)).toList());
    }
}
