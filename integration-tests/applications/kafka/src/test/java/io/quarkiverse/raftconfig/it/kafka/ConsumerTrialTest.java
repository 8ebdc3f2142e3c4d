package io.quarkiverse.raftconfig.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;

/** A trial notices a value that breaks a Kafka consumer, although all HTTP requests succeed. */
@QuarkusTest
@WithTestResource(Broker.class)
class ConsumerTrialTest {
    private static final WriteOptions TRIED = WriteOptions.DEFAULTS.withTrial(Duration.ofSeconds(20));

    @Inject
    ConfigStore store;

    @Inject
    Parcels parcels;

    @TestHTTPResource("/parcels")
    URI uri;

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService customers = Executors.newSingleThreadScheduledExecutor();

    @Test
    void aWrongValueForAConsumerIsNotWritten() {
        // given customers whose parcels are consumed
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request = HttpRequest.newBuilder(uri).POST(BodyPublishers.noBody()).build();
        Set<Integer> statuses = ConcurrentHashMap.newKeySet();
        var _ = customers.scheduleWithFixedDelay(
                () -> statuses.add(http.sendAsync(request, BodyHandlers.discarding()).join().statusCode()), 0, 200,
                TimeUnit.MILLISECONDS);
        await().atMost(Duration.ofMinutes(3)).until(parcels::areConsumed);

        // then a good value is written
        assertThat(store.put("parcels.box-size", "3", TRIED).value()).isEqualTo("3");

        // but not one with which a consumer logs an error for each message
        assertThatThrownBy(() -> store.put("parcels.box-size", "0", TRIED)).isInstanceOf(Refused.class)
                .hasMessageContaining("logger io.smallrye.reactive.messaging").hasMessageNotContaining("by zero")
                .satisfies(it -> System.out.println(it.getMessage()));

        // nor one with which a consumer stops at the first message
        assertThatThrownBy(() -> store.put("parcels.bill-size", "0", TRIED)).isInstanceOf(Refused.class)
                .hasMessageContaining("liveness check is DOWN").satisfies(it -> System.out.println(it.getMessage()));
        assertThat(store.list("parcels.")).singleElement().satisfies(it -> assertThat(it.value()).isEqualTo("3"));
        assertThat(statuses).containsExactly(204);
    }
}
