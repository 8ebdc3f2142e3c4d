package io.quarkiverse.raftconfig.rest.monitoring;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** An application with {@code quarkus-opentelemetry} shows writes in its traces, without a setting of this extension. */
@Tag("applications")
class TracesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(SpanReceiver.class, Ports.class))
            .setForcedDependencies(
                    List.of(Dependency.of("io.quarkus", "quarkus-opentelemetry", Version.getVersion())))
            .overrideRuntimeConfigKey("quarkus.otel.exporter.otlp.endpoint", "http://127.0.0.1:" + Ports.free())
            .overrideRuntimeConfigKey("quarkus.otel.exporter.otlp.protocol", "http/protobuf")
            .overrideRuntimeConfigKey("quarkus.otel.bsp.schedule.delay", "100ms");

    @ConfigProperty(name = "quarkus.otel.exporter.otlp.endpoint")
    URI endpoint;

    @Test
    void aWriteIsBelowItsRequest() throws Exception {
        try (SpanReceiver receiver = new SpanReceiver(endpoint)) {
            // when there are writes by the HTTP API, of which some first read the state on another thread
            given().contentType("text/plain").body("1").put("/raft-config/v1/properties/shop.a").then().statusCode(201);
            given().contentType("text/plain").header("If-None-Match", "*").body("1").put("/raft-config/v1/properties/shop.b")
                    .then().statusCode(201);

            // then the span of each write is below the one of its request
            await().atMost(PATIENCE).until(() -> writes(receiver).size() == 2 && requests(receiver).size() == 2);
            assertThat(writes(receiver)).allSatisfy(write -> assertThat(requests(receiver))
                    .anySatisfy(request -> {
                        assertThat(request.id()).isEqualTo(write.parent());
                        assertThat(request.trace()).isEqualTo(write.trace());
                    }));
            assertThat(writes(receiver)).extracting(SpanReceiver.Span::parent).doesNotHaveDuplicates();
        }
    }

    private static List<SpanReceiver.Span> writes(SpanReceiver receiver) {
        return receiver.spans().stream().filter(span -> span.name().equals("raft-config write")).toList();
    }

    private static List<SpanReceiver.Span> requests(SpanReceiver receiver) {
        return receiver.spans().stream().filter(span -> span.name().startsWith("PUT ")).toList();
    }
}
