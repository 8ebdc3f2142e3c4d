package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.runtime.telemetry.WriteSpans;

/** The spans of writes on three nodes, over real sockets. */
@SuppressWarnings("try") // A scope is only opened and closed.
class WriteSpansTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> NAMES = List.of("a", "b", "c");

    private static final InMemorySpanExporter ENDED = InMemorySpanExporter.create();
    private static final OnLoop ON_LOOP = new OnLoop();
    private static final OpenTelemetrySdk SDK = OpenTelemetrySdk.builder().setTracerProvider(SdkTracerProvider.builder()
            .addSpanProcessor(ON_LOOP).addSpanProcessor(SimpleSpanProcessor.create(ENDED)).build()).build();

    @TempDir
    private static Path parent;
    private static LocalNodes nodes;
    private static String leader;
    private static String follower;

    /** Code of the application: notes the spans for which it was called on the loop of a node. */
    private static final class OnLoop implements SpanProcessor {
        private final Set<String> spans = ConcurrentHashMap.newKeySet();

        private void note(String span) {
            if (NAMES.stream().anyMatch(name -> nodes.node(name).isOnLoop())) {
                spans.add(span);
            }
        }

        @Override
        public void onStart(Context context, ReadWriteSpan span) {
            note(span.getName());
        }

        @Override
        public boolean isStartRequired() {
            return true;
        }

        @Override
        public void onEnd(ReadableSpan span) {
            note(span.getName());
        }

        @Override
        public boolean isEndRequired() {
            return true;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        nodes = new LocalNodes(parent).toleratingStalls();
        nodes.found();
        nodes.write("a", "first");
        for (String name : NAMES) {
            nodes.node(name).times().traceWith(new WriteSpans(name, nodes.node(name)::isOnLoop, () -> SDK));
        }
        leader = nodes.leader("a");
        follower = NAMES.stream().filter(name -> !name.equals(leader)).findFirst().orElseThrow();
    }

    @AfterAll
    static void stop() {
        nodes.close();
        SDK.close();
    }

    @BeforeEach
    void forget() {
        ENDED.reset();
    }

    @Test
    void aForwardedWriteIsOneTraceUpToTheCommit() throws Exception {
        // when a follower gets a write in a request
        Span request = SDK.getTracer("test").spanBuilder("request").startSpan();
        Outcome.Applied applied;
        try (Scope scope = request.makeCurrent()) {
            applied = (Outcome.Applied) write(follower, Expectation.none(), 60_000);
        }

        // then the write is below the request, and the commit by the leader below the write
        List<SpanData> spans = spans(2);
        SpanData write = spans.stream().filter(span -> span.getKind() == SpanKind.CLIENT).findFirst().orElseThrow();
        SpanData commit = spans.stream().filter(span -> span.getKind() == SpanKind.SERVER).findFirst().orElseThrow();
        assertThat(write.getName()).isEqualTo("raft-config write");
        assertThat(write.getParentSpanContext()).isEqualTo(request.getSpanContext());
        assertThat(commit.getName()).isEqualTo("raft-config commit");
        assertThat(commit.getParentSpanId()).isEqualTo(write.getSpanId());
        assertThat(commit.getTraceId()).isEqualTo(request.getSpanContext().getTraceId());
        assertThat(text(write, "raft.config.node")).isEqualTo(follower);
        assertThat(text(commit, "raft.config.node")).isEqualTo(leader);
        assertThat(commit.getAttributes().get(AttributeKey.longKey("raft.config.index"))).isPositive();
        assertThat(spans).allSatisfy(span -> {
            assertThat(text(span, "raft.config.outcome")).isEqualTo("applied");
            assertThat(span.getAttributes().get(AttributeKey.longKey("raft.config.revision"))).isEqualTo(applied.revision());
            assertThat(span.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
            assertThat(span.toString()).doesNotContain("greeting", "hello");
        });
        assertThat(ON_LOOP.spans).isEmpty();
    }

    @Test
    void aWriteThroughTheLeaderIsOneSpan() throws Exception {
        // when a write does not meet its expectation
        assertThat(write(leader, Expectation.absent(), 60_000)).isInstanceOf(Outcome.Mismatch.class);

        // then that is no error
        SpanData write = spans(1).getFirst();
        assertThat(text(write, "raft.config.outcome")).isEqualTo("rejected");
        assertThat(write.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
    }

    @Test
    void aFailureIsAnError() {
        // when there is no time to ask the leader
        assertThatThrownBy(() -> write(follower, Expectation.none(), 0)).hasMessageContaining("no leader");

        // then the span has the reason
        SpanData write = spans(1).getFirst();
        assertThat(write.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
        assertThat(text(write, "error.type")).isEqualTo("no_leader");
    }

    @Test
    void aWriteThatIsNotSampledHasNoSpanOnAnyNode() throws Exception {
        // given a request whose trace is not sampled
        Span request = Span.wrap(SpanContext.create("0af7651916cd43dd8448eb211c80319c",
                "b7ad6b7169203331", TraceFlags.getDefault(),
                TraceState.getDefault()));

        // when it writes, and then another one does
        try (Scope scope = request.makeCurrent()) {
            write(follower, Expectation.none(), 60_000);
        }
        write(follower, Expectation.none(), 60_000);

        // then only the other one has spans
        assertThat(spans(2)).noneMatch(span -> span.getTraceId().equals(request.getSpanContext().getTraceId()));
    }

    private static Outcome write(String through, Expectation expectation, long timeoutMillis) throws Exception {
        Transaction transaction = new Transaction("test", null, null,
                List.of(new Transaction.Change("greeting", "hello", expectation)));
        return nodes.raft(through).propose(transaction, timeoutMillis).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Those of the nodes, once there are {@code count}. */
    private static List<SpanData> spans(int count) {
        await().atMost(PATIENCE).until(() -> ended().count() >= count);
        assertThat(ended()).hasSize(count);
        return ended().toList();
    }

    private static Stream<SpanData> ended() {
        return ENDED.getFinishedSpanItems().stream();
    }

    private static String text(SpanData span, String attribute) {
        return String.valueOf(span.getAttributes().get(AttributeKey.stringKey(attribute)));
    }
}
