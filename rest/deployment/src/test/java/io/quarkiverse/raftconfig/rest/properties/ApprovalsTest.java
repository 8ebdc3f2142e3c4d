package io.quarkiverse.raftconfig.rest.properties;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ManagedContext;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;

/** Changes that a second person must approve: {@code names.approval}. */
@Tag("slow")
class ApprovalsTest {
    static final String API = "/raft-config/v1/";
    private static final String FEE = API + "properties/shop.fee";
    private static final String DAYS = API + "properties/shop.delivery-days";
    private static final Map<String, String> USERS = Map.of("root", "raft-config-admin", "ann", "raft-config-write",
            "ben", "raft-config-write", "kim", "kims", "rae", "raft-config-read", "bot", "bots");

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application("shop.*,limits,hosts[1]")
            .overrideRuntimeConfigKey("pay.limit", "${credit.limit:100}")
            .overrideRuntimeConfigKey("quarkus.raft-config.names.application-approval", "%orders.pay.*");

    @Inject
    ConfigStore store;

    @Inject
    ConfigSnapshot snapshot;

    static QuarkusUnitTest application(String approved) {
        QuarkusUnitTest application = new QuarkusUnitTest()
                .withApplicationRoot(jar -> jar.addClasses(ApprovalsTest.class, Delivery.class))
                .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-elytron-security-properties-file",
                        Version.getVersion())))
                .overrideConfigKey("quarkus.raft-config.rest.security", "required")
                .overrideConfigKey("quarkus.http.auth.basic", "true")
                .overrideConfigKey("quarkus.security.users.embedded.enabled", "true")
                .overrideConfigKey("quarkus.security.users.embedded.plain-text", "true")
                .overrideRuntimeConfigKey("quarkus.raft-config.rights.prefixes.\"shop.\".write", "kims,bots")
                .overrideRuntimeConfigKey("quarkus.raft-config.rights.approve", "raft-config-write,kims")
                .overrideRuntimeConfigKey("shop.limit", "${bank.${bank.name:main}:${bank.limit:100}}")
                .overrideRuntimeConfigKey("quarkus.raft-config.names.approval", approved);
        USERS.forEach((name, role) -> application
                .overrideConfigKey("quarkus.security.users.embedded.users." + name, name)
                .overrideConfigKey("quarkus.security.users.embedded.roles." + name, role));
        return application;
    }

    @AfterEach
    void forget() {
        List<Integer> proposals = by("ben").get(API + "proposals").then().extract().path("proposals.revision");
        proposals.forEach(it -> by("ben").delete(API + "proposals/" + it + "?comment=end").then().statusCode(200));
        store.planned("").forEach(it -> store.cancelPlanned(it.name()));
        store.list("").forEach(it -> store.delete(it.name()));
    }

    @Test
    void aSecondPersonApprovesAChange() {
        // given a property that the application itself has written: its code needs no approval
        store.put("shop.fee", "4");

        // when one person writes it, then it becomes a proposal that nobody uses
        long proposal = proposed(by("ann").contentType("application/json").body(Map.of("value", "5", "comment", "Sale"))
                .put(FEE).then().body("proposal.by", equalTo("ann")).body("proposal.comment", equalTo("Sale"))
                .body("proposal.changes", hasSize(1)).body("proposal.changes[0].name", equalTo("shop.fee"))
                .body("proposal.changes[0].value", equalTo("5")).body("proposal.changes[0].old", equalTo("4")));
        by("ben").get(FEE).then().body("value", equalTo("4"));
        by("ben").get(API + "properties").then().body("properties", hasSize(1))
                .body("properties[0].proposal", equalTo((int) proposal));
        by("ben").get(FEE + "/history").then().body("proposal", equalTo((int) proposal))
                .body("revisions[0].value", equalTo("4"));
        by("rae").get(API + "revisions").then().body("revisions[0].changes", empty());
        by("rae").get(API + "proposals").then().statusCode(200).body("proposals", hasSize(1))
                .body("proposals[0].revision", equalTo((int) proposal)).body("proposals[0].outdated", equalTo(false));

        // and neither its author nor a reader can approve it
        approve("ann", proposal).statusCode(403).body("detail", containsString("somebody other than its author"));
        approve("rae", proposal).statusCode(403);
        by("ben").contentType("application/json").body("{\"dryRun\": true}").post(API + "proposals/" + proposal + "/approval")
                .then().statusCode(400).body("violations[0].field", equalTo("dryRun"));

        // when a second person approves it, then it is written
        approve("ben", proposal).statusCode(200).body("changes[0].value", equalTo("5"));
        by("ann").get(FEE).then().body("value", equalTo("5")).body("modifiedBy", equalTo("ben"))
                .body("comment", equalTo("proposed by ann: Sale"));
        by("ann").get(FEE + "/history").then().body("revisions[0].cause",
                equalTo(Map.of("kind", "approval", "proposer", "ann", "of", Map.of("kind", "change"))));
        by("ann").get(API + "proposals").then().body("proposals", empty());
        approve("ben", proposal).statusCode(412);
    }

    @Test
    void aDryRunApprovesAndRejectsNothing() {
        long proposal = proposed(text("5").put(FEE).then());
        long revision = store.snapshot().revision();

        by("ann").post(API + "proposals/" + proposal + "/approval?dryRun=true").then().statusCode(403);
        by("ben").post(API + "proposals/" + proposal + "/approval?dryRun=true").then().statusCode(200)
                .body("dryRun", equalTo(true)).body("changes.name", equalTo(List.of("shop.fee")));
        by("ben").delete(API + "proposals/" + proposal + "?comment=No&dryRun=true").then().statusCode(200)
                .body("dryRun", equalTo(true));

        assertThat(store.awaitRevision(revision, Duration.ofSeconds(5)).revision()).isEqualTo(revision);
    }

    @Test
    void theInjectedSnapshotHasNeitherPlansNorProposals() {
        store.put("sale", "on", WriteOptions.DEFAULTS.withUntil(Instant.now().plusSeconds(3600)));
        proposed(text("canary").put(API + "properties/shop.password").then());

        ManagedContext request = Arc.container().requestContext();
        request.activate();
        try {
            assertThat(snapshot.properties()).containsOnlyKeys("sale");
        } finally {
            request.terminate();
        }
    }

    private static long proposed(ValidatableResponse response) {
        return response.statusCode(202).body("proposal.revision", notNullValue()).header("ETag", nullValue()).extract()
                .jsonPath().getLong("proposal.revision");
    }

    private static ValidatableResponse approve(String user, long proposal) {
        return by(user).post(API + "proposals/" + proposal + "/approval").then();
    }

    @Test
    void everyKindOfWriteBecomesAProposal() {
        store.put("shop.fee", "4");
        long before = store.snapshot().revision();
        store.put("shop.fee", "5");
        proposed(text("1").put(API + "properties/limits[0]").then());
        store.put("limits", "1,2");
        store.put("other", "0");

        proposed(text("1").put(FEE).then());
        proposed(text("1").put(FEE + "?until=10m").then().body("proposal.ends", equalTo("10m")));
        proposed(text("1").put(FEE + "?at=2926-12-24T18:00:00Z&until=2h").then()
                .body("proposal.begins", equalTo("2926-12-24T18:00:00Z")).body("proposal.ends", equalTo("2h")));
        proposed(by("ann").delete(FEE).then().body("proposal.changes[0].type", equalTo("REMOVE")));
        proposed(text("1").put(API + "properties/%prod.shop.fee").then());
        proposed(text("1").put(API + "properties/shop.\"fee\"").then());
        proposed(text("1").put(API + "properties/limits.eu").then());
        proposed(text("1,2").put(API + "properties/hosts").then());
        proposed(text("fee=1").put(API + "properties/shop").then());
        proposed(by("ann").contentType("application/merge-patch+json").body("{\"other\":\"1\",\"shop.fee\":\"2\"}")
                .patch(API + "properties").then().body("proposal.changes", hasSize(2)));
        proposed(by("ann").contentType("application/json").body("""
                {"success": [{"name": "other", "value": "1"}, {"name": "shop.fee", "value": "2"}]}""")
                .post(API + "transactions").then());
        proposed(text("shop.fee=1\nother=1").header("If-Match", "*").post(API + "import").then());
        proposed(text("%at-29261227T000000Z.shop.fee=1").header("If-Match", "*").post(API + "import").then());
        proposed(text("other=1").header("If-Match", "*").post(API + "import?mode=replace").then());
        proposed(text("shop.fee=1\nquarkus.x=1").header("If-Match", "*").post(API + "import?skip=refused").then()
                .body("skipped.name", hasItem("quarkus.x")));
        proposed(by("ann").contentType("application/json").body(Map.of("toRevision", before, "prefix", ""))
                .post(API + "rollbacks").then());

        by("ann").contentType("application/json").body(Map.of("toRevision", before, "prefix", ""))
                .post(API + "rollbacks?dryRun=true").then().statusCode(200)
                .body("changes.name", not(hasItem(startsWith("%proposal-"))));

        // A condition can't wait.
        by("ann").contentType("application/json").body("""
                {"compare": [{"name": "other", "absent": true}], "success": [{"name": "other", "value": "1"}],
                 "failure": [{"name": "shop.fee", "value": "50"}]}""").post(API + "transactions").then().statusCode(422)
                .body("violations[0].field", equalTo("compare"));

        // then nothing has changed
        assertThat(store.get("shop.fee")).get().satisfies(it -> assertThat(it.value()).isEqualTo("5"));
        assertThat(store.get("other")).get().satisfies(it -> assertThat(it.value()).isEqualTo("0"));
        assertThat(store.get("limits")).isPresent();

        // and other properties need nobody
        text("1").put(API + "properties/other").then().statusCode(200);
    }

    @Test
    void aProposalIsApprovedAsItWasSeen() {
        store.put("shop.fee", "4");
        long first = proposed(text("5").put(FEE).then());

        // when the author proposes something else, then the first proposal is over
        long second = proposed(text("6").put(FEE).then());
        approve("ben", first).statusCode(412).body("detail", containsString("GET /proposals"));

        // when the property changes, then so is the second
        store.put("shop.fee", "7");
        by("ben").get(API + "proposals").then().body("proposals", hasSize(1)).body("proposals[0].outdated", equalTo(true));
        approve("ben", second).statusCode(412);

        // nor can anybody change a part of a proposal
        proposed(by("ann").contentType("application/merge-patch+json").body("{\"other\":\"1\",\"shop.fee\":\"2\"}")
                .patch(API + "properties").then());
        String stored = Proposal.proposing(new Transaction("ann", null, null, List.of(
                new Change("other", "1", Expectation.none()), new Change("shop.fee", "2", Expectation.none()))),
                Proposal.Options.NONE).changes().getFirst().name();
        text("9").put(API + "properties/" + stored).then().statusCode(422).body("detail", containsString("/approval"));
        by("ben").delete(API + "properties/" + stored).then().statusCode(422);
        text(stored + "=9").header("If-Match", "*").post(API + "import").then().statusCode(422);
    }

    @Test
    void theAuthorWithdrawsAndOthersReject() {
        store.put("shop.fee", "4");
        long withdrawn = proposed(text("5").put(FEE).then());
        by("ann").delete(API + "proposals/" + withdrawn).then().statusCode(200)
                .body("proposal.changes[0].value", equalTo("5"));
        long rejected = proposed(text("5").put(FEE).then());
        by("ben").delete(API + "proposals/" + rejected).then().statusCode(400).body("violations[0].field", equalTo("comment"));
        by("ben").delete(API + "proposals/" + rejected + "?comment=Too much").then().statusCode(200);
        by("ben").delete(API + "proposals/" + rejected + "?comment=Too much").then().statusCode(404);
        by("ann").get(API + "revisions").then().body("revisions[0].comment", equalTo("rejected: Too much"))
                .body("revisions[0].by", equalTo("ben")).body("revisions[2].comment", equalTo("withdrawn"));
    }

    @Test
    void onlyWhoMayWriteAllNamesApproves() {
        long both = proposed(by("ann").contentType("application/merge-patch+json").body("{\"other\":\"1\",\"shop.fee\":\"2\"}")
                .patch(API + "properties").then());
        approve("kim", both).statusCode(403).body("detail", not(containsString("other")))
                .body("detail", containsString("\"shop.\""));
        by("kim").delete(API + "proposals/" + both + "?comment=No").then().statusCode(403)
                .body("detail", not(containsString("other")));
        by("kim").get(API + "proposals").then().body("proposals", empty());
        long one = proposed(text("5").put(FEE).then());
        approve("kim", one).statusCode(200);

        // also after its end
        by("ben").delete(API + "proposals/" + both + "?comment=No").then().statusCode(200);
        approve("kim", both).statusCode(403).body("detail", not(containsString("other")));
        by("kim").get(API + "proposals").then().body("ended.revision", not(hasItem((int) both)));
    }

    @Test
    void theAuthorReadsWhatHasBecomeOfAProposal() {
        // given an author with a right for a prefix only
        long proposal = proposed(by("kim").contentType("text/plain").body("5").put(FEE + "?comment=Sale").then());
        by("ben").delete(API + "proposals/" + proposal + "?comment=Too much").then().statusCode(200);

        by("kim").get(API + "proposals").then().body("proposals", empty()).body("ended[0].revision", equalTo((int) proposal))
                .body("ended[0].comment", equalTo("Sale")).body("ended[0].names", equalTo(List.of("shop.fee")))
                .body("ended[0].end.by", equalTo("ben")).body("ended[0].end.comment", equalTo("rejected: Too much"));

        // and what was approved
        long approved = proposed(text("5").put(FEE).then());
        approve("ben", approved).statusCode(200);
        by("kim").get(API + "proposals").then().body("ended[0].revision", equalTo((int) approved))
                .body("ended[0].end.outcome", equalTo("approved")).body("ended[1].end.outcome", equalTo("rejected"));
    }

    /** Whoever has the password of a program could approve their own changes with it. */
    @Test
    void aProgramIsNoSecondPerson() {
        long proposal = proposed(text("5").put(FEE).then());
        approve("bot", proposal).statusCode(403).body("detail", containsString("quarkus.raft-config.rights.approve"));
        approve("root", proposal).statusCode(403);
        by("bot").get(API + "caller").then().body("approves", equalTo(false));
        by("kim").get(API + "caller").then().body("approves", equalTo(true));
        approve("kim", proposal).statusCode(200);
    }

    @Test
    void whatAListedPropertyRefersToNeedsApprovalToo() {
        for (String name : List.of("bank.limit", "%prod.bank.limit", "bank.name", "bank.main", "bank.other")) {
            proposed(text("5000").put(API + "properties/" + name).then());
        }
        text("5000").put(API + "properties/banks.limit").then().statusCode(201);
    }

    @Test
    void theNamesOfOneApplicationCanNeedApproval() {
        String fee = API + "properties/%orders.pay.fee";
        store.put("%orders.pay.fee", "4");
        long before = store.snapshot().revision();
        store.put("%orders.pay.fee", "5", WriteOptions.DEFAULTS.withUntil(Instant.now().plusSeconds(600)));

        // when people change them in any way, or what they refer to, then that is a proposal
        proposed(by("ann").delete(API + "plans/%orders.pay.fee").then());
        proposed(by("ann").delete(fee).then());
        proposed(text("1").put(API + "properties/%orders.pay.days?at=10m").then());
        proposed(text("1").put(API + "properties/%orders.credit.limit").then());
        proposed(text("%orders.pay.fee=1").header("If-Match", "*").post(API + "import").then());
        proposed(text("%at-29261227T000000Z--orders.pay.days=1").header("If-Match", "*").post(API + "import").then());
        proposed(text("other=1").header("If-Match", "*").post(API + "import?mode=replace").then());
        proposed(by("ann").contentType("application/json").body(Map.of("toRevision", before, "prefix", ""))
                .post(API + "rollbacks").then());
        text("6").put(fee + "?dryRun=true").then().statusCode(200).body("needsApproval", equalTo(true));
        approve("ben", proposed(text("6").put(fee).then())).statusCode(200).body("changes[0].value", equalTo("6"));

        // but shared names need no approval, nor those of other applications
        for (String name : List.of("pay.fee", "credit.limit", "%billing.pay.fee", "%billing.credit.limit", "%orders.other")) {
            text("1").put(API + "properties/" + name).then().statusCode(201);
        }
    }

    @Test
    void anAdministratorWritesInAnEmergency() {
        by("ann").contentType("text/plain").body("5").put(FEE + "?approval=none&comment=Outage").then().statusCode(403);
        by("root").contentType("text/plain").body("5").put(FEE + "?approval=none").then().statusCode(400);
        by("root").contentType("text/plain").body("5").put(FEE + "?approval=none&comment=Outage").then().statusCode(201)
                .body("comment", equalTo("without approval: Outage"));
        proposed(by("root").contentType("text/plain").body("6").put(FEE).then());
    }

    @Test
    void aRepeatedRequestHasTheSameResult() {
        store.put("shop.fee", "4");
        int before = store.history("shop.fee").size();
        for (int attempt = 1; attempt <= 2; attempt++) {
            long proposal = proposed(text("5").header("Idempotency-Key", "sale").header("If-Match", "*").put(FEE).then());
            for (int again = 1; again <= 2; again++) {
                by("ben").header("Idempotency-Key", "yes").post(API + "proposals/" + proposal + "/approval").then()
                        .statusCode(200).body("changes[0].value", equalTo("5"));
            }
        }
        text("6").header("Idempotency-Key", "sale").put(FEE).then().statusCode(422);
        assertThat(store.history("shop.fee")).hasSize(before + 1);
    }

    @Test
    void aDryRunShowsThatApprovalIsNeeded() {
        text("5").put(FEE + "?dryRun=true").then().statusCode(200).body("needsApproval", equalTo(true));
        text("5").put(API + "properties/other?dryRun=true").then().body("needsApproval", nullValue());
        by("ann").get(API + "proposals").then().body("proposals", empty());
    }

    @Test
    void aPlannedEndCountsFromTheApproval() {
        store.put("shop.fee", "4");
        long proposal = proposed(text("5").put(FEE + "?until=10m").then());
        approve("ben", proposal).statusCode(200).body("changes[0].planned.value", equalTo("4"));

        // To make it permanent, a second person is needed too.
        long permanent = proposed(by("ann").delete(API + "plans/shop.fee").then());
        by("ann").get(API + "plans").then().body("plans", hasSize(1));
        approve("ben", permanent).statusCode(200);
        by("ann").get(API + "plans").then().body("plans", empty());
        by("ann").get(FEE).then().body("value", equalTo("5"));

        // But a change that has not begun can be stopped.
        approve("ben", proposed(text("6").put(FEE + "?at=1h").then())).statusCode(202).body("changes", hasSize(1))
                .body("changes[0].name", equalTo("shop.fee"));
        by("ann").get(API + "plans").then().body("plans", hasSize(1));
        by("ann").delete(API + "plans/shop.fee").then().statusCode(200);
        by("ann").get(API + "plans").then().body("plans", empty());
    }

    @Test
    void aSecretStaysSecret() {
        String password = API + "properties/shop.password";
        long proposal = proposed(text("hunter2").put(password).then().body("proposal.changes[0].masked", equalTo(true))
                .body("proposal.changes[0].value", nullValue()));
        approve("ben", proposal).statusCode(200).body("changes[0].value", nullValue());
        assertThat(store.get("shop.password")).get().satisfies(it -> assertThat(it.value()).isEqualTo("hunter2"));
        text("other").put(password).then().statusCode(428);
        proposed(text("other").header("If-Match", "*").put(password).then());
    }

    @Test
    @Tag("applications")
    void aTrialBeginsWithTheApproval() {
        // given a proposal to change a property that the application uses
        long proposal = proposed(text("5").put(DAYS + "?trial=10s").then().body("proposal.trial", equalTo("10s")));

        // when it is approved while nobody uses the shop, then the trial fails, and the proposal shows why
        approve("ben", proposal).statusCode(409);
        by("ann").get(API + "proposals").then().body("proposals[0].revision", equalTo((int) proposal))
                .body("proposals[0].failedTrial.reason", containsString("0 HTTP requests"));
    }

    @Test
    @Tag("applications")
    void aSecondApprovalCanAcceptThatNobodyUsesTheValue() {
        // given a proposal whose trial has failed, because nobody uses the shop
        long proposal = proposed(text("5").put(DAYS + "?trial=10s").then());
        approve("ben", proposal).statusCode(409);

        // when this is accepted, then it is written
        by("ben").post(API + "proposals/" + proposal + "/approval?unjudged=accept").then().statusCode(200)
                .body("trial.fine", equalTo(1));
        by("ann").get(DAYS).then().body("value", equalTo("5"));
    }

    /** Has a property that instances can try. */
    @Path("/delivery")
    @ApplicationScoped
    public static class Delivery {
        @Inject
        @ConfigProperty(name = "shop.delivery-days", defaultValue = "2")
        LiveValue<Integer> days;

        @GET
        public int days() {
            return days.get();
        }
    }

    @Test
    void aRollbackLeavesProposalsAlone() {
        store.put("other", "1");
        long before = store.snapshot().revision();
        long proposal = proposed(text("5").put(FEE).then());
        store.put("other", "2");
        by("ben").contentType("application/json").body(Map.of("toRevision", before)).post(API + "rollbacks").then()
                .statusCode(201).body("changes", hasSize(1));
        approve("ben", proposal).statusCode(200);
    }

    @Test
    void aRollbackSaysThatOnlyAnAdministratorCanApproveIt() {
        // given a listed property, and a log level
        Map<String, Long> back = Map.of("toRevision", store.put("shop.fee", "4").revision());
        store.put("shop.fee", "5");
        store.put("quarkus.log.level", "INFO");

        // then the dry run and the proposal name the log level
        by("root").contentType("application/json").body(back).post(API + "rollbacks?dryRun=true").then()
                .body("changes.findAll { it.needsAdmin }.name", equalTo(List.of("quarkus.log.level")));
        long proposal = proposed(by("root").contentType("application/json").body(back).post(API + "rollbacks").then()
                .body("proposal.needsAdminFor", equalTo(List.of("quarkus.log.level"))));
        approve("ben", proposal).statusCode(403);
        by("root").delete(API + "proposals/" + proposal).then().statusCode(200);

        // and the form for emergencies works
        by("root").contentType("application/json").body(back).post(API + "rollbacks?approval=none&comment=Night").then()
                .statusCode(201);
        by("ben").get(FEE).then().body("value", equalTo("4")).body("comment", equalTo("without approval: Night"));
    }

    @Test
    void aRollbackListsThePlansThatItBringsBack() {
        text("1").put(API + "properties/other?at=1d").then().statusCode(202);
        Map<String, Long> back = Map.of("toRevision", store.snapshot().revision());
        store.cancelPlanned("other");

        for (String dryRun : List.of("true", "false")) {
            by("ann").contentType("application/json").body(back).post(API + "rollbacks?dryRun=" + dryRun).then()
                    .body("changes", empty()).body("plans.name", equalTo(List.of("other")))
                    .body("plans[0].event", equalTo("PLANNED"));
        }
    }

    @Test
    void aProposalSaysWhatHasOutdatedItAndTheHistoryHowItEnded() {
        long proposal = proposed(by("ann").contentType("application/merge-patch+json")
                .body("{\"shop.fee\": \"5\", \"other\": \"1\"}").patch(API + "properties").then());
        store.put("other", "2");

        by("ben").get(API + "proposals").then().body("proposals[0].changedSince", equalTo(List.of("other")));
        by("ben").delete(API + "proposals/" + proposal + "?comment=Late").then().statusCode(200);

        by("rae").get(API + "revisions").then().body("revisions[0].proposal.event", equalTo("rejected"))
                .body("revisions[0].cause", equalTo(Map.of("kind", "rejection", "proposer", "ann", "reason", "Late")))
                .body("revisions[0].proposal.by", equalTo("ann")).body("revisions[2].proposal.event", equalTo("proposed"))
                .body("revisions[2].proposal.names", hasItem("shop.fee"));
    }

    private static RequestSpecification text(String body) {
        return by("ann").contentType("text/plain").body(body);
    }

    static RequestSpecification by(String user) {
        return given().auth().preemptive().basic(user, user);
    }
}
