package io.quarkiverse.raftconfig.writes.steps;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoreCapacity;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Sends a backup that has passed its rules to an empty cluster, in parts. It is restored completely or not at all. */
public record BackupRestorer(RetryingNodeClient nodeClient, WriteValidator validator) {
    /** Only the last part can fail with {@link OutcomeUnknown}: nothing is restored before it. */
    CompletableFuture<Attempt> restore(Backup backup, CheckedWrite checked) {
        List<RestorePart> parts = partsOf(backup, _ -> UUID.randomUUID().toString(), checked.context().stored(),
                validator.limits().store());
        CompletableFuture<CompletedWrite> restored = checked.write().is(Write.Option.DRY_RUN)
                ? CompletableFuture.completedFuture(CompletedWrite.of(new Outcome.Restored(backup.revision())))
                : put(parts, 0, checked.call());
        return restored.thenApply(result -> EndedWrite.Succeeded.of(checked, result, null));
    }

    /**
     * The commands that restore {@code backup} into {@code state}.
     *
     * @param id names the restore of a backup. Parts with the same id complete each other
     * @throws RejectedWrite if the store has data
     * @throws LimitExceeded if the backup does not fit
     */
    public static List<RestorePart> partsOf(Backup backup, Function<Backup, String> id, PublishedState state,
            StoreLimits limits) {
        requireEmpty(state);
        Backup restored = backup.with(backup.state().formerClusters().with(backup.clusterId()));
        List<RestorePart> parts = restored.parts(id.apply(restored));
        String full = new StoreCapacity(limits).refusal(parts.getFirst(), state);
        if (full != null) {
            throw new LimitExceeded(LimitExceeded.Kind.STORE_FULL, full);
        }
        return parts;
    }

    static void requireEmpty(PublishedState state) {
        if (!state.isFresh()) {
            throw RejectedWrite
                    .conflict(text(Outcome.NotRestored.Reason.NOT_FRESH) + ": it is at revision " + state.revision());
        }
    }

    /** Sends the part with this number and those after it. */
    private CompletableFuture<CompletedWrite> put(List<RestorePart> parts, int number, WriteCall call) {
        boolean last = number == parts.size() - 1;
        return nodeClient.proposing(parts.get(number), call.deadline()).exceptionally(failure -> {
            RuntimeException cause = RetryingNodeClient.apiException(failure);
            throw last || !(cause instanceof OutcomeUnknown) ? cause
                    : new NoLeader(cause.getMessage() + "; nothing was restored, because not all parts were sent");
        }).thenComposeAsync(outcome -> {
            if (outcome instanceof Outcome.Restored) {
                validator.encryption().broughtBack("the restored backup", nodeClient.node().state());
                return CompletableFuture.completedFuture(CompletedWrite.of(outcome));
            } else if (outcome instanceof Outcome.NotRestored not) {
                throw RejectedWrite.conflict(text(not.reason()));
            } else if (last) {
                throw new IllegalStateException("the last part of a restore was answered with " + outcome);
            }
            return put(parts, number + 1, call);
        }, call.others());
    }

    private static String text(Outcome.NotRestored.Reason reason) {
        return switch (reason) {
            case NOT_FRESH -> "a backup can only be restored into an empty cluster, and this cluster already has data";
            case INTERRUPTED -> "another restore was started, which ended this one";
            case MALFORMED -> "the backup can't be read";
        };
    }
}
