package io.quarkiverse.raftconfig.cli.restart;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.RestartView;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.report.RestartReport;
import io.quarkiverse.raftconfig.cli.report.RunningApplications;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;
import io.quarkiverse.raftconfig.cli.report.WrittenChanges;

/** What {@code --restart} does after a write: it finds the one application that needs a restart, and restarts that. */
public final class RestartAfterWrite {

    private final RestartContext context;
    private final RunningApplications before;
    private final WrittenChanges written;
    private final boolean mayBeUndone;

    /**
     * @param before read before the write
     * @param mayBeUndone false for a kind of write that is never undone unasked
     */
    public RestartAfterWrite(RestartContext context, RunningApplications before, WriteResponse response, boolean mayBeUndone) {
        this.context = context;
        this.before = before;
        this.written = new WrittenChanges(response);
        this.mayBeUndone = mayBeUndone;
    }

    public RestartOutcome run() {
        String later = context.restartCommand(context.application());
        if (written.response().proposal() != null) {
            return none("Nothing was restarted. After the approval, run: " + later);
        } else if (written.isOnlyPlanned()) {
            return none("Nothing was restarted. When the planned change is made, run: " + later);
        }
        List<String> needing = written.applicationsToRestart().stream().map(it -> it.isEmpty() ? before.own() : it).distinct()
                .toList();
        List<String> chosen = chosen(needing);
        if (needing.isEmpty()) {
            return written.made().isEmpty() || written.hasUnknownEffect() ? restartWaiting()
                    : none("This change needs no restart.");
        }
        RestartOutcome outcome = chosen.isEmpty() ? none("This change needs no restart of " + context.application() + ".")
                : restartOneOf(chosen);
        if (outcome.failure().isEmpty()) {
            context.show(RestartReport.offer(needing.stream().filter(it -> !chosen.contains(it)).toList(), context.commands()));
        }
        return outcome;
    }

    /** For a response that does not say who needs a restart, such as in the second run of a pipeline. */
    private RestartOutcome restartWaiting() {
        RunningApplications now = RunningApplications.tryToRead(context.store());
        List<String> waiting = chosen(now.waiting());
        // An instance that fails to start is not counted, so it does not wait either. The store reports its failure.
        waiting = waiting.isEmpty() ? chosen(now.failing()).stream().limit(1).toList() : waiting;
        boolean isCertain = now.isComplete() && !written.hasUnknownEffect();
        if (!waiting.isEmpty()) {
            return restartOneOf(waiting);
        } else if (isCertain) {
            return none("No instance waits for a restart.");
        } else if (context.application() != null) {
            return restart(context.application());
        }
        return before.isEmbeddedIn(before.own()) ? restart(before.own()) : RestartOutcome.ofUnknownApplications(context);
    }

    private List<String> chosen(List<String> applications) {
        return applications.stream().filter(it -> context.application() == null || it.equals(context.application())).toList();
    }

    private RestartOutcome none(String reason) {
        context.show(reason);
        return RestartOutcome.NONE;
    }

    private RestartOutcome restartOneOf(List<String> applications) {
        return applications.size() == 1 ? restart(applications.getFirst()) : RestartOutcome.ofSeveral(applications, context);
    }

    private RestartOutcome restart(String application) {
        RestartSteps steps = new RestartSteps(context, application, before);
        Received<RestartView> preview = steps.preview(written.response().revision());
        if (RestartSteps.canBegin(preview.value())) {
            context.show(RestartReport.wayBack(preview.value(), goodRevision(application)));
        }
        Received<RestartView> result = steps.complete(preview);
        if (!RestartSteps.isDone(result.value())) {
            UndoConditions conditions = new UndoConditions(context.store(), written, application, before, steps.names());
            return new AutomaticUndo(context, steps, conditions, mayBeUndone).after(result);
        }
        written.end().ifPresent(it -> context.show("The end of the value at " + it + " needs another restart. Then run: "
                + context.restartCommand(before.option(application))));
        return new RestartOutcome(result.json(), List.of(),
                Set.copyOf(application.equals(before.own()) ? List.of(application, "") : List.of(application)));
    }

    /** The revision before the write, if the instances are known to have run with it. */
    private @Nullable Long goodRevision(String application) {
        boolean isKnown = before.isComplete() && !before.waiting().contains(application) && !written.made().isEmpty();
        return isKnown ? written.response().revision() - 1 : null;
    }
}
