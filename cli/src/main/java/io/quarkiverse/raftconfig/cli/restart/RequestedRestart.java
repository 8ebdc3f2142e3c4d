package io.quarkiverse.raftconfig.cli.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.RestartView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.FailedStartsReport;
import io.quarkiverse.raftconfig.cli.report.RestartReport;
import io.quarkiverse.raftconfig.cli.report.RunningApplications;

/** The restart for values that already wait. It undoes nothing, because it can't know whose change has failed. */
public final class RequestedRestart {

    private final RestartContext context;
    private final boolean isDryRun;
    private final @Nullable Consumer<String> confirmation;

    /** @param confirmation gets a question, and throws unless the user agrees; null to ask none */
    public RequestedRestart(RestartContext context, boolean isDryRun, @Nullable Consumer<String> confirmation) {
        this.context = context;
        this.isDryRun = isDryRun;
        this.confirmation = confirmation;
    }

    public RestartOutcome run() {
        StoreClient store = context.store();
        RunningApplications running = RunningApplications.of(store.status().value().application(),
                store.tryToRead(Request.get("applications").withoutTimeout()));
        List<String> waiting = running.waiting();
        if (context.application() != null) {
            return restart(context.application(), running);
        } else if (waiting.size() == 1) {
            return restart(waiting.getFirst(), running);
        } else if (waiting.size() > 1) {
            return several(waiting);
        } else if (running.isEmbeddedIn(running.own())) {
            return restart(running.own(), running);
        } else if (!running.failing().isEmpty()) {
            // Its instances are not counted, so they don't wait. The store reports the failure.
            return restart(running.failing().getFirst(), running);
        } else if (!running.isComplete()) {
            return RestartOutcome.ofUnknownApplications(context);
        }
        String detail = "No instance waits for a restart.";
        context.show(detail);
        return success(Json.EMPTY.with("state", "done").with("detail", detail));
    }

    private RestartOutcome several(List<String> waiting) {
        RestartOutcome outcome = RestartOutcome.ofSeveral(waiting, context);
        if (!isDryRun) {
            return outcome;
        }
        context.show(outcome.failure());
        return success(outcome.json());
    }

    private RestartOutcome restart(String application, RunningApplications running) {
        RestartSteps steps = new RestartSteps(context, application, running);
        Received<RestartView> preview = steps.firstPreview();
        show(preview.value());
        if (RestartSteps.isRunning(preview.value())) {
            if (isDryRun) {
                return success(RestartSteps.withoutNext(preview).json());
            } else if (confirmation != null) {
                confirmation
                        .accept("Restart " + RestartReport.subject(preview.value()) + " in " + context.store().title() + "?");
                // The deadline began with the preview, and the user may have taken long.
                preview = steps.preview(preview.value().revision());
            }
            context.show("");
        }
        Received<RestartView> last = steps.complete(preview);
        RestartView result = last.value();
        if (RestartSteps.isDone(result)) {
            return success(last.json());
        }
        List<String> lines = new ArrayList<>(steps.explain(result));
        lines.addAll(FailedStartsReport.withRemedies(result.failedStart(), running.ofMembers(), context.commands().store()));
        if (result.brokenInstance() != null) {
            lines.add(result.brokenInstance() + " still runs with these values. Undo or correct them, and then run: "
                    + context.restartCommand(running.option(application)));
        }
        return RestartOutcome.failed(last.json(), lines);
    }

    private void show(RestartView preview) {
        if (!RestartSteps.isDone(preview) && !preview.instances().isEmpty()) {
            context.show(RestartReport.preview(preview));
        }
        if (preview.waiting()) {
            context.show(preview.detail());
        }
        List<String> wayBack = RestartReport.wayBack(preview, null);
        if (RestartSteps.canBegin(preview) && !wayBack.isEmpty()) {
            context.show("");
            context.show(wayBack);
        }
    }

    private static RestartOutcome success(Json json) {
        return new RestartOutcome(json, List.of(), Set.of());
    }
}
