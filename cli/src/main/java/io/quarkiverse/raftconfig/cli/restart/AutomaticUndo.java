package io.quarkiverse.raftconfig.cli.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.FailedStartsReport;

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

    /** @param json the field {@code undo} of the output */
    private record Undo(Json json, List<String> lines) {
    }

    /** @param result the last response of a restart that has not completed */
    RestartOutcome after(Json result) {
        Optional<String> obstacle = obstacle(result);
        Undo undo = obstacle.isPresent() ? notMade(result, obstacle.get()) : undo(result);
        boolean isOnlySuspect = result.isTrue("firstStartFailed") && conditions.hasChangedValues()
                && conditions.otherCause().isEmpty();
        Json failedStart = result.at("failedStart");
        List<String> lines = new ArrayList<>(steps.explain(result));
        lines.addAll(isOnlySuspect ? FailedStartsReport.cause(failedStart)
                : FailedStartsReport.withRemedies(failedStart, context.commands().store()));
        if (!failedStart.isMissing() && !failedStart.has("lastGood") && !conditions.waitingNames().isEmpty()) {
            // Without a good start to compare with, the store names no suspects.
            lines.add("  It was restarted for " + String.join(", ", conditions.waitingNames()) + ".");
        }
        lines.addAll(undo.lines);
        if (undo.json.text("state").equals("undone") && result.has("brokenInstance")) {
            // The second restart takes minutes, and the user may interrupt it.
            context.terminal().note(lines);
            Json again = steps.completeFor(undo.json.at("response").at("revision"));
            return RestartOutcome.failed(result.with("undo", undo.json.with("restart", again)), describe(result, again));
        }
        return RestartOutcome.failed(result.with("undo", undo.json), lines);
    }

    private Optional<String> obstacle(Json result) {
        if (!conditions.hasChangedValues()) {
            return Optional.of("the write has changed no value");
        } else if (result.text("state").equals("unknown")) {
            return Optional.of("the result of the restart is not known");
        } else if (!result.text("state").equals("failed")) {
            return Optional.of("no instance has reported a failed start");
        } else if (!result.isTrue("firstStartFailed")) {
            List<String> untried = result.texts("untriedNames");
            return Optional.of("the failed start may have another cause" + (untried.isEmpty() ? ""
                    : ": no running instance has started with the present value of " + String.join(", ", untried)));
        } else if (!isAllowed) {
            return Optional.of("the command never undoes an undo, a rollback or an approval by itself");
        }
        return conditions.otherCause().or(conditions::harm);
    }

    private Undo notMade(Json result, String reason) {
        Json json = Json.EMPTY.with("state", "not-made").with("reason", reason);
        if (!conditions.hasChangedValues()) {
            return new Undo(json, List.of());
        }
        return offering(json, SUSPICIOUS.contains(result.text("state")) ? notUndone(reason + ".")
                : "The command has not undone revision " + revision + ".");
    }

    private Undo undo(Json result) {
        Json response;
        try {
            response = context.store().sendDespiteOutage(request()).json();
        } catch (CommandFailure failure) {
            return failed(failure);
        }
        if (response.has("proposal")) {
            return offering(Json.EMPTY.with("state", "proposed").with("response", response),
                    "Revision " + revision + " is not undone yet, because a second person must approve the undo: "
                            + context.commands().approve(response.at("proposal").text("revision")));
        }
        return new Undo(Json.EMPTY.with("state", "undone").with("response", response), List.of("Revision "
                + response.text("revision") + " has undone revision " + revision + ". " + recovery(result)));
    }

    /** A supervisor only starts an instance that has ended. One that still runs needs another restart. */
    private static String recovery(Json result) {
        return result.has("brokenInstance") ? result.text("brokenInstance") + " still runs, so it is restarted again."
                : result.at("failedStart").list("starts").stream().map(it -> it.text("node")).findFirst()
                        .orElse("The instance") + " comes back by itself, with the earlier values.";
    }

    private List<String> describe(Json result, Json again) {
        return List.of(RestartSteps.isDone(again) ? "All instances use the earlier values."
                : result.text("brokenInstance") + " may still run with the undone values. "
                        + String.join(" ", steps.explain(again)));
    }

    /**
     * Unlike other writes, it leaves {@code unchecked} to the store, because an instance that fails to start checks nothing.
     */
    private Request request() {
        return new Request("POST", "undos").with("application", owner).with("comment", "The first start has failed")
                .idempotent().body(Json.EMPTY.with("revision", Long.valueOf(revision)));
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
        return new Undo(json.with("command", command), lines);
    }
}
