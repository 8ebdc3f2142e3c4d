package io.quarkiverse.raftconfig.it.twins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

/** Cases for which a plain twin is no judge, because it would not start, or has nothing to compare. */
class TrueAnswersIT {

    private static final List<String> TRIED = List.of("filter.tenant", "per-request.path");

    private static Twin safe;

    @BeforeAll
    static void start() throws Exception {
        safe = Twin.live("safe", Map.of("matcher.pattern", "(deployed",
                "quarkus.raft-config.names.trial", String.join(",", TRIED)));
    }

    @AfterAll
    static void stop() {
        safe.close();
    }

    @Test
    void aValueThatABeanHasRejectedIsNotInUse() throws Exception {
        safe.write("matcher.pattern", "good", "await=applied");

        JsonNode response = safe.write("matcher.pattern", "[A-Z(", "await=applied&broken=accept");

        assertThat(response.path("appliedOn")).isEmpty();
        assertThat(response.path("rejectedBy").toString()).contains("Readers$Matcher");
        assertThat(safe.effective().path("properties")).filteredOn(it -> it.path("name").asText().equals("matcher.pattern"))
                .singleElement().satisfies(it -> {
                    assertThat(it.path("effective").asBoolean(true)).isFalse();
                    assertThat(it.path("rejectedBy").toString()).contains("Readers$Matcher");
                });
        assertThat(safe.behavior()).containsEntry("matcher.pattern", "good");
    }

    @Test
    void aBeanKeepsItsInstanceIfARemovalUncoversABadValue() throws Exception {
        safe.write("matcher.pattern", "good", "await=applied");

        JsonNode response = safe.write("matcher.pattern", null, "await=applied&broken=accept");

        assertThat(safe.behavior()).containsEntry("matcher.pattern", "good");
        assertThat(safe.status().path("stale").toString()).contains("Readers$Matcher");
        await().atMost(Twin.PATIENCE).untilAsserted(() -> assertThat(safe.log())
                .contains("Readers$Matcher can't use the values of revision " + response.path("revision")));
    }

    @Test
    void aNewNameArrivesAlthoughAnotherSourceFails() throws Exception {
        assertThat(safe.behavior()).containsEntry("scoped.features.new", "[]");

        safe.letSourceFail(true);
        try {
            safe.write("scoped.features.unlucky", "on", "await=applied");
        } finally {
            safe.letSourceFail(false);
        }

        assertThat(safe.events()).contains("the source fails");
        assertThat(safe.behavior()).containsEntry("scoped.features.new", "[scoped.features.unlucky]");
    }

    @Test
    void whatAClientUsesAtOnceNeedsItsTrial() throws Exception {
        for (String name : TRIED) {
            JsonNode response = safe.write(name, "untried", "");

            assertThat(response.path("status").asInt()).as("%s", response).isEqualTo(422);
            assertThat(response.toString()).contains("trial");
        }
    }

    @Test
    void theLimitsOfCaffeineAreLiveOnlyForItsCaches() throws Exception {
        assertThat(effect("quarkus.cache.caffeine.prices.maximum-size")).isEqualTo("live");
        assertThat(effect("quarkus.cache.caffeine.shared.maximum-size").equals("live"))
                .isEqualTo(!Change.HAS_MESSAGING_AND_REDIS);
    }

    private static String effect(String name) throws Exception {
        return safe.write(name, "100", "dryRun=true").path("effect").asText();
    }
}
