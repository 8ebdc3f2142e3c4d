package io.quarkiverse.raftconfig.writes.steps;

import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.SecretOverwriteGuard;

/** A write that has succeeded or failed. Only {@link #report} gives its result, so none is missing in the audit log. */
public sealed interface EndedWrite extends Attempt {

    /**
     * Logs the write, and returns its result. Call this once, on a thread of the caller and never on the loop of the node.
     *
     * @throws RuntimeException a {@link RaftConfigException}, a {@link RejectedWrite}, or that of {@link Write#rights}
     */
    CompletedWrite report();

    /** @param outcome of its command, with internal names; null if none was applied */
    record Succeeded(Write write, CompletedWrite result, @Nullable Outcome outcome) implements EndedWrite {

        /** Hides the secrets in {@code result}, and adds what the checks have found. */
        static Attempt of(CheckedWrite checked, CompletedWrite result, @Nullable Outcome outcome) {
            CombinedCheckResults checkResults = checked.checkResults().alsoPartlyChecked(checked.findings().partlyChecked());
            CompletedWrite shown = SecretWrites.shown(result, checked.write(), checked.context())
                    .with(checkResults, checked.startProblems()).withNotRehearsed(checked.call().notRehearsed());
            return new Succeeded(checked.write(), shown, outcome);
        }

        @Override
        public CompletedWrite report() {
            WriteAudit.made(write, outcome);
            return result;
        }
    }

    /** @param write as far as it was resolved */
    record Failed(Write write, Throwable cause) implements EndedWrite {

        static Attempt of(Write write, Throwable failure) {
            return new Failed(write, RequestFailedException.unwrapped(failure));
        }

        @Override
        public CompletedWrite report() {
            WriteAudit.failed(write, cause);
            switch (SecretOverwriteGuard.explained(cause, write)) {
                case RuntimeException failure -> throw failure;
                case Error error -> throw error;
                case Throwable other -> throw new CompletionException(other);
            }
        }
    }
}
