package io.quarkiverse.raftconfig.cli.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.FailedStartsView;
import io.quarkiverse.raftconfig.api.applications.RestartView;
import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.FailedStartsReport;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;

/**
 * Undoes a write whose value has stopped the first start, or says why it stays. It is an ordinary undo with the rights of the
 * caller, so the store rejects it if somebody has changed one of the properties since.
 */
final class AutomaticUndo {

    /** The ends after which a user may expect an undo. */
    private static final Set<String> SUSPICIOUS = Set.of("failed", "timed-out", "unknown");

    private final RestartContext context;
    private final RestartSteps steps;
    private final UndoConditions conditions;
    private final boolean isAllowed;
    private final String revision;
    /** For {@code --app}, which makes the store reject the undo of a revision with other names. */
    private final @Nullable String owner;

    /** @param isAllowed false for a kind of write that is never undone unasked */
    AutomaticUndo(RestartContext context, RestartSteps steps, UndoConditions conditions, boolean isAllowed) {
        this.steps = steps;
        this.context = context;
        this.conditions = conditions;
        this.isAllowed = isAllowed;
        this.revision = conditions.revision();
        String application = context.application();
        this.owner = application != null && conditions.isOwnedBy(application) ? application : null;
    }

    /**
     * @param json the field {@code undo} of the output
     * @param revision that has undone the write; null if there is none
     */
    private record Undo(Json json, List<String> lines, @Nullable Long revision) {
    }

    /** @param last response of a restart that has not completed */
    RestartOutcome after(Received<RestartView> last) {
        RestartView result = last.value();
        Optional<String> obstacle = obstacle(result);
        Undo undo = obstacle.isPresent() ? notMade(result, obstacle.get()) : undo(result);
        boolean isOnlySuspect = result.firstStartFailed() && conditions.hasChangedValues()
                && conditions.otherCause().isEmpty();
        FailedStartsView failedStart = result.failedStart();
        List<String> lines = new ArrayList<>(steps.explain(result));
        lines.addAll(isOnlySuspect ? FailedStartsReport.cause(failedStart)
                : FailedStartsReport.withRemedies(failedStart, steps.running().ofMembers(), context.commands().store()));
        if (failedStart != null && failedStart.lastGood() == null && !conditions.waitingNames().isEmpty()) {
            // Without a good start to compare with, the store names no suspects.
            lines.add("  It was restarted for " + String.join(", ", conditions.waitingNames()) + ".");
        }
        lines.addAll(undo.lines);
        if (undo.revision != null && result.brokenInstance() != null) {
            // The second restart takes minutes, and the user may interrupt it.
            context.terminal().note(lines);
            Received<RestartView> again = steps.completeFor(undo.revision);
            return RestartOutcome.failed(last.json().with("undo", undo.json.with("restart", again.json())),
                    describe(result, again.value()));
        }
        return RestartOutcome.failed(last.json().with("undo", undo.json), lines);
    }

    private Optional<String> obstacle(RestartView result) {
        if (!conditions.hasChangedValues()) {
            return Optional.of("the write has changed no value");
        } else if (result.state().equals("unknown")) {
            return Optional.of("the result of the restart is not known");
        } else if (!result.state().equals("failed")) {
            return Optional.of("no instance has reported a failed start");
        } else if (!result.firstStartFailed()) {
            List<String> untried = result.untriedNames();
            return Optional.of("the failed start may have another cause" + (untried.isEmpty() ? ""
                    : ": no running instance has started with the present value of " + String.join(", ", untried)));
        } else if (!isAllowed) {
            return Optional.of("the command never undoes an undo, a rollback or an approval by itself");
        }
        return conditions.otherCause().or(conditions::harm);
    }

    private Undo notMade(RestartView result, String reason) {
        Json json = Json.EMPTY.with("state", "not-made").with("reason", reason);
        if (!conditions.hasChangedValues()) {
            return new Undo(json, List.of(), null);
        }
        return offering(json, SUSPICIOUS.contains(result.state()) ? notUndone(reason + ".")
                : "The command has not undone revision " + revision + ".");
    }

    private Undo undo(RestartView result) {
        WriteResponse response;
        try {
            response = WriteResponse.of(context.store().sendDespiteOutage(request()).json());
        } catch (CommandFailure failure) {
            return failed(failure);
        }
        if (response.proposal() != null) {
            return offering(Json.EMPTY.with("state", "proposed").with("response", response.json()),
                    "Revision " + revision + " is not undone yet, because a second person must approve the undo: "
                            + context.commands().approve(String.valueOf(response.proposal().revision())));
        }
        return new Undo(Json.EMPTY.with("state", "undone").with("response", response.json()),
                List.of("Revision " + response.revision() + " has undone revision " + revision + ". " + recovery(result)),
                response.revision());
    }

    /** A supervisor only starts an instance that has ended. One that still runs needs another restart. */
    private static String recovery(RestartView result) {
        return result.brokenInstance() != null ? result.brokenInstance() + " still runs, so it is restarted again."
                : Stream.ofNullable(result.failedStart()).flatMap(it -> it.starts().stream()).map(FailedStartsView.Start::node)
                        .findFirst()
                        .orElse("The instance") + " comes back by itself, with the earlier values.";
    }

    private List<String> describe(RestartView result, RestartView again) {
        return List.of(RestartSteps.isDone(again) ? "All instances use the earlier values."
                : result.brokenInstance() + " may still run with the undone values. "
                        + String.join(" ", steps.explain(again)));
    }

    /**
     * Unlike other writes, it leaves {@code unchecked} to the store, because an instance that fails to start checks nothing.
     */
    private Request request() {
        return new Request("POST", "undos").with("application", owner).with("comment", "The first start has failed")
                .idempotent().body(new WriteRequests.Undo(null, null, Long.parseLong(revision)));
    }

    private Undo failed(CommandFailure failure) {
        String reason = RestartSteps.reason(failure);
        if (failure.exitCode() == ExitCode.OUTCOME_UNKNOWN) {
            return offering(Json.EMPTY.with("state", "unknown").with("reason", reason), "It is not known whether revision "
                    + revision + " was undone. To check, run: " + context.commands().history(owner));
        }
        return offering(Json.EMPTY.with("state", "rejected").with("reason", reason).with("response", failure.problem()),
                notUndone("the undo has failed: " + reason));
    }

    private String notUndone(String reason) {
        return "Revision " + revision + " was not undone, because " + reason;
    }

    private Undo offering(Json json, String line) {
        String command = context.commands().undo(revision, owner);
        List<String> lines = new ArrayList<>(List.of(line, "To take it back: " + command));
        if (!conditions.isInHistory()) {
            lines.add("The revision could not be read. If the history no longer has it, set the earlier values instead.");
        }
        return new Undo(json.with("command", command), lines, null);
    }
}
