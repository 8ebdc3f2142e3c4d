package io.quarkiverse.raftconfig.cluster.ports;

import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.Outcome;

/** Shows writes in the application's traces. */
public interface WriteTracer {
    /** For an application without traces: does nothing. */
    WriteTracer NONE = new WriteTracer() {
    };

    /**
     * Begins the span of a write through this node, in the current trace of this thread. A write that begins on the loop has no
     * span: the application's span processors must not run there.
     */
    default Span write() {
        return Span.NONE;
    }

    /**
     * Begins the span in which this node, as the leader, commits a write of another node. Called on the loop.
     *
     * @param write the span of the other node
     */
    default Span commit(TraceContext write) {
        return Span.NONE;
    }

    /** The same executor, but its tasks continue the current trace of this thread. */
    default Executor withTrace(Executor executor) {
        return executor;
    }

    /** A span that has begun. Called on the loop; runs no code of the application there. */
    interface Span {
        Span NONE = (outcome, result, index) -> {
        };

        /** For the span of the leader; null if the write is not in a trace. */
        default @Nullable TraceContext context() {
            return null;
        }

        /**
         * Called once.
         *
         * @param outcome see {@link WorkTimeMetrics#outcome}
         * @param result null if the write failed
         * @param index of the entry in the log; 0 if it is not known
         */
        void end(String outcome, @Nullable Outcome result, long index);
    }
}
