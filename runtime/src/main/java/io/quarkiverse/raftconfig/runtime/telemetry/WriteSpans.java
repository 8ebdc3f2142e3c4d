package io.quarkiverse.raftconfig.runtime.telemetry;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.cluster.ports.TraceContext;
import io.quarkiverse.raftconfig.cluster.ports.WriteTracer;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InstanceHandle;

/**
 * The spans of writes in OpenTelemetry. See docs/reference/metrics.md. Only an application with OpenTelemetry loads this class.
 * <p>
 * Span processors and samplers may be code of the application, which must not run on the loop of the node. So the loop only
 * notes the time, and another thread ends the spans.
 */
public final class WriteSpans implements WriteTracer {
    /** The most spans that wait for their end. If a span processor is too slow, more are dropped. */
    private static final int ENDING_MAX = 10_000;
    private static final AttributeKey<String> NODE = AttributeKey.stringKey("raft.config.node");
    private static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("raft.config.outcome");
    private static final AttributeKey<Long> REVISION = AttributeKey.longKey("raft.config.revision");
    private static final AttributeKey<Long> INDEX = AttributeKey.longKey("raft.config.index");
    private static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");

    private final String node;
    private final BooleanSupplier onLoop;
    private final Supplier<OpenTelemetry> openTelemetry;
    private final Executor ending;
    private volatile io.opentelemetry.api.trace.@Nullable Tracer tracer;

    /**
     * @param onLoop whether the current thread is the loop of the node
     * @param openTelemetry is first called for the first span
     */
    public WriteSpans(String node, BooleanSupplier onLoop, Supplier<OpenTelemetry> openTelemetry) {
        this.node = node;
        this.onLoop = onLoop;
        this.openTelemetry = openTelemetry;
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        ThreadPoolExecutor one = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(ENDING_MAX),
                task -> {
                    Thread thread = NodeThreads.daemon("raft-config-traces", task);
                    thread.setContextClassLoader(application);
                    return thread;
                }, new ThreadPoolExecutor.DiscardPolicy());
        one.allowCoreThreadTimeOut(true);
        this.ending = task -> {
            try {
                one.execute(task);
            } catch (OutOfMemoryError noThread) {
                // A span is not worth the write, which ends on the loop.
            }
        };
    }

    /** For the OpenTelemetry of the application, which may be switched off. */
    public static WriteSpans ofApplication(EmbeddedNode node) {
        return new WriteSpans(node.status().identity().nodeId().value(), node::isOnLoop, () -> {
            InstanceHandle<OpenTelemetry> handle = Arc.container().instance(OpenTelemetry.class);
            return handle.isAvailable() ? handle.get() : OpenTelemetry.noop();
        });
    }

    @Override
    public Span write() {
        if (onLoop.getAsBoolean()) {
            return Span.NONE;
        }
        var span = builder("raft-config write", SpanKind.CLIENT).startSpan();
        return span.isRecording() ? new Write(span) : Span.NONE;
    }

    @Override
    public Span commit(TraceContext write) {
        Instant begun = Instant.now();
        return (outcome, result, index) -> {
            Instant ended = Instant.now();
            ending.execute(() -> {
                Context parent = W3CTraceContextPropagator.getInstance().extract(Context.root(), write, Headers.INSTANCE);
                var span = builder("raft-config commit", SpanKind.SERVER).setParent(parent).setStartTimestamp(begun)
                        .startSpan();
                end(span, outcome, result, index, ended);
            });
        };
    }

    @Override
    public Executor withTrace(Executor executor) {
        return Context.current().wrap(executor);
    }

    private SpanBuilder builder(String name, SpanKind kind) {
        var current = tracer;
        if (current == null) {
            current = openTelemetry.get().getTracer("io.quarkiverse.raftconfig");
            tracer = current;
        }
        return current.spanBuilder(name).setSpanKind(kind).setAttribute(NODE, node);
    }

    /** No message of a failure: it could name properties. */
    private static void end(io.opentelemetry.api.trace.Span span, String outcome, @Nullable Outcome result, long index,
            Instant ended) {
        span.setAttribute(OUTCOME, outcome);
        switch (result) {
            case Outcome.Applied applied -> span.setAttribute(REVISION, applied.revision());
            case Outcome.RolledBack rolledBack -> span.setAttribute(REVISION, rolledBack.revision());
            case null -> span.setAttribute(ERROR_TYPE, outcome).setStatus(StatusCode.ERROR);
            default -> {
            }
        }
        if (index > 0) {
            span.setAttribute(INDEX, index);
        }
        span.end(ended);
    }

    private final class Write implements Span {
        private final io.opentelemetry.api.trace.Span span;

        Write(io.opentelemetry.api.trace.Span span) {
            this.span = span;
        }

        @Override
        public TraceContext context() {
            Map<String, String> headers = new HashMap<>();
            W3CTraceContextPropagator.getInstance().inject(Context.root().with(span), headers, Map::put);
            return new TraceContext(headers.getOrDefault(Headers.PARENT, ""), headers.getOrDefault(Headers.STATE, ""));
        }

        @Override
        public void end(String outcome, @Nullable Outcome result, long index) {
            Instant ended = Instant.now();
            ending.execute(() -> WriteSpans.end(span, outcome, result, index, ended));
        }
    }

    /** Reads a {@link TraceContext} as HTTP headers. */
    private enum Headers implements TextMapGetter<TraceContext> {
        INSTANCE;

        private static final String PARENT = "traceparent";
        private static final String STATE = "tracestate";

        @Override
        public Iterable<String> keys(TraceContext context) {
            return List.of(PARENT, STATE);
        }

        @Override
        public @Nullable String get(@Nullable TraceContext context, String name) {
            return context == null ? null
                    : name.equals(PARENT) ? context.parent() : name.equals(STATE) ? context.state() : null;
        }
    }
}
