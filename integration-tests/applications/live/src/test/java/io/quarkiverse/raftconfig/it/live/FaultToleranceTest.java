package io.quarkiverse.raftconfig.it.live;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkus.test.junit.QuarkusTest;

@QuarkusTest
class FaultToleranceTest {
    private static final String METHOD = "quarkus.fault-tolerance.\"" + Quotes.class.getName() + "/fresh\".";

    @Inject
    Quotes quotes;

    @AfterEach
    void removeValues() {
        API.removeAll("fault-tolerance");
    }

    @Test
    void itsSettingsCanBeStoredAndWaitForARestart() {
        assertThat(quotes.fresh()).endsWith("after 3 attempts");
        Map<String, String> values = Map.of(METHOD + "retry.max-retries", "5", METHOD + "timeout.unit", "seconds",
                METHOD + "retry.jitter-unit", "micros", METHOD + "retry.enabled", "false",
                "quarkus.fault-tolerance.global.timeout.value", "700", "quarkus.fault-tolerance.enabled", "false");

        values.forEach((name, value) -> assertThat(API.set(name, value)).as(name).isEqualTo("restart"));

        assertThat(API.restartPending()).containsAll(values.keySet());
        assertThat(quotes.fresh()).endsWith("after 3 attempts");
    }

    @Test
    void aValueThatWouldPreventTheNextStartIsRejected() {
        API.put(METHOD + "timeout.value", "2s").expect(422);
        API.put(METHOD + "timeout.unit", "moments").expect(422);
        API.put(METHOD + "timeout.unit", "FOREVER").expect(422);
        assertThat(API.put(METHOD + "retry.max-retries", "-2").expect(422).body()).contains("Fault Tolerance for");
        assertThat(API.put("quarkus.fault-tolerance.global.retry.delay", "999999999").expect(422).body())
                .contains("Fault Tolerance for");
    }

    @Test
    void namesOfClassesAndNamesThatNoMethodReadsStayProtected() {
        for (String name : List.of(METHOD + "retry.retry-on", METHOD + "fallback.value", METHOD + "bulkhead.value",
                "quarkus.fault-tolerance.\"org.acme.Other/fresh\".retry.max-retries")) {
            assertThat(API.put(name, "1").expect(422).body()).contains("is protected");
        }
    }
}
