package io.quarkiverse.raftconfig.cluster.ports;

import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/**
 * Passes the durations of a node's work to the application's metrics and traces. Measures nothing until there are any.
 * Thread-safe.
 */
public final class WorkTimeMetrics {
    private volatile @Nullable Recorder recorder;
    private volatile WriteTracer tracer = WriteTracer.NONE;

    public enum Work {
        /** Made writes durable, with one sync of the disk. */
        DISK_SYNC,
        SNAPSHOT,
        /** A write, from the request to its outcome. */
        WRITE,
        /** A linearizable read, from the request to its outcome. */
        READ,
        /** A ping of a peer, and its answer. */
        ROUND_TRIP
    }

    /** Called on any thread of the node; must neither block nor throw. */
    @FunctionalInterface
    public interface Recorder {
        /** @param detail the outcome of a write or read, or the node id of the peer; empty for other work */
        void took(Work work, String detail, long nanos);
    }

    public void recordWith(Recorder recorder) {
        this.recorder = recorder;
    }

    public void traceWith(WriteTracer tracer) {
        this.tracer = tracer;
    }

    public WriteTracer tracer() {
        return tracer;
    }

    /**
     * The outcome of a write, for metrics and traces: {@code applied}, {@code rejected}, or the reason of the failure.
     *
     * @param result null if the write failed
     */
    public static String outcome(@Nullable Outcome result, @Nullable Throwable failure) {
        if (result == null) {
            return reason(failure);
        }
        return result instanceof Outcome.Applied || result instanceof Outcome.RolledBack || result instanceof Outcome.PartTaken
                || result instanceof Outcome.Restored ? "applied" : "rejected";
    }

    public static String reason(@Nullable Throwable failure) {
        Throwable cause = RequestFailedException.cause(failure);
        if (cause instanceof RejectedWrite rejected) {
            // These labels are released.
            return rejected.reason() == RejectedWrite.Reason.UNCHECKED ? "no_leader" : "conflict";
        }
        return cause instanceof RequestFailedException failed ? failed.kind().name().toLowerCase(Locale.ROOT) : "failed";
    }

    /** Measures a write, and shows it in the trace of its caller. */
    public CompletionStage<Outcome> write(Function<WriteTracer.Span, CompletionStage<Outcome>> write) {
        long begun = begin();
        WriteTracer.Span span = tracer.write();
        return write.apply(span).whenComplete((result, failure) -> {
            String outcome = outcome(result, failure);
            end(Work.WRITE, outcome, begun);
            span.end(outcome, result, 0);
        });
    }

    public <T> CompletionStage<T> read(Supplier<CompletionStage<T>> read) {
        long begun = begin();
        return read.get()
                .whenComplete((state, failure) -> end(Work.READ, failure != null ? reason(failure) : "answered", begun));
    }

    /** To be called when work begins. Returns what {@link #end} needs. */
    public long begin() {
        return recorder == null ? 0 : System.nanoTime();
    }

    public void end(Work work, String detail, long begun) {
        Recorder current = recorder;
        if (current != null && begun != 0) {
            current.took(work, detail, System.nanoTime() - begun);
        }
    }
}
