package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.ChangeUse;
import io.quarkiverse.raftconfig.cli.report.RestartReport;
import io.quarkiverse.raftconfig.cli.report.RunningApplications;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;
import io.quarkiverse.raftconfig.cli.report.WrittenChanges;
import io.quarkiverse.raftconfig.cli.restart.RestartAfterWrite;
import io.quarkiverse.raftconfig.cli.restart.RestartOutcome;

/**
 * Sends a write of properties and shows its response. It also does what {@code --restart} and {@code --await-all} add to it.
 */
final class StoreWrite {

    /** An undo or a rollback may have ended an incident, and an approval has the consent of two people. */
    private static final Set<String> UNDONE_AFTER_FAILED_START = Set.of("set", "unset", "apply", "import", "promote");

    private final CommandContext context;
    private final StoreClient store;
    private final WriteOptions options;
    /** Null until a write with {@code --restart} is sent. */
    private @Nullable RunningApplications before;

    StoreWrite(CommandContext context, StoreClient store) {
        this.context = context;
        this.store = store;
        this.options = context.writeOptions();
    }

    WriteResponse send(Request request) {
        if (options.willRestart()) {
            before = RunningApplications.tryToRead(store);
        }
        return WriteResponse.of(store.send(request).json());
    }

    /** @param response to the write, or to the dry run that has found nothing to write */
    void finish(WriteResponse response, Supplier<List<String>> forPeople) {
        List<String> report = context.printsJson ? List.of() : forPeople.get();
        RestartOutcome outcome = RestartOutcome.NONE;
        if (options.willRestart()) {
            outcome = showAndRestart(response, report);
        } else {
            context.show(response.json(), () -> Stream.concat(report.stream(), offer(response).stream()).toList());
        }
        if (options.awaitsAll && !options.isDryRun) {
            Set<String> restarted = outcome.restarted();
            context.setDoubts(ChangeUse.doubts(response, restarted, () -> ChangeUse
                    .doubtsAboutStored(store.tryToRead(Request.get("applications").withoutTimeout(), ApplicationsView.class),
                            context.application,
                            restarted)));
        } else if (outcome.restarted().isEmpty()) {
            context.setDoubts(ChangeUse.failures(response));
        }
        context.setShownDoubts(ChangeUse.failures(response).stream().filter(it -> report.contains("! " + it)).toList());
    }

    private RestartOutcome showAndRestart(WriteResponse response, List<String> report) {
        if (!context.printsJson) {
            context.terminal().print(report);
            context.terminal().print(report.size() > 1 ? List.of("") : List.of());
        }
        RestartOutcome outcome = new RestartAfterWrite(context.restartContext(store, options.restartSettings()),
                before != null ? before : RunningApplications.tryToRead(store), response,
                before != null && UNDONE_AFTER_FAILED_START.contains(context.commandName())).run();
        context.show(outcome.json().isMissing() ? response.json() : response.json().with("restart", outcome.json()), List::of);
        outcome.requireSuccess();
        return outcome;
    }

    private List<String> offer(WriteResponse response) {
        // After a rejection by a bean, the report offers the undo, and a restart would probably fail.
        return options.isDryRun || !response.rejectedBy().isEmpty() ? List.of()
                : RestartReport.offer(
                        new WrittenChanges(response).applicationsToRestart().stream().map(this::unlessEmbedding).toList(),
                        context.offeredCommands(store));
    }

    private String unlessEmbedding(String application) {
        return context.application == null && !application.isEmpty() && application.equals(context.embeddingName(store)) ? ""
                : application;
    }
}
