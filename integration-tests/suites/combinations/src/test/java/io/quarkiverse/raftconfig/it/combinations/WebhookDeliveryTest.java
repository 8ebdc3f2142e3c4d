package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.it.combinations.Endpoints.Attempt;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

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
        assertThat(endpoints.events(orders)).extracting(Endpoints.Event::id).noneMatch(id -> id.contains("."));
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
        passUntilAttempts(orders, 11);
        endpoints.answer(orders, 429, Duration.ofMinutes(20));
        passUntilAttempts(orders, 12);
        endpoints.answer(orders, 204);
        installation.time().passMillis(30 * MINUTE);

        // then jitter makes each wait up to a quarter shorter, but none shorter than the endpoint has asked for
        List<Long> waits = millisBetweenAttempts(orders);
        List<Long> seconds = List.of(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 300L, 300L);
        IntStream.range(0, seconds.size())
                .forEach(i -> assertThat(waits.get(i)).isBetween(seconds.get(i) * 750, seconds.get(i) * 1000 + 1));
        assertThat(waits.get(11)).isBetween(20 * MINUTE, 22 * MINUTE);
        assertThat(waits.subList(12, waits.size())).singleElement().matches(it -> it < 100);
        assertThat(names(orders)).containsExactly("a", "b");
    }

    @Test
    void theWebhooksOfAHostThatWasDownDontRetryTogether() {
        String other = endpoints.add("orders", "standard");
        Stream.of(orders, other).forEach(it -> endpoints.answer(it, 503));

        write("a");
        installation.time().passMillis(10 * MINUTE);

        assertThat(millisBetweenAttempts(orders).subList(0, 9)).isNotEqualTo(millisBetweenAttempts(other).subList(0, 9));
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void aBugInADeliveryIsShownAndTheEventIsTriedAgain(boolean isThrown) {
        // given
        String other = endpoints.add("orders", "standard");
        endpoints.breakSender(orders, () -> {
            if (isThrown) {
                throw new IllegalStateException("a bug of the test");
            }
            return CompletableFuture.failedFuture(new IllegalStateException("a bug of the test"));
        });

        // when
        write("a");

        // then
        assertThat(listed(orders).toString()).contains("\"state\":\"failing\"", "internal-error", "\"waitingEvents\":1");
        assertThat(test().get("error").asText()).isEqualTo("internal-error");
        assertThat(names(other)).containsExactly("a");

        // and neither events nor tests are stuck afterwards
        endpoints.answer(orders, 204);
        installation.time().passMillis(2_000);
        assertThat(names(orders)).containsExactly("a");
        assertThat(test().get("ok").asBoolean()).isTrue();
        assertThat(listed(orders).toString()).contains("\"state\":\"active\"", "\"waitingEvents\":0");
    }

    @ParameterizedTest
    @CsvSource({ "403, 10, 1", "400, 10, 1", "500, 25, 70", "unreachable, 25, 70" })
    void anEventThatFailsWhileATestIsAcceptedIsReportedAsMissed(String outcome, int attempts, int minutes) {
        // given a firewall that looks at the content
        endpoints.reject(orders, outcome, it -> it.json().toString().contains("<script>"));

        // when
        long revision = installation.json(member, put("%orders.a", 1).query("comment", "<script>")).get("revision").asLong();
        write("b");
        installation.time().passMillis(minutes * MINUTE);

        // then
        assertThat(endpoints.summaries(orders)).containsExactly("webhook.tested", "events.missed",
                "properties.changed [\"b\"]");
        assertThat(endpoints.attempts(orders)).filteredOn(it -> !it.isAccepted()).hasSize(attempts);
        JsonNode report = endpoints.events(orders).get(1).data();
        assertThat(List.of(report.get("fromRevision").asLong(), report.get("toRevision").asLong())).containsOnly(revision);
        assertThat(report.at("/rejected/id").asText()).isEqualTo(endpoints.attempts(orders).getFirst().event().id());
        assertThat(report.at("/rejected/result").toString()).contains(outcome);
        assertThat(listed(orders).get("state").asText()).isEqualTo("active");
    }

    @Test
    void anEventIsNotSkippedForOneFailureAfterAnOutage() {
        // given an endpoint that was missing for a minute
        endpoints.answer(orders, 404);
        write("a");
        installation.time().passMillis(MINUTE);

        // when it accepts the next test, but the attempts before and after that reach a replica that is not ready
        AtomicInteger attempts = new AtomicInteger();
        endpoints.answer(orders, 204);
        endpoints.reject(orders, "404", it -> it.revision() > 0 && attempts.incrementAndGet() <= 3);
        installation.time().passMillis(2 * MINUTE);

        // then
        assertThat(endpoints.summaries(orders)).containsExactly("webhook.tested", "properties.changed [\"a\"]");
    }

    @Test
    void aReportThatIsRejectedTooBlocksNothing() {
        endpoints.reject(orders, "400", it -> it.revision() == 2);

        write("a");
        write("b");
        installation.time().passMillis(2 * MINUTE);

        assertThat(endpoints.summaries(orders)).containsExactly("webhook.tested", "webhook.tested",
                "properties.changed [\"b\"]");
    }

    @Test
    @Tag("slow")
    void noEventIsGivenUpWhileTestsFailTooOrTheEndpointAsksForIt() {
        // given one endpoint that rejects everything, and one that accepts only tests because it is overloaded
        String overloaded = endpoints.add("orders", "standard");
        endpoints.answer(orders, 403);
        endpoints.reject(overloaded, "503", it -> it.revision() > 0);

        // when both are repaired after two hours
        write("a");
        installation.time().passMillis(120 * MINUTE);
        endpoints.answer(orders, 204);
        endpoints.reject(overloaded, "503", it -> false);
        installation.time().passMillis(6 * MINUTE);

        // then
        assertThat(endpoints.summaries(orders)).containsExactly("properties.changed [\"a\"]");
        assertThat(endpoints.summaries(overloaded)).containsExactly("properties.changed [\"a\"]");
    }

    @Test
    void aTestThatHasFailedIsRepeatedUntilTheEndpointAcceptsIt() {
        // given a failed test, which a new leader knows of
        endpoints.answer(orders, 503);
        assertThat(test().get("ok").asBoolean()).isFalse();
        installation.time().passMillis(MINUTE);
        installation.crash(installation.leader());
        installation.time().passMillis(MINUTE);
        assertThat(listed(orders).get("state").asText()).isEqualTo("failing");

        // when the endpoint is repaired, and nobody writes
        endpoints.answer(orders, 204);
        installation.time().passMillis(10 * MINUTE);

        // then
        assertThat(listed(orders).get("state").asText()).isEqualTo("active");
        assertThat(endpoints.summaries(orders)).containsExactly("webhook.tested");
    }

    @Test
    void aTestThatIsRepeatedDelaysNoEvent() {
        endpoints.reject(orders, "400", it -> it.type() == WebhookEvent.EventType.WEBHOOK_TESTED);
        test();
        installation.time().passMillis(10 * MINUTE);

        write("a");

        assertThat(names(orders)).containsExactly("a");
        assertThat(listed(orders).get("state").asText()).isEqualTo("active");
    }

    @Test
    void aChatThatFallsBehindGetsTheWaitingEventsInOneMessage() {
        // given
        String chat = endpoints.add(null, "slack");
        String program = endpoints.add(null, "standard");
        write("first");

        // when orders writes 90 times during the pause after a message, and then billing once
        IntStream.range(0, 90).forEach(i -> installation.json(member, put("%orders.limit", i)));
        assertThat(listed(chat).get("waitingEvents").asInt()).isEqualTo(90);
        installation.json(member, put("%billing.rate", 1));
        assertThat(listed(chat).get("waitingEvents").asInt()).isEqualTo(91);
        installation.time().passMillis(1_000);

        // then
        assertThat(endpoints.events(chat)).hasSize(2);
        assertThat(endpoints.events(chat).get(1).data().get("lines")).map(it -> it.get("count") + " " + it.get("names"))
                .containsExactly("90 [\"%orders.limit\"]", "1 [\"%billing.rate\"]");
        assertThat(listed(chat).get("waitingEvents").asInt()).isZero();
        assertThat(endpoints.events(program)).hasSize(92);
    }

    @Test
    void aTeamThatWritesInALoopDelaysTheMessageOfAnotherOneByASecondOrTwo() {
        String chat = endpoints.add(null, "slack");

        IntStream.range(0, 90).forEach(i -> write("limit"));
        installation.json(member, put("%billing.rate", 1));
        IntStream.range(0, 12).forEach(i -> write("limit"));

        assertThat(endpoints.events(chat).toString()).contains("%billing.rate");
    }

    @Test
    void aCombinedMessageThatIsRejectedLosesOnlyItsCause() {
        String chat = endpoints.add("orders", "slack");
        endpoints.reject(chat, "403", it -> it.json().toString().contains("drop-table"));

        Stream.of("drop-table", "a", "b", "c", "d", "e", "f").forEach(it -> installation.json(member, put("%orders." + it, 1)));
        installation.time().passMillis(2 * MINUTE);

        assertThat(endpoints.attempts(chat)).anyMatch(it -> it.event().type() == WebhookEvent.EventType.EVENTS_COMBINED);
        assertThat(endpoints.summaries(chat)).contains("events.missed");
        assertThat(endpoints.events(chat).stream().map(Endpoints.Event::data)
                .flatMap(it -> it.has("lines") ? it.get("lines").valueStream() : Stream.of(it))
                .flatMap(it -> it.path("names").valueStream())
                .map(JsonNode::asText)).containsExactly("a", "b", "c", "d", "e", "f");
    }

    @Test
    void aChatGetsOneMessageASecond() {
        String chat = endpoints.add("orders", "slack");

        Stream.of("a", "b", "c").forEach(this::write);
        installation.time().passMillis(5_000);

        assertThat(millisBetweenAttempts(chat)).map(it -> it / 1000).containsExactly(1L, 1L);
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
        assertThat(endpoints.events(orders).getFirst().data().get("fromRevision").asLong()).isEqualTo(2);
        assertThat(endpoints.attempts(orders).stream().map(Attempt::event)
                .filter(it -> it.type() == WebhookEvent.EventType.EVENTS_MISSED))
                .hasSizeGreaterThan(1).containsOnly(endpoints.events(orders).getFirst());
    }

    @Test
    @Tag("slow")
    void aWebhookOfTheWholeStoreLosesNoProposalThatTheHistoryStillHas() {
        // given a program and a chat that are down
        Installation approved = new Installation(Safeguard.APPROVED);
        Endpoints all = new Endpoints(approved);
        List<String> webhooks = List.of(all.add(null, "standard"), all.add(null, "slack"));
        webhooks.forEach(it -> all.answer(it, 503));

        // when one write concerns both, orders writes more than the history holds, and billing makes a proposal in between
        long both = approved.json(approved.leader(), new Exchange("PATCH", "properties").body("application/merge-patch+json",
                "{\"%billing.size\": \"1\", \"%orders.size\": \"1\"}")).get("revision").asLong();
        IntStream.range(0, 5).forEach(i -> approved.json(approved.leader(), put("%orders.counter", i)));
        long proposal = approved.json(approved.leader(), put("%billing.shop.limit", 1)).at("/proposal/revision").asLong();
        IntStream.range(0, HistoryLimits.DEFAULTS.revisions() + 10)
                .forEach(i -> approved.json(approved.leader(), put("%orders.counter", i)));
        long last = approved.revision();
        webhooks.forEach(it -> all.answer(it, 204));
        approved.time().passMillis(MINUTE);

        // then the program gets the proposal between the missed ranges, and the chat gets it too
        assertThat(all.summaries(webhooks.get(0))).containsExactly("properties.changed [\"%billing.size\"]", "events.missed",
                "proposal.waiting [\"%billing.shop.limit\"]", "events.missed");
        assertThat(all.events(webhooks.get(0))).extracting(Endpoints.Event::revision).startsWith(both, proposal - 1, proposal)
                .last().matches(it -> it >= last);
        assertThat(all.events(webhooks.get(0)).get(3).data().get("fromRevision").asLong()).isEqualTo(proposal + 1);
        assertThat(all.events(webhooks.get(0)).getFirst().data().path("mayBeIncomplete").asBoolean()).isTrue();
        assertThat(all.events(webhooks.get(1)).toString()).contains("%billing.shop.limit");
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

    private void passUntilAttempts(String webhook, int count) {
        for (int i = 0; i < 1_000 && endpoints.attempts(webhook).size() < count; i++) {
            installation.time().passMillis(2_000);
        }
    }

    private List<Long> millisBetweenAttempts(String webhook) {
        List<Attempt> attempts = endpoints.attempts(webhook);
        return IntStream.range(1, attempts.size())
                .mapToObj(i -> Duration.between(attempts.get(i - 1).at(), attempts.get(i).at()).toMillis()).toList();
    }
}
