package io.quarkiverse.raftconfig.cli.restart;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.RestartRequest;
import io.quarkiverse.raftconfig.api.applications.RestartView;
import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.Response;
import io.quarkiverse.raftconfig.cli.report.RestartReport;
import io.quarkiverse.raftconfig.cli.report.RunningApplications;

/**
 * Sends the requests of one restart, and shows its progress. Once something may have changed, it never throws, because the
 * exit codes of a failed request promise the opposite. Instead, it returns the last response with a state of its own:
 * {@code rejected}, or
 * {@code unknown} if the store stays away.
 */
final class RestartSteps {

    /** A step takes about half a second, so the store's reason for a wait is shown after ten seconds. */
    private static final int SILENT_STEPS_MAX = 20;

    private final RestartContext context;
    private final String application;
    private final RunningApplications running;
    private final SortedSet<String> names = new TreeSet<>();
    private Json last;
    private boolean hasNotedOutage;
    private int stepsWithSameDetail;

    /** @param application empty for that of the members, if its name is not known */
    RestartSteps(RestartContext context, String application, RunningApplications running) {
        this.context = context;
        this.application = application;
        this.running = running;
        this.last = Json.EMPTY.with("application", application.isEmpty() ? "the application" : application);
    }

    RunningApplications running() {
        return running;
    }

    static boolean isRunning(RestartView response) {
        return response.state().equals("running") && response.next() != null;
    }

    static boolean isDone(RestartView response) {
        return response.state().equals("done");
    }

    /** Whether the user may go on with this preview, or may do so with {@code --accept downtime}. */
    static boolean canBegin(RestartView preview) {
        return isRunning(preview) || preview.state().equals("needs-downtime");
    }

    /** Changes nothing. */
    Received<RestartView> preview(long revision) {
        return send(revision, null);
    }

    /**
     * The preview of a command that has changed nothing.
     *
     * @throws CommandFailure if the store is not available
     */
    Received<RestartView> firstPreview() {
        long deadline = System.nanoTime() + context.store().timeout().toNanos();
        while (true) {
            try {
                return noted(context.store().sendOnce(request(null, null)));
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.NOT_REACHABLE) {
                    return rejected(failure);
                } else if (System.nanoTime() - deadline > 0) {
                    throw failure;
                }
            }
            context.store().moveOn();
        }
    }

    private Received<RestartView> noted(Response response) {
        Received<RestartView> step = response.received(RestartView.class);
        last = step.json();
        names.addAll(step.value().names());
        return step;
    }

    private Received<RestartView> rejected(CommandFailure failure) {
        return new Received<>(ended("rejected", reason(failure)).with("problem", failure.problem()), RestartView.class);
    }

    /** Returns the last response, without {@code next}. */
    Received<RestartView> complete(Received<RestartView> preview) {
        Received<RestartView> response = preview;
        if (isRunning(response.value())) {
            context.show("Restarting " + RestartReport.subject(response.value()) + ":");
        }
        while (isRunning(response.value())) {
            RestartView earlier = response.value();
            response = send(null, earlier.next());
            context.show(RestartReport.returned(response.value()));
            explainLongWait(earlier, response.value());
        }
        if (isDone(response.value())) {
            context.show(RestartReport.done(response.value()));
            context.show(RestartReport.partlyKnown(response.value()));
        }
        return withoutNext(response);
    }

    static Received<RestartView> withoutNext(Received<RestartView> step) {
        return new Received<>(step.json().only(it -> !it.equals("next")), RestartView.class);
    }

    /** Restarts for {@code revision}, and returns the last response. */
    Received<RestartView> completeFor(long revision) {
        return complete(preview(revision));
    }

    /** The properties that have waited at any step. The last response lacks those of an instance that is down. */
    Set<String> names() {
        return names;
    }

    /** Why {@code result} is not a success, and how to go on. */
    List<String> explain(RestartView result) {
        String option = running.option(application);
        boolean lacksConsent = result.state().equals("needs-downtime");
        return RestartReport.stopped(result,
                lacksConsent ? context.commands().restart(option) : context.restartCommand(option));
    }

    private void explainLongWait(RestartView earlier, RestartView response) {
        stepsWithSameDetail = earlier.detail().equals(response.detail()) ? stepsWithSameDetail + 1 : 0;
        if (stepsWithSameDetail == SILENT_STEPS_MAX && !response.detail().isEmpty()) {
            context.terminal().note("  " + response.detail());
        }
    }

    private Received<RestartView> send(@Nullable Long revision, @Nullable String next) {
        long deadline = System.nanoTime() + context.settings().timeoutNanos();
        Request request = request(revision, next);
        while (true) {
            try {
                return noted(context.store().sendOnce(request));
            } catch (CommandFailure failure) {
                // After the preview, a 404 means that the only instance is down.
                boolean isTemporary = failure.exitCode() == ExitCode.NOT_REACHABLE
                        || (failure.is("not-found") && next != null);
                if (!isTemporary) {
                    return rejected(failure);
                } else if (System.nanoTime() - deadline > 0) {
                    String detail = "The store was not available for " + context.settings().timeout() + ": " + reason(failure);
                    return new Received<>(ended("unknown", detail), RestartView.class);
                }
            }
            noteOutage();
            context.store().moveOn();
        }
    }

    private Request request(@Nullable Long revision, @Nullable String next) {
        boolean needsName = !application.isEmpty() && !running.isEmbeddedIn(application);
        return new Request("POST", "restarts").withoutTimeout().with("application", needsName ? application : null)
                .body(new RestartRequest(context.settings().acceptsDowntime(), context.settings().timeout(), next, revision));
    }

    private void noteOutage() {
        if (!hasNotedOutage) {
            hasNotedOutage = true;
            context.terminal()
                    .note("The store is not available, as happens while a member restarts. The command keeps trying for "
                            + context.settings().timeout() + ". If a port-forward has ended, start it again.");
        }
    }

    private Json ended(String state, String detail) {
        return last.only(it -> !it.equals("next") && !it.equals("returned")).with("state", state).with("detail", detail);
    }

    /** Ends with a full stop. */
    static String reason(CommandFailure failure) {
        String reason = failure.problem().isMissing() ? String.join(" ", failure.lines())
                : Response.messageOf(failure.problem().as(ProblemView.class));
        return reason.endsWith(".") ? reason : reason + ".";
    }
}
