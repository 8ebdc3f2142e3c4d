package io.quarkiverse.raftconfig.rest.properties;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MemoryBudget;
import io.quarkiverse.raftconfig.rest.http.MemoryClaim;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestTimeout;
import io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;

/**
 * The parameters and headers of a write.
 *
 * @param comment why the change is made, unless the body says it
 */
public record WriteRequest(Caller caller, MemoryClaim memory, Precondition precondition, @Nullable String idempotencyKey,
        WriteChoices choices, @Nullable String comment, WriteTiming timing) {

    private static final Pattern IDEMPOTENCY_KEY = Pattern.compile("[ -~]{1,255}");

    /** Reads what {@code route} takes. A response lists the violations in this order. */
    public static WriteRequest of(ApiCall call, WriteRoute route) {
        boolean isDryRun = "true".equals(call.oneOf("dryRun", "true", "false"));
        TrialReport trial = WriteTiming.readTrial(call, route, isDryRun);
        Precondition precondition = Precondition.of(call);
        String key = idempotencyKey(call);
        WriteTiming.Await await = WriteTiming.readAwait(call, route);
        WriteChoices choices = WriteChoices.of(call, route, isDryRun);
        String comment = route.has(Capability.COMMENT) ? call.checks().comment(call.get("comment")) : null;
        WriteTiming timing = new WriteTiming(call.timeout(), trial, WriteTiming.readSchedule(call, route, trial), await);
        if (precondition.isForNew() && !route.has(Capability.IF_NONE_MATCH)) {
            call.checks().addViolation("ifNoneMatch", "is only supported for writes of one property");
        }
        return new WriteRequest(Caller.of(call), call.memory(), precondition, key, choices, comment, timing);
    }

    /** Different callers can use the same key without a conflict. */
    private static @Nullable String idempotencyKey(ApiCall call) {
        String key = call.checks().matching(IDEMPOTENCY_KEY, "idempotencyKey", call.header("Idempotency-Key"),
                "must be 1 to 255 printable ASCII characters");
        return key == null ? null : StampedCommand.keyOf(Caller.of(call).name(), key);
    }

    /** A dry run without conditions. */
    static WriteRequest rehearsal(TimeLimits limits) {
        Caller caller = new Caller("", Rights.ALL, null);
        MemoryClaim memory = new MemoryBudget(Long.MAX_VALUE, Runnable::run).newClaim(caller::account);
        RequestTimeout timeout = new RequestTimeout(limits.request(), System.nanoTime());
        return new WriteRequest(caller, memory, Precondition.NONE, null,
                new WriteChoices(Set.of(Write.Option.DRY_RUN), Map.of()), null,
                new WriteTiming(timeout, null, WriteSchedule.NOW, WriteTiming.Await.NONE));
    }

    /** The same request, with the trial and the times of a proposal that it approves. */
    WriteRequest with(@Nullable TrialReport trial, WriteSchedule schedule) {
        return new WriteRequest(caller, memory, precondition, idempotencyKey, choices, comment,
                new WriteTiming(timing.timeout(), trial, schedule, timing.await()));
    }

    /** A write with the options of this request. */
    public Write write(WriteKind kind, Transaction transaction) {
        TrialReport trial = timing.trial();
        return Write.of(Write.Origin.HTTP, kind, transaction, timeLeft()).limitedTo(caller).scheduled(timing.schedule())
                .tried(trial == null ? null : trial.trial())
                .with(choices.options()).choosing(choices.ofRules())
                .with(Write.Option.UNCONDITIONAL, precondition.equals(Precondition.NONE));
    }

    /** A transaction by this caller, with the key of this request. */
    public Transaction transaction(@Nullable String why, List<Change> changes) {
        return new Transaction(caller.name(), why, idempotencyKey, changes);
    }

    /** {@code given}, or else {@code usual}. With approval=none there is no default, because the caller must give a reason. */
    public @Nullable String commentOrDefault(@Nullable String given, String usual) {
        return given == null && !skipsApproval() ? usual : given;
    }

    /** The comment in the query, or else that in the body. */
    @Nullable
    String commentOr(@Nullable String inBody) {
        if (inBody != null && comment != null) {
            throw Problem.invalid("comment", "must be either in the query or in the body");
        }
        return inBody == null ? comment : inBody;
    }

    public boolean isDryRun() {
        return choices.options().contains(Write.Option.DRY_RUN);
    }

    public boolean skipsApproval() {
        return choices.options().contains(Write.Option.WITHOUT_APPROVAL);
    }

    public boolean skipsTrial() {
        return choices.options().contains(Write.Option.WITHOUT_TRIAL);
    }

    /** Whether it has {@code If-Match: *}. */
    public boolean matchesAnyRevision() {
        return precondition.matchesAnyRevision();
    }

    /** The revision in {@code If-Match}; -1 without one. */
    public long matchedRevision() {
        return precondition.matchedRevision();
    }

    /** As {@link WriteTiming#timeLeft}. */
    public Duration timeLeft() {
        return timing.timeLeft();
    }
}
