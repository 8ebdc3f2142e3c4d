package io.quarkiverse.raftconfig.it.starts;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

/** A native executable says the same about each generated write as a JVM. */
@Tag("native")
class SameVerdictsIT {

    private record Verdict(int status, List<String> effects, JsonNode violations) {
    }

    @Test
    void theStatusTheEffectsAndTheReasonsAreTheSame() throws Exception {
        try (Started jvm = Started.withStoreOnJvm(); Started executable = Started.withStore()) {
            // given two applications in use
            for (int i = 0; i < 5; i++) {
                assertThat(executable.observations()).as(executable.log()).isNotNull().hasSameSizeAs(jvm.observations());
            }

            SoftAssertions all = new SoftAssertions();
            for (Sample sample : Samples.all(Long.getLong("starts.seed", 1))) {
                all.assertThat(verdict(executable, sample)).as("%s", sample).isEqualTo(verdict(jvm, sample));
            }
            all.assertAll();
        }
    }

    private static Verdict verdict(Started store, Sample sample) throws Exception {
        HttpResponse<String> response = store.send("PATCH", "/raft-config/v1/properties?dryRun=true", sample.values());
        JsonNode body = Started.JSON.readTree(response.body());
        return new Verdict(response.statusCode(), body.findValuesAsText("effect"), body.path("violations"));
    }
}
