package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** The follower {@code orders} judges the writes that come in through a member of the shop. */
class JudgedWritesTest {
    private static final String REGION = "%orders.region";
    private static final CheckResult COMPLETE = new CheckResult(true, new TreeMap<>());
    private static final PropertyDeclaration REQUIRED = new PropertyDeclaration("region", ValueType.of(Integer.class), false,
            false, "orders",
            "region", false, null, List.of(), null, true, Set.of(DeclarationTrait.INJECTED));
    private static final PropertyDeclaration PIN = new PropertyDeclaration("pin", ValueType.of(String.class), true, true,
            "orders", "pin",
            false,
            null, List.of()).with(DeclarationTrait.SECRET);

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode member = installation.member();

    @Test
    void withoutAnInstanceTheWriteIsMadeUnchecked() {
        JsonNode response = installation.json(installation.leader(), put(REGION, "banana"));

        assertThat(response.get("unchecked")).hasToString("[\"orders\"]");
        assertThat(response.get("usedBy")).isEmpty();
        assertThat(response.get("effect").asText()).isEqualTo("unknown");
    }

    @Test
    void withoutAnInstanceAStrictWriteIsNotMade() {
        for (Exchange write : List.of(put(REGION, "banana"), put(REGION, "banana").query("dryRun", "true"),
                put(REGION, "banana").query("at", "1h"), put(REGION, "banana").query("trial", "10s"), file("region=banana"))) {
            Answer answer = installation.send(installation.leader(), write.query("unchecked", "reject"));

            assertThat(answer.status()).as("%s", answer).isEqualTo(503);
            assertThat(answer.json().get("unchecked")).hasToString("[\"orders\"]");
        }
        assertThat(installation.revision()).isZero();
    }

    @Test
    void secretsAndOtherApplicationsDoNotMakeAWriteUnchecked() {
        installation.json(installation.leader(), put("%orders.shop.password", "1").query("unchecked", "reject"));

        startOrders();
        installation.json(member, put("%orders.shop.limit", "5").query("unchecked", "reject"));
        installation.json(member, file("shop.limit=6\nshop.password=2").query("unchecked", "reject"));
    }

    @Test
    void aStrictWriteThroughAFollowerIsNotMadeEither() {
        WiredNode follower = installation.startShopFollower();

        assertThat(installation.send(follower, put(REGION, "banana").query("unchecked", "reject")).status()).isEqualTo(503);
        assertThat(installation.revision()).isZero();
        installation.json(follower, put("shop.limit", "5").query("unchecked", "reject"));
    }

    @Test
    void anOwnValueShowsTheSharedOnesThatItHides() {
        installation.json(member, put("currency", "CHF"));
        installation.json(member, put("%prod.currency", "USD"));
        installation.json(member, put("%dev.currency", "GBP"));
        installation.json(member, put("staff[1]", "bob"));
        installation.json(member, put("db.password", "canary"));

        JsonNode changes = installation
                .json(member, file("currency=EUR\nstaff[0]=ann\ndb.password=other\nsign=new").query("dryRun", "true"))
                .get("changes");

        assertThat(changes).extracting(it -> it.path("hides").toString()).containsExactly(
                "[{\"name\":\"currency\",\"value\":\"CHF\"},{\"name\":\"%prod.currency\",\"value\":\"USD\"}]",
                "[{\"name\":\"db.password\",\"value\":null,\"masked\":true}]", "",
                "[{\"name\":\"staff[1]\",\"value\":\"bob\"}]");
        assertThat(installation.json(member, put("%orders.currency", "EUR")).get("hides")).hasSize(2);
        assertThat(installation.json(member, put("%prod.currency", "EUR")).has("hides")).isFalse();
    }

    @Test
    void onlyTheBranchThatIsTakenMustLeaveItAbleToStart() {
        startOrders();
        String transaction = """
                {"compare": [{"name": "%orders.region", "value": "SEEN"}], "success": [{"name": "other", "value": "1"}],
                 "failure": [{"name": "%orders.region", "value": null}]}""";

        installation.json(member, post("transactions", transaction.replace("SEEN", "1")));
        assertRejected(post("transactions", transaction.replace("SEEN", "2")), "application orders", "orders#region");
    }

    @Test
    void aRollbackThatPreventsTheStartIsMadeWithAWarning() {
        startOrders();
        assertRejected(delete(REGION), "application orders");

        JsonNode response = installation.json(member, post("rollbacks", "{\"toRevision\": 0}"));

        assertThat(response.at("/changes/0/type").asText()).isEqualTo("REMOVE");
        assertThat(response.at("/startProblems/0/message").asText()).contains("application orders", "orders#region");
    }

    @Test
    void aRollbackNamesAnApplicationThatHasNotCheckedItsStart() {
        // given an application that answers only the check of types
        installation.json(member, put(REGION, "1"));
        installation.startOrders(REQUIRED).fleet().runs(new QueryableApplication() {
            @Override
            public ApplicationBuild build() {
                return new ApplicationBuild("orders", "slow", List.of("orders"));
            }

            @Override
            public CompletionStage<FeedResponse.Checked> evaluate(CheckRequest checkRequest, long timeoutMillis) {
                return checkRequest.topic() == CheckRequest.Topic.NEXT_START ? new CompletableFuture<>()
                        : CompletableFuture.completedFuture(new FeedResponse.Checked(List.of(), COMPLETE, null));
            }
        });
        installation.time().passMillis(2_000);

        // when a rollback removes what it needs
        JsonNode response = installation.json(member, post("rollbacks", "{\"toRevision\": 0}"));

        // then the response does not claim that it can start
        assertThat(response.get("partlyChecked")).hasToString("[\"orders\"]");
    }

    @Test
    void theApproverOfSuchARollbackIsWarnedToo() {
        // given a proposed rollback that removes what the application needs
        Installation guarded = new Installation(Safeguard.APPROVED);
        WiredNode node = guarded.member();
        guarded.json(node, put(REGION, "1"));
        guarded.json(node, approval(guarded.json(node, put("shop.limit", "5"))));
        guarded.startOrders(REQUIRED);
        JsonNode proposed = guarded.json(node, post("rollbacks", "{\"toRevision\": 0}"));

        // when a second person tries and gives the approval, then both responses say why it could not start
        for (Exchange approval : List.of(approval(proposed).query("dryRun", "true"), approval(proposed))) {
            assertThat(guarded.json(node, approval).at("/startProblems/0/message").asText()).contains("orders#region");
        }
    }

    private static Exchange approval(JsonNode proposed) {
        return new Exchange("POST", "proposals/" + proposed.at("/proposal/revision") + "/approval").by("ben");
    }

    @Test
    void onlyAnUndoThatRestoresAnEarlierStateMayPreventTheStart() {
        startOrders();
        String undo = "{\"revision\": " + installation.revision() + "}";
        assertThat(installation.json(member, post("undos", undo).query("dryRun", "true")).get("startProblems")).hasSize(1);

        installation.json(member, put("%orders.shop.limit", "5"));

        assertRejected(post("undos", undo), "application orders", "orders#region");
    }

    @Test
    void aPlanIsDroppedIfItWouldPreventTheStartWhenItIsDue() {
        // given a removal that was planned while the application was down
        installation.json(member, put(REGION, "1"));
        installation.json(member, delete(REGION).query("at", "10s"));

        // when it is due
        installation.startOrders(REQUIRED);
        installation.time().passMillis(15_000);

        // then the value stays
        assertThat(member.stored()).containsEntry(REGION, "1");
        assertThat(installation.json(member, Exchange.get("plans")).get("dropped")).hasSize(1);
    }

    @Test
    void aSharedValueIsCheckedWhenTheOwnOneIsRemoved() {
        // given a shared value that only the shop can use
        startOrders();
        installation.json(member, put("%orders.shop.limit", "5"));
        assertThat(installation.json(member, put("shop.limit", "plenty")).at("/usedBy/0/shadowedBy/name").asText())
                .isEqualTo("%orders.shop.limit");

        // then the own one must stay
        assertRejected(delete("%orders.shop.limit"), "must be a whole number");
    }

    @Test
    void aSettingThatItDoesNotHaveIsOnlyStoredOnRequest() {
        startOrders();
        String typo = "%orders.quarkus.rest-client.bnak.url";

        assertRejected(put(typo, "http://bank"), "unknown=accept");
        assertThat(installation.json(member, put(typo, "http://bank").query("unknown", "accept")).get("effect").asText())
                .isEqualTo("unused");
    }

    @ParameterizedTest
    @ValueSource(strings = { "%orders.quarkus.rest-client.bank.trust-store",
            "%orders.quarkus.rest-client.keystore.url", "%shop.quarkus.datasource.jdbc.max-size" })
    void allOtherSettingsStayProtected(String name) {
        assertRejected(put(name, "1").query("unknown", "accept"), "is protected");
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.datasource.jdbc.max-size", "%prod.quarkus.datasource.jdbc.max-size",
            "quarkus.datasource.jdbc.max-lifetime" })
    void aSettingWithoutAnApplicationNeedsOne(String name) {
        assertRejected(put(name, "1").query("unknown", "accept"), "can only be stored for one application");
    }

    @ParameterizedTest
    @ValueSource(strings = { "%orders.quarkus.datasource.jdbc.url",
            "%orders.quarkus.fault-tolerance.global.fallback.fallback-method" })
    void aSettingThatItHasNotOpenedIsOnlyStoredOnRequest(String name) {
        startOrders();

        assertRejected(put(name, "1"), "quarkus.raft-config.open");
        assertThat(installation.json(member, put(name, "1").query("unknown", "accept")).get("effect").asText())
                .isEqualTo("unused");
    }

    @Test
    void aSecretIsCheckedButNotShown() {
        startOrders();

        assertRejected(put("%orders.pin", "1234"), "names.secret");
        assertThat(installation.json(member, put("%orders.shop.password", "1234")).toString()).contains("masked")
                .doesNotContain("partlyChecked", "\"1234\"");
    }

    @Test
    void aValueThatNeedsARestartCanNotBeTried() {
        startOrders();

        assertRejected(put(REGION, "2").query("trial", "10s"), "after a restart");
        assertThat(installation.json(member, put(REGION, "2")).get("effect").asText()).isEqualTo("restart");
    }

    @Test
    void anImportSkipsWhatItRejectsAndFindsWhatItDoesNotUse() {
        startOrders();

        JsonNode imported = installation.json(member,
                file("shop.limit=plenty\nshop.fee=3\nquarkus.rest-client.bnak.url=http://bank").query("skip", "refused"));

        assertThat(imported.get("skipped")).hasSize(2);
        assertThat(member.stored()).containsOnlyKeys(REGION, "%orders.shop.fee");
        assertRejected(file("regiom=2").query("unused", "reject"), "Did you mean %orders.region?");
    }

    private void startOrders() {
        installation.json(member, put(REGION, "1"));
        installation.startOrders(REQUIRED, PIN);
    }

    private void assertRejected(Exchange write, String... reasons) {
        Answer answer = installation.send(member, write);
        assertThat(answer.status()).as("%s", answer).isEqualTo(422);
        assertThat(answer.toString()).contains(reasons);
    }

    private static Exchange put(String name, String value) {
        return write("PUT", "properties/" + name).body("text/plain", value);
    }

    private static Exchange delete(String name) {
        return write("DELETE", "properties/" + name);
    }

    private static Exchange post(String path, String json) {
        return write("POST", path).body("application/json", json);
    }

    private static Exchange file(String text) {
        return write("POST", "import").query("application", "orders").header("If-Match", "*").body("text/plain", text);
    }

    /** The HTTP API measures the timeout in real time, of which a busy machine needs more. */
    private static Exchange write(String method, String path) {
        return new Exchange(method, path).query("timeout", "60s");
    }
}
