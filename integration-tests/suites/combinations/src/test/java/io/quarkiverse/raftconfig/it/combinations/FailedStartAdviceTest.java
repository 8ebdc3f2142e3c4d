package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.StartReports;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** What the store lists and offers after a start of orders has failed. */
class FailedStartAdviceTest {
    private static final ApplicationBuild ORDERS = new ApplicationBuild("orders", "1", List.of("orders", "prod"));

    private Installation installation = new Installation(Safeguard.DIRECT);
    private long starts;

    private static PropertyDeclaration injected(String name, boolean isLive, boolean isRequired) {
        return new PropertyDeclaration(name, ValueType.of(String.class), !isRequired, isLive, "orders", "field", false, null,
                List.of(), null, isRequired, Set.of(DeclarationTrait.INJECTED));
    }

    private JsonNode json(Exchange request) {
        return installation.json(installation.member(), request);
    }

    private void store(String... names) {
        List.of(names).forEach(name -> json(put(name, installation.revision() + 1).query("unchecked", "accept")));
        installation.time().passMillis(3_000);
    }

    private static StartReports reportsOf(WiredNode member) {
        return ((MemberFleet) member.fleet()).applications().starts();
    }

    /** To the leader, so that the member which answers has got the report from another one. */
    private void report(Outcome outcome, @Nullable StartInputs inputs) {
        installation.get(reportsOf(installation.leader()).add(List.of(new InstanceStart(++starts, ORDERS, "pod",
                installation.revision(), installation.now().toEpochMilli(), 0, outcome, inputs, null))));
        installation.time().passMillis(2_000);
    }

    private JsonNode failure() {
        return json(Exchange.get("applications")).at("/failedStarts/0");
    }

    private List<String> changes() {
        return failure().at("/lastGood/changes").findValuesAsText("name");
    }

    private List<String> rollbacks() {
        return failure().at("/lastGood/rollbackPrefixes").valueStream().map(JsonNode::asText).toList();
    }

    @Test
    void aPropertyThatTheServiceDoesNotUseIsNeitherListedNorOffered() {
        // given changes of names that orders never reads, and one of them removed
        store("smtp.old");
        report(Outcome.GOOD, null);
        store("smtp.password", "%orders.typo");
        json(new Exchange("DELETE", "properties/smtp.old"));

        // when a start fails for another reason
        report(Outcome.FAILED, installation.startOrders().startInputs());

        // then
        assertThat(changes()).isEmpty();
        assertThat(failure().at("/lastGood/complete").asBoolean()).isTrue();
        assertThat(rollbacks()).isEmpty();
    }

    @Test
    void aNameCountsAsUsedIfCodeLooksItUpOrADeployedExpressionRefersToIt() {
        report(Outcome.GOOD, null);
        store("looked.up", "referred.to", "neither");
        WiredNode orders = installation.startOrdersMounting(Map.of("shop.limit", "${between}", "between", "${referred.to}"));
        orders.config().getValue("shop.limit", String.class);
        orders.config().getValue("looked.up", String.class);

        report(Outcome.FAILED, orders.startInputs());

        assertThat(changes()).containsExactly("referred.to", "looked.up");
    }

    @Test
    void thePropertyThatWaitsForARestartIsTheFirstStepAndIsRolledBackAlone() {
        // given a running instance that has the new key, but not yet the new port
        store("%orders.db.port");
        WiredNode orders = installation.startOrders(injected("db.port", false, true), injected("bank.api-key", true, false),
                injected("bank.url", true, false));
        report(Outcome.GOOD, null);
        store("%orders.db.port", "%orders.bank.url", "%orders.bank.api-key");
        ((FollowerNode) orders.node())
                .reportCondition(BuildInstances.one("pod", installation.revision(), List.of("db.port"), List.of()));

        // when a start fails
        report(Outcome.FAILED, orders.startInputs());

        // then
        assertThat(rollbacks()).containsExactly("%orders.db.port", "%orders.bank.url", "%orders.bank.api-key");
        assertThat(failure().at("/lastGood/changes/0/evidence").asText()).isEqualTo("restart");
    }

    @Test
    void aMissingValueIsNamedAndNoOtherPropertyIsOffered() {
        // given a required value that was removed, and 27 new ones
        store("%orders.db.url");
        report(Outcome.GOOD, null);
        json(new Exchange("DELETE", "properties/%orders.db.url").query("unchecked", "accept"));
        List<String> others = IntStream.range(0, 27).mapToObj(it -> "other." + it + ".size").toList();
        store(others.stream().map(it -> "%orders." + it).toArray(String[]::new));

        // when a start reads them all, and one that was never stored
        WiredNode orders = installation.startOrders(injected("db.url", false, true), injected("db.name", false, true),
                injected("db.schema", false, false));
        others.forEach(it -> orders.config().getConfigValue(it));
        List.of("db.url", "db.name", "db.schema").forEach(it -> orders.config().getConfigValue(it));
        report(Outcome.FAILED, orders.startInputs());

        // then
        assertThat(failure().get("missing").toString()).isEqualTo("[\"db.name\",\"db.url\"]");
        assertThat(changes()).hasSize(28).startsWith("%orders.db.url");
        assertThat(rollbacks()).containsExactly("%orders.db.url");
    }

    @Test
    void aValueThatTheInstanceCannotUseIsOfferedFirstUntilItIsCorrected() {
        // given a value that the next build rejects, and five changes after it
        report(Outcome.GOOD, null);
        List<String> names = IntStream.range(0, 6).mapToObj(it -> "%orders.size-" + it).toList();
        store(names.toArray(String[]::new));

        // when that build fails
        report(Outcome.FAILED, new StartInputs(1, names, List.of(), List.of("%orders.size-0", "%billing.size")));

        // then
        assertThat(failure().get("invalid").findValuesAsText("name")).containsExactly("%orders.size-0");
        assertThat(rollbacks()).startsWith("%orders.size-0");
        assertThat(failure().get("runningBuilds")).isEmpty();
        store("%orders.size-0");
        assertThat(failure().has("invalid")).isFalse();
    }

    @Test
    void noSharedSecretAndNoHalfOfALoginIsOffered() {
        // given a rotated login, a shared secret, and a name that is the beginning of another one
        report(Outcome.GOOD, null);
        json(new Exchange("PATCH", "properties").query("unchecked", "accept").body("application/merge-patch+json",
                "{\"%orders.db.user\": \"b\", \"%orders.db.password\": \"c\"}"));
        store("smtp.password", "smtp.host", "smtp.host-of-others", "timeout");

        // when a start fails that uses all but the longer name
        report(Outcome.FAILED, new StartInputs(1,
                List.of("%orders.db.user", "%orders.db.password", "smtp.password", "smtp.host", "timeout"), List.of()));

        // then
        assertThat(changes()).hasSize(5);
        assertThat(rollbacks()).containsExactly("timeout", "%orders.");
    }

    @Test
    void norIfBothHalvesWaitForARestart() {
        // given a running instance that has neither the new user nor the new password
        WiredNode orders = installation.startOrders(injected("db.user", false, false), injected("db.password", false, false));
        report(Outcome.GOOD, null);
        json(new Exchange("PATCH", "properties").query("unchecked", "accept").body("application/merge-patch+json",
                "{\"%orders.db.user\": \"b\", \"%orders.db.password\": \"c\"}"));
        installation.time().passMillis(3_000);
        ((FollowerNode) orders.node()).reportCondition(
                BuildInstances.one("pod", installation.revision(), List.of("db.user", "db.password"), List.of()));

        // when a start fails
        report(Outcome.FAILED, orders.startInputs());

        // then both go back together
        assertThat(failure().findValuesAsText("evidence")).containsExactly("restart", "restart");
        assertThat(rollbacks()).containsExactly("%orders.");
    }

    @Test
    void withoutAReportOfItsUseASharedPropertyIsMarkedAndNotOffered() {
        // given an instance that was killed or has an earlier version, and a change after its start
        report(Outcome.GOOD, null);
        store("%orders.size", "smtp.host");
        report(Outcome.FAILED, null);
        store("%orders.later");

        // then
        assertThat(changes()).containsExactly("%orders.size", "smtp.host");
        assertThat(failure().findValues("useUnknown")).hasSize(2);
        assertThat(rollbacks()).containsExactly("%orders.size");

        // and so is a change that is older than the history of the instance
        report(Outcome.FAILED, new StartInputs(installation.revision(), List.of(), List.of()));
        assertThat(changes()).containsExactly("%orders.size", "smtp.host");
    }

    @Test
    void aRetirementEndsTheWarningOnAllMembers() {
        // given failures of an application with an own property
        store("%orders.size");
        report(Outcome.GOOD, null);
        report(Outcome.FAILED, null);
        json(new Exchange("DELETE", "applications/orders").query("dryRun", true));
        assertThat(failure().isMissingNode()).isFalse();

        // when it is retired
        json(new Exchange("DELETE", "applications/orders"));
        installation.time().passMillis(2_000);

        // then the metric and the webhooks, which read the same list, have nothing either
        assertThat(installation.nodes()).allSatisfy(member -> assertThat(reportsOf(member).failures()).isEmpty());

        // and a new application of that name is not rolled back to the retired one
        report(Outcome.FAILED, null);
        assertThat(failure().get("starts")).hasSize(1);
        assertThat(failure().has("lastGood")).isFalse();
    }

    @Test
    void soDoesAnApprovedRetirement() {
        installation = new Installation(Safeguard.APPROVED);
        approve(json(put("%orders.shop.limit", 5).query("unchecked", "accept")));
        report(Outcome.FAILED, null);

        JsonNode proposed = json(new Exchange("DELETE", "applications/orders"));
        assertThat(failure().isMissingNode()).isFalse();
        approve(proposed);

        assertThat(failure().isMissingNode()).isTrue();
    }

    private void approve(JsonNode proposed) {
        json(new Exchange("POST", "proposals/" + proposed.at("/proposal/revision") + "/approval").by("ben"));
    }
}
