package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** What the events of a webhook contain, and what they never contain. */
class WebhookEventsTest {

    @Test
    void aChangeAndItsRollbackHaveNamesAuthorCommentAndLinkButNoValue() {
        // given
        Installation installation = new Installation(Safeguard.DIRECT);
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");
        long before = installation.revision();

        // when
        installation.json(installation.member(), put("%orders.shop.limit", "canary").query("comment", "Sale"));
        installation.json(installation.member(), new Exchange("POST", "rollbacks").query("application", "orders")
                .body("application/json", "{\"toRevision\": " + before + "}"));
        installation.time().passMillis(500);

        // then
        assertThat(endpoints.events(orders)).extracting(it -> it.data().toString()).containsExactly("""
                {"store":"production","application":"orders",\
                "url":"https://config.example.com/raft-config/#/applications/orders/history",\
                "revision":2,"by":"ann","comment":"Sale","cause":{"kind":"change"},"names":["shop.limit"],"nameCount":1}""", """
                {"store":"production","application":"orders",\
                "url":"https://config.example.com/raft-config/#/applications/orders/history",\
                "revision":3,"by":"ann","comment":"Rollback to revision 1","cause":{"kind":"rollback","revision":1},\
                "names":["shop.limit"],"nameCount":1}""");
    }

    @Test
    void anEventNamesTheOwnSecretsThatBecameReadable() {
        // given
        Installation installation = new Installation(Safeguard.DIRECT);
        installation.json(installation.member(),
                patch("{\"%billing.pin\": \"1\", \"%orders.pin\": \"1\"}").query("secret", true));
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");

        // when
        installation.json(installation.member(),
                patch("{\"%billing.pin\": \"2\", \"%orders.pin\": \"2\", \"%orders.fee\": \"2\"}").query("secret", false)
                        .header("If-Match", "*"));
        installation.time().passMillis(500);

        // then
        assertThat(endpoints.events(orders)).singleElement().extracting(it -> it.data().toString()).asString()
                .contains("\"revealed\":[\"pin\"]").doesNotContain("billing");
    }

    @Test
    void theWebhookOfOrdersGetsNothingAboutBilling() {
        // given
        Installation installation = new Installation(Safeguard.APPROVED);
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");
        String all = endpoints.add(null, "standard");

        // when billing and the shared values change, and when one write and one proposal have the names of both applications
        installation.json(installation.member(), put("%billing.rate", 1));
        installation.json(installation.member(), put("rate", 1));
        installation.json(installation.member(), put("%billing.shop.limit", 1));
        installation.json(installation.member(), patch("{\"%billing.size\": \"1\", \"%orders.size\": \"1\"}"));
        installation.json(installation.member(), patch("{\"%billing.shop.fee\": \"1\", \"%orders.shop.fee\": \"1\"}"));
        fail(installation, "billing", 1);
        installation.time().passMillis(2_000);

        // then
        assertThat(endpoints.summaries(orders)).containsExactly("properties.changed [\"size\"]");
        assertThat(endpoints.events(orders).toString()).doesNotContain("billing");
        assertThat(endpoints.summaries(all)).containsExactlyInAnyOrder("properties.changed [\"%billing.rate\"]",
                "properties.changed [\"rate\"]", "proposal.waiting [\"%billing.shop.limit\"]",
                "properties.changed [\"%billing.size\",\"%orders.size\"]",
                "proposal.waiting [\"%billing.shop.fee\",\"%orders.shop.fee\"]", "start.failed");
    }

    @Test
    void aProposalIsReportedWhenItWaitsAndWhenItEnds() {
        // given
        Installation installation = new Installation(Safeguard.APPROVED);
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");

        // when one is approved, one is rejected and one is withdrawn
        installation.json(installation.member(), new Exchange("POST", propose(installation) + "/approval").by("ben"));
        installation.json(installation.member(),
                new Exchange("DELETE", propose(installation)).by("ben").query("comment", "no"));
        installation.json(installation.member(), new Exchange("DELETE", propose(installation)));
        installation.time().passMillis(500);

        // then
        assertThat(endpoints.events(orders))
                .extracting(it -> (it.type() + " " + it.data().get("by").asText() + " "
                        + it.data().at("/proposal/outcome").asText()).strip())
                .containsExactly("proposal.waiting ann", "properties.changed ben approved", "proposal.waiting ann",
                        "proposal.ended ben rejected", "proposal.waiting ann", "proposal.ended ann withdrawn");
        assertThat(endpoints.events(orders).getFirst().data().get("url").asText()).endsWith("#/applications/orders/proposals");
        assertThat(endpoints.events(orders).toString()).doesNotContain("canary");
    }

    @Test
    void aWriteThatIsTriedFirstAndThenRepeatedCausesOneEvent() {
        // given
        Installation installation = new Installation(Safeguard.TRIED);
        Endpoints endpoints = new Endpoints(installation);
        String all = endpoints.add(null, "standard");
        Exchange write = put("shop.limit", 5).query("trial", "10s").query("timeout", "60s").header("Idempotency-Key", "key");

        // when
        installation.json(installation.member(), write);
        installation.time().passMillis(2_000);
        installation.json(installation.member(), write);
        installation.time().passMillis(2_000);

        // then
        assertThat(endpoints.summaries(all)).containsExactly("properties.changed [\"shop.limit\"]");
    }

    @Test
    void aPlanIsReportedWhenItIsMadeOrDropped() {
        // given two plans, and then an application that can't use the value of one
        Installation installation = new Installation(Safeguard.DIRECT);
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");
        installation.json(installation.member(),
                put("%orders.shop.limit", "canary").query("at", "10s").query("comment", "Sale"));
        installation.json(installation.member(), put("%orders.shop.fee", 5).query("at", "20s"));
        installation.startOrders();

        // when they are due
        installation.time().passMillis(30_000);

        // then
        assertThat(endpoints.summaries(orders)).containsExactly("plan.dropped [\"shop.limit\"]",
                "properties.changed [\"shop.fee\"]");
        assertThat(endpoints.events(orders).getFirst().data().get("comment").asText()).isEqualTo("Sale");
        assertThat(endpoints.events(orders)).extracting(it -> it.data().get("cause").toString())
                .containsExactly("{\"kind\":\"plan-drop\"}", "{\"kind\":\"plan-begin\"}");
    }

    @Test
    void aBuildThatFailsToStartAgainAndAgainIsReportedOnce() {
        // given a good start, and changes after it
        Installation installation = new Installation(Safeguard.DIRECT);
        report(installation, "orders", 1, InstanceStart.Outcome.GOOD);
        Stream.of("%orders.db.url", "%billing.db.url", "timeout")
                .forEach(it -> installation.json(installation.member(), put(it, 1)));
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");

        // when three starts fail
        IntStream.of(2, 3, 4).forEach(id -> fail(installation, "orders", id));

        // then one event names what the application reads
        assertThat(endpoints.summaries(orders)).containsExactly("start.failed [\"timeout\",\"db.url\"]");

        // when a start succeeds, then an event ends the first one
        report(installation, "orders", 5, InstanceStart.Outcome.GOOD);
        assertThat(endpoints.summaries(orders)).endsWith("start.recovered").hasSize(2);
        assertThat(endpoints.events(orders).get(1).data().get("failure").asText())
                .isEqualTo(endpoints.events(orders).get(0).id());

        // when a start fails after that, then that is another event
        fail(installation, "orders", 6);
        assertThat(endpoints.events(orders)).extracting(Endpoints.Event::id).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void onlyAGoodStartEndsAFailure() {
        // given two applications that fail to start, and one that starts
        Installation installation = new Installation(Safeguard.DIRECT);
        Endpoints endpoints = new Endpoints(installation);
        String all = endpoints.add(null, "standard");
        installation.json(installation.member(), put("%retired.x", 1));
        report(installation, "orders", 1, InstanceStart.Outcome.GOOD);
        fail(installation, "orders", 2);
        fail(installation, "retired", 3);
        report(installation, "billing", 4, InstanceStart.Outcome.GOOD);

        // when one is retired, and the other has a start that has not ended yet
        installation.json(installation.member(), new Exchange("DELETE", "applications/retired"));
        report(installation, "orders", 5, InstanceStart.Outcome.OPEN);

        // then
        assertThat(endpoints.events(all)).extracting(it -> it.type().toString()).containsExactly("properties.changed",
                "start.failed", "start.failed", "properties.changed");
    }

    @Test
    void failedStartsThatAreRejectedAreEachReportedAndBlockNoChange() {
        Installation installation = new Installation(Safeguard.DIRECT);
        Endpoints endpoints = new Endpoints(installation);
        String all = endpoints.add(null, "standard");
        endpoints.reject(all, "400", it -> it.type() == WebhookEvent.EventType.START_FAILED);

        fail(installation, "billing", 1);
        fail(installation, "orders", 2);
        installation.json(installation.member(), put("%orders.x", 1));
        installation.time().passMillis(90_000);

        assertThat(endpoints.summaries(all)).containsExactly("webhook.tested", "events.missed", "webhook.tested",
                "events.missed", "properties.changed [\"%orders.x\"]");
        assertThat(endpoints.events(all).get(1).data().at("/rejected/type").asText()).isEqualTo("start.failed");
    }

    @Test
    void aFailedStartNamesOnlyWhatTheInstanceUsesOrLacks() {
        Installation installation = new Installation(Safeguard.DIRECT);
        report(installation, "orders", 1, InstanceStart.Outcome.GOOD);
        Stream.of("%orders.db.url", "smtp.password").forEach(it -> installation.json(installation.member(), put(it, 1)));
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");

        report(installation, "orders", 2, InstanceStart.Outcome.FAILED,
                new StartInputs(1, List.of("%orders.db.url"), List.of("db.name")));

        assertThat(endpoints.summaries(orders)).containsExactly("start.failed [\"db.url\"]");
        assertThat(endpoints.events(orders).getFirst().data().get("missing").toString()).isEqualTo("[\"db.name\"]");
    }

    @Test
    void aFailedTrialIsReportedOnceWithItsReasonButWithoutItsValue() {
        // given a trial through a member that does not lead
        Installation installation = new Installation(Safeguard.DIRECT);
        installation.startOrders();
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");
        String billing = endpoints.add("billing", "standard");
        WiredNode member = installation.member();
        var trial = put("%orders.shop.limit", 4711).query("trial", "15m").send(member.api(), installation.time()).answer();
        installation.time().passMillis(120_000);

        // when it ends without a verdict
        member.client().endWatchesAndTrials();
        assertThat(installation.get(trial).status()).isEqualTo(503);
        installation.time().passMillis(5_000);

        // then the leader tells the application, and no other one
        assertThat(endpoints.summaries(orders)).containsExactly("trial.failed [\"shop.limit\"]");
        assertThat(endpoints.events(orders).getFirst().data().toString())
                .contains("\"by\":\"ann\",\"result\":\"stopping\"", "\"reason\":\"the member that coordinates")
                .doesNotContain("4711");
        assertThat(endpoints.events(billing)).isEmpty();

        // and a webhook that is added later does not hear of it
        String later = endpoints.add(null, "standard");
        installation.time().passMillis(5_000);
        assertThat(endpoints.events(later)).isEmpty();
    }

    @Test
    void aTrialThatAWriteOvertakesIsNoFailure() {
        Installation installation = new Installation(Safeguard.DIRECT);
        installation.startOrders();
        Endpoints endpoints = new Endpoints(installation);
        String orders = endpoints.add("orders", "standard");
        var trial = put("%orders.shop.limit", 7).query("trial", "20s").send(installation.member().api(), installation.time())
                .answer();
        installation.time().passMillis(15_000);

        installation.json(installation.member(), put("%orders.shop.limit", 8));

        assertThat(installation.get(trial).status()).isEqualTo(412);
        installation.time().passMillis(5_000);
        assertThat(endpoints.summaries(orders)).containsExactly("properties.changed [\"shop.limit\"]");
    }

    private static void fail(Installation installation, String application, int id) {
        report(installation, application, id, InstanceStart.Outcome.FAILED);
    }

    private static void report(Installation installation, String application, int id, InstanceStart.Outcome outcome) {
        report(installation, application, id, outcome, null);
    }

    /** To a member that does not lead. */
    private static void report(Installation installation, String application, int id, InstanceStart.Outcome outcome,
            @Nullable StartInputs inputs) {
        var build = new ApplicationBuild(application, "1", List.of(application, "prod"));
        installation.get(((MemberFleet) installation.member().fleet()).applications().starts().add(List
                .of(new InstanceStart(id, build, "pod", installation.revision(), installation.now().toEpochMilli(), 0,
                        outcome, inputs, null))));
        installation.time().passMillis(2_000);
    }

    /** Returns the path of the proposal. */
    private static String propose(Installation installation) {
        return "proposals/"
                + installation.json(installation.member(), put("%orders.shop.limit", "canary" + installation.revision()))
                        .at("/proposal/revision");
    }

    private static Exchange patch(String json) {
        return new Exchange("PATCH", "properties").body("application/merge-patch+json", json);
    }
}
