package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config undo 42 --app orders",
        "raft-config undo 42 --app orders --dry-run" }, description = "Take back the changes of one revision, and keep all later ones. Shows them, and asks.", footer = """

                        A property stays as it is if it was changed again, is a secret, or had a temporary value.
                rollback restores those too.""")
final class UndoCommand implements Runnable {
    @Parameters(paramLabel = "REVISION", description = "The revision to undo, from the history.")
    long revision;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Option(names = { "-y", "--yes" }, description = "Don't ask.")
    boolean isConfirmed;

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final CommandContext context;
    /** By name, the changes of the revision that can be undone. */
    private final Map<String, Json> undone = new LinkedHashMap<>();
    private final List<Json> skipped = new ArrayList<>();

    UndoCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        selectChanges();
        String toRollBack = "To restore the whole state before it, run raft-config rollback " + (revision - 1)
                + " with the same --store, --app and --prefix.";
        if (undone.isEmpty()) {
            Stream<String> reasons = skipped.stream().map(it -> OwnNames.shorten(it, context.application))
                    .map(it -> "! " + it.text("name") + " " + it.text("reason"));
            throw new CommandFailure(ExitCode.REJECTED,
                    Stream.of(Stream.of("Nothing of revision " + revision + " can be undone."), reasons, Stream.of(toRollBack))
                            .flatMap(it -> it).toArray(String[]::new));
        }
        try {
            boolean isProposal = change.author.approval == null
                    && check().list("changes").stream().anyMatch(it -> it.has("needsApproval"));
            new ConfirmedWrite(context, context.store(), prefix, isProposal ? this::checkedProposal : this::transaction,
                    this::completed).run(change.write.isDryRun, isConfirmed);
        } catch (CommandFailure failure) {
            throw failure.is("too-large") ? failure.withHint(toRollBack) : failure;
        }
    }

    private void selectChanges() {
        Json made = context.store().send(context.request("GET", "revisions", String.valueOf(revision)).with("prefix", prefix))
                .json();
        Map<String, Long> present = new HashMap<>();
        context.readPages(context.request("GET", "properties").with("prefix", prefix), "properties", Integer.MAX_VALUE)
                .list("properties").forEach(it -> present.put(it.text("name"), it.number("revision", 0)));
        for (Json changed : made.list("changes")) {
            String name = changed.text("name");
            if (changed.has("masked") || changed.has("oldMasked")) {
                skipped.add(Json.EMPTY.with("name", name).with("reason", "is a secret"));
            } else if (made.list("plans").stream().anyMatch(it -> endsTemporaryValue(it, name))) {
                skipped.add(Json.EMPTY.with("name", name).with("reason", "had a temporary value, which would stay for good"));
            } else if (present.getOrDefault(name, 0L) != (isRemoval(changed) ? 0 : revision)) {
                skipped.add(Json.EMPTY.with("name", name).with("reason", "was changed again"));
            } else {
                undone.put(name, changed);
            }
        }
        leaveOutChangedLists(present);
    }

    /** Undoing only some elements could leave a gap, or mix two versions of a list. */
    private void leaveOutChangedLists(Map<String, Long> present) {
        Set<String> changed = Stream
                .concat(skipped.stream().map(it -> it.text("name")),
                        present.entrySet().stream().filter(it -> it.getValue() > revision).map(Map.Entry::getKey))
                .filter(it -> it.contains("[")).map(UndoCommand::listOf).collect(Collectors.toSet());
        for (String name : List.copyOf(undone.keySet())) {
            if (name.contains("[") && changed.contains(listOf(name))) {
                undone.remove(name);
                skipped.add(Json.EMPTY.with("name", name).with("reason", "belongs to a list that can't be undone as a whole"));
            }
        }
    }

    private static String listOf(String element) {
        return element.substring(0, element.indexOf('['));
    }

    private static boolean endsTemporaryValue(Json plan, String name) {
        return plan.text("name").equals(name) && plan.text("kind").equals("END") && !plan.text("event").equals("PLANNED");
    }

    private static boolean isRemoval(Json changed) {
        return changed.text("type").equals("REMOVE");
    }

    /** A dry run, which fails if one of the properties has changed meanwhile. */
    private Json check() {
        Json response = context.store().send(transaction(true)).json();
        requireSuccess(response);
        return response;
    }

    /** A proposal can't have conditions. So they are checked here, at the revision to which the write is bound. */
    private Request checkedProposal(boolean asDryRun) {
        check();
        return request(asDryRun, List.of());
    }

    private Request transaction(boolean asDryRun) {
        return request(asDryRun, undone.values().stream().map(it -> isRemoval(it) ? it.only("name"::equals).with("absent", true)
                : it.only("name"::equals).with("revision", revision)).toList());
    }

    /** The names are stored ones, so the request has no application. */
    private Request request(boolean asDryRun, List<Json> conditions) {
        List<Json> changes = undone.values().stream().map(it -> it.only("name"::equals).with("value", it.at("old"))).toList();
        Request request = new Request("POST", "transactions")
                .body(Json.EMPTY.with("compare", conditions).with("success", changes));
        // An emergency needs a reason of the user's own.
        boolean isExempt = change.author.approval != null || "none".equals(change.trial);
        return change.addTo(request.with("comment", isExempt ? null : "Undo of revision " + revision), asDryRun,
                context.terminal());
    }

    /** Adds the present values, and what stays. */
    private Json completed(Json response) {
        requireSuccess(response);
        List<Json> changes = response.list("changes").stream().map(it -> {
            Json changed = undone.getOrDefault(it.text("name"), Json.EMPTY);
            return it.with("type", isRemoval(changed) ? "NEW" : changed.has("old") ? "UPDATE" : "REMOVE").with("old",
                    changed.at("value"));
        }).toList();
        return (response.has("changes") ? response.with("changes", changes) : response).with("skipped", skipped);
    }

    private static void requireSuccess(Json response) {
        if (response.text("succeeded").equals("false")) {
            throw new CommandFailure(ExitCode.REJECTED,
                    "Nothing was changed, because somebody has just changed one of the properties. Run the command again.");
        }
    }
}
