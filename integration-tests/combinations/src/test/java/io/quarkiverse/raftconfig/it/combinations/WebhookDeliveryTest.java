package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.it.combinations.Endpoints.Attempt;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent;
import io.quarkiverse.raftconfig.runtime.WiredNode;

/** Events arrive in order and at least once, whatever the endpoints and the leader do. */
class WebhookDeliveryTest {

    private static final long MINUTE = 60_000;

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final Endpoints endpoints = new Endpoints(installation);
    private final WiredNode member = installation.member();
    private final String orders = endpoints.add("orders", "standard");

    @Test
    void aNewLeaderGoesOnFromTheStoredProgressAndRepeatsEventsWithTheirIds() {
        // given an event whose progress is stored, one whose progress is not, and one that waits
        write("stored");
        installation.time().passMillis(2_000);
        write("delivered");
        endpoints.answer(orders, 503);
        write("waiting");

        // when
        installation.crash(installation.leader());
        endpoints.answer(orders, 204);
        installation.time().passMillis(10_000);

        // then
        assertThat(names(orders)).containsExactly("stored", "delivered", "delivered", "waiting");
        assertThat(endpoints.events(orders).get(2)).isEqualTo(endpoints.events(orders).get(1));
        assertThat(endpoints.events(orders)).extracting(WebhookEvent::id).noneMatch(id -> id.contains("."));
    }

    @Test
    void theProgressIsStoredAtMostOnceAMinuteAndOnlyAfterAnEvent() {
        // when the application writes for three minutes
        long before = installation.revision();
        for (int i = 0; i < 18; i++) {
            write("busy");
            installation.time().passMillis(9_800);
        }
        installation.time().passMillis(MINUTE);

        // then
        assertThat(installation.revision() - before - 18).isEqualTo(4);
        assertThat(endpoints.events(orders)).hasSize(18);

        // when only another application writes, then nothing is stored
        long other = installation.json(member, put("%billing.x", 1)).get("revision").asLong();
        installation.time().passMillis(10 * MINUTE);
        assertThat(installation.revision()).isEqualTo(other);
    }

    @Test
    void anEndpointThatHangsDelaysNeitherAnotherOneNorAWrite() {
        // given
        String other = endpoints.add("orders", "standard");
        endpoints.hang(orders);
        Instant began = installation.now();

        // when
        Stream.of("a", "b", "c").forEach(this::write);

        // then
        assertThat(names(other)).containsExactly("a", "b", "c");
        assertThat(Duration.between(began, installation.now())).isLessThan(Duration.ofSeconds(1));

        // and any member shows its result, once its timeout has passed
        installation.time().passMillis(20_000);
        assertThat(listed(orders).get("state").asText()).isEqualTo("failing");
        assertThat(listed(orders).at("/lastResult/error").asText()).isEqualTo("timeout");
        assertThat(listed(other).get("state").asText()).isEqualTo("active");
    }

    @Test
    void retriesWaitLongerEachTimeAndAsLongAsTheEndpointAsks() {
        // when an endpoint fails for half an hour
        endpoints.answer(orders, 500);
        write("a");
        write("b");
        installation.time().passMillis(15 * MINUTE);
        endpoints.answer(orders, 429, Duration.ofMinutes(20));
        installation.time().passMillis(15 * MINUTE);
        endpoints.answer(orders, 204);
        installation.time().passMillis(15 * MINUTE);

        // then
        assertThat(secondsBetweenAttempts(orders)).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 300L, 300L, 1200L,
                0L);
        assertThat(names(orders)).containsExactly("a", "b");
    }

    @Test
    void aChatGetsOneMessageASecond() {
        String chat = endpoints.add("orders", "slack");

        Stream.of("a", "b", "c").forEach(this::write);
        installation.time().passMillis(5_000);

        assertThat(secondsBetweenAttempts(chat)).containsExactly(1L, 1L);
    }

    @Test
    void anEndpointThatIsGoneGetsNothingUntilATestSucceeds() {
        // given an endpoint that has returned 410, also to an earlier leader
        endpoints.answer(orders, 410);
        write("a");
        installation.time().passMillis(MINUTE);
        installation.crash(installation.leader());
        installation.time().passMillis(10 * MINUTE);
        assertThat(endpoints.attempts(orders)).hasSize(1);

        // when a test fails, then it stays off
        endpoints.answer(orders, 500);
        assertThat(test().toString()).contains("\"ok\":false", "\"status\":500");
        assertThat(listed(orders).get("state").asText()).isEqualTo("off");

        // when a test succeeds, then it gets what it has missed
        endpoints.answer(orders, 204);
        assertThat(test().get("ok").asBoolean()).isTrue();
        installation.time().passMillis(2_000);
        assertThat(endpoints.summaries(orders)).containsExactly("webhook.tested", "properties.changed [\"a\"]");
    }

    @Test
    void anEndpointThatHasMissedMoreThanTheHistoryHasGetsOneEventThatSaysSo() {
        // given
        endpoints.answer(orders, 503);
        write("lost");
        installation.dropHistory();
        write("skipped");
        installation.time().passMillis(5 * MINUTE);

        // when it is back, after other revisions
        installation.json(member, put("%billing.x", 1));
        endpoints.answer(orders, 204);
        installation.time().passMillis(10 * MINUTE);
        write("later");

        // then
        assertThat(endpoints.summaries(orders)).containsExactly("events.missed", "properties.changed [\"later\"]");
        assertThat(endpoints.events(orders).get(0).data().get("fromRevision").asLong()).isEqualTo(2);
        assertThat(endpoints.attempts(orders).stream().map(Attempt::event)
                .filter(it -> it.type() == WebhookEvent.EventType.EVENTS_MISSED))
                .hasSizeGreaterThan(1).containsOnly(endpoints.events(orders).get(0));
    }

    @Test
    void aNewLeaderReportsNoGapIfTheDroppedRevisionsHadNoEvents() {
        // given
        installation.json(member, put("%billing.x", 1));
        installation.time().passMillis(2_000);
        installation.dropHistory();
        installation.time().passMillis(2_000);

        // when
        installation.crash(installation.leader());
        installation.time().passMillis(10_000);

        // then
        assertThat(endpoints.attempts(orders)).isEmpty();
    }

    @Test
    void withoutTheLeaderTheStateIsUnknown() {
        write("a");

        installation.crash(installation.leader());

        assertThat(installation.json(member, Exchange.get("webhooks").query("consistency", "local")).at("/webhooks/0/state")
                .asText())
                .isEqualTo("unknown");
    }

    private void write(String name) {
        installation.json(member, put("%orders." + name, installation.now()));
        installation.time().passMillis(200);
    }

    private JsonNode test() {
        return installation.json(member, new Exchange("POST", "webhooks/" + orders + "/test")).get("result");
    }

    private JsonNode listed(String webhook) {
        return installation.json(member, Exchange.get("webhooks")).findParents("id").stream()
                .filter(it -> it.get("id").asText().equals(webhook)).findFirst().orElseThrow();
    }

    private List<String> names(String webhook) {
        return endpoints.events(webhook).stream().map(it -> it.data().at("/names/0").asText()).toList();
    }

    private List<Long> secondsBetweenAttempts(String webhook) {
        List<Attempt> attempts = endpoints.attempts(webhook);
        return IntStream.range(1, attempts.size())
                .mapToObj(i -> Duration.between(attempts.get(i - 1).at(), attempts.get(i).at()).toSeconds()).toList();
    }
}
