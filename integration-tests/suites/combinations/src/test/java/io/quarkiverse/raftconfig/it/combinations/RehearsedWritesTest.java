package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** Which instances rehearse a write, and how often. Their beans and databases are scripted. */
class RehearsedWritesTest {

    private static final String ROOMS = "shop.rooms";
    private static final String USER = "shop.user";
    private static final Map<String, CodedReason> BREAKS = Map.of("bad", ReasonCode.BROKEN_BEAN.of("org.acme.Rooms"), "slow",
            ReasonCode.NOT_REHEARSED.of("it hangs"));
    private static final Map<String, CodedReason> REFUSES = Map.of("bad", ReasonCode.LOGIN_REFUSED.of("the ledger refuses"),
            "down", ReasonCode.NOT_REHEARSED.of("the ledger is down"));

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode member = installation.member();

    @Test
    void aBeanOfAnotherApplicationRejectsAWriteUnlessThatIsAccepted() {
        installation.startOrders().beans().reads(ROOMS, BREAKS);

        assertRejected(member, put(ROOMS, "bad"), "broken-bean", "application orders", "org.acme.Rooms", "broken=accept");
        assertRejected(member, put(ROOMS, "bad").query("dryRun", "true"), "broken-bean");
        assertThat(installation.json(member, put(ROOMS, "slow")).get("partlyChecked")).hasToString("[\"orders\"]");

        installation.json(member, put(ROOMS, "bad").query("broken", "accept"));
    }

    @Test
    void aSlowBeanOfTheMemberCountsAsOneOfAnotherApplication() {
        member.beans().reads(ROOMS, BREAKS);

        assertThat(installation.json(member, put(ROOMS, "slow")).get("partlyChecked")).hasToString("[\"shop\"]");
        assertThat(installation.send(member, put(ROOMS, "slow").query("unchecked", "reject")).toString())
                .contains("have not checked the values: shop");
    }

    @Test
    void aRefusalCountsAlsoIfTheWriteHasTheSameNameForAnotherApplication() {
        installation.startBilling();
        member.logins().reads(USER, REFUSES);

        assertRejected(member, new Exchange("PATCH", "properties").query("timeout", "60s").query("unknown", "accept")
                .body("application/merge-patch+json", "{\"%billing.shop.user\": \"good\", \"shop.user\": \"bad\"}"),
                "login-refused");
    }

    @Test
    void theChoiceOfAFollowersCallerReachesTheOtherApplications() {
        WiredNode follower = installation.startShopFollower();
        installation.startOrders().beans().reads(ROOMS, BREAKS);

        assertRejected(follower, put(ROOMS, "bad").query("dryRun", "true"), "broken-bean");
        assertThatThrownBy(() -> installation.get(follower.store().put(ROOMS, "bad"))).cause().isInstanceOf(Refused.class)
                .hasMessageContaining("acceptingBroken").hasMessageNotContaining("org.acme");

        installation.json(follower, put(ROOMS, "bad").query("broken", "accept").query("unchecked", "reject"));
        installation.get(follower.store().acceptingBroken().put(ROOMS, "bad"));
    }

    @Test
    void aFollowerWithATokenRehearsesItsOwnWrites() {
        WiredNode orders = installation.startOrdersWithItsToken(_ -> {
        });
        orders.beans().reads("%orders.rooms", BREAKS);
        orders.logins().reads("%orders.user", REFUSES);

        assertRejected(orders, put("%orders.rooms", "bad"), "org.acme.Rooms");
        assertRejected(orders, put("%orders.user", "bad"), "login-refused");

        assertThat(orders.logins().rehearsed()).containsExactly("bad");
    }

    @Test
    void aWriteThatNoBeanReadsNeedsNoRead() {
        member.beans().reads(ROOMS, BREAKS);
        installation.json(member, put("shop.other", "1"));
        int reads = installation.linearizableReads();

        installation.json(member, put("shop.other", "2"));

        assertThat(installation.linearizableReads()).isEqualTo(reads);
        assertThat(member.beans().rehearsed()).isEmpty();
    }

    @Test
    void noRepairIsRehearsed() {
        // given a broken value that was corrected
        WiredNode follower = installation.startShopFollower();
        installation.startOrders();
        long broken = installation.json(member, put(ROOMS, "bad")).get("revision").asLong();
        installation.forEachStart(it -> {
            it.beans().reads(ROOMS, BREAKS);
            it.logins().reads(ROOMS, REFUSES);
        });

        // when it returns in each way, through a member and through a follower
        for (WiredNode through : List.of(member, follower)) {
            long corrected = installation.json(member, put(ROOMS, "good")).get("revision").asLong();
            String undo = "{\"revision\": " + corrected + "}";
            installation.json(through, post("undos", undo).query("dryRun", "true"));
            installation.json(through, post("undos", undo));
            installation.json(member, put(ROOMS, "good"));
            installation.json(through, post("rollbacks", "{\"toRevision\": " + broken + ", \"prefix\": \"shop.\"}"));
        }
        installation.json(member, put(ROOMS, "good").query("until", "1m"));
        installation.time().passMillis(70_000);
        assertThat(member.stored()).containsEntry(ROOMS, "bad");
        installation.json(member, put(ROOMS, "good"));
        installation.json(member, put(ROOMS, "bad").query("at", "1m").query("broken", "accept"));
        installation.time().passMillis(70_000);

        // then nobody has been asked about it
        assertThat(member.stored()).containsEntry(ROOMS, "bad");
        assertThat(triedLogins()).containsOnly("good");
        assertThat(installation.nodes()).flatMap(it -> it.beans().rehearsed()).containsOnly("good");
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void anImportSkipsAValueThatBreaksABean(boolean isOfMember) {
        (isOfMember ? member : installation.startOrders()).beans().reads(ROOMS, BREAKS);

        JsonNode imported = installation.json(member,
                ListReader.importing(ROOMS + "=bad", "shop.other=1").query("skip", "refused"));

        assertThat(imported.get("skipped").findValuesAsText("code")).containsExactly("broken-bean");
        assertThat(member.stored()).containsOnlyKeys("shop.other");
    }

    @ParameterizedTest
    @CsvSource({ "true,true", "true,false", "false,true", "false,false" })
    void aWriteIsRehearsedAgainIfAnotherOneChangesWhatTheBeanHasRead(boolean isOfMembers, boolean throughFollower) {
        WiredNode orders = installation.startOrders();
        for (WiredNode node : isOfMembers ? List.of(member, installation.leader()) : List.of(orders)) {
            node.beans().reads(ROOMS, BREAKS);
            node.beans().alsoReads("shop.suffix");
        }

        // given a write of the bean's other name that is in the log, but can't be committed yet
        List<Runnable> disks = installation.nodes().stream().filter(it -> !it.equals(orders)).map(installation::hangDisk)
                .toList();
        var first = put("shop.suffix", "d").send(installation.leader().api(), installation.time()).answer();
        installation.time().passMillis(30);
        var second = put(ROOMS, "ba").send((throughFollower ? orders : member).api(), installation.time()).answer();
        installation.time().passMillis(60);
        disks.forEach(Runnable::run);

        assertThat(installation.get(first).isSuccess()).isTrue();
        assertThat(installation.get(second).toString()).contains("broken-bean");
        assertThat(installation.nodes()).flatMap(it -> it.beans().rehearsed()).hasSizeGreaterThan(1).containsOnly("ba");
    }

    @Test
    void aLoginIsTriedOnceThoughManyInstancesAndApplicationsUseIt() {
        WiredNode follower = installation.startShopFollower();
        installation.startOrders();
        installation.startBilling();
        installation.forEachStart(it -> it.logins().reads(USER, REFUSES));

        assertRejected(member, put(USER, "bad"), "login-refused", "the ledger refuses", "broken=accept");
        installation.json(member, put(USER, "first"));
        installation.json(follower, put(USER, "second").query("unchecked", "reject"));
        installation.json(member, put(USER, "bad").query("dryRun", "true"));
        installation.json(follower, put(USER, "bad").query("dryRun", "true"));
        installation.json(member, put(USER, "bad").query("broken", "accept"));

        assertThat(triedLogins()).containsExactlyInAnyOrder("bad", "first", "second");
    }

    @Test
    void anotherApplicationTriesItsLoginOnceAlsoIfTheWriteIsRetried() {
        List.of(installation.startOrders(), installation.startBilling()).forEach(it -> it.logins().reads(USER, REFUSES));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertRejected(member, put(USER, "bad").header("Idempotency-Key", "k"), "login-refused");
        }
        for (int attempt = 0; attempt < 2; attempt++) {
            installation.json(member, put(USER, "good").header("Idempotency-Key", "k"));
        }

        assertThat(triedLogins()).containsExactlyInAnyOrder("bad", "good");
    }

    @Test
    void aWriteWhoseConditionFailsTriesNoLogin() {
        member.logins().reads(USER, REFUSES);

        assertThat(installation.send(member, put(USER, "bad").header("If-Match", "*")).status()).isEqualTo(412);

        assertThat(triedLogins()).isEmpty();
    }

    @Test
    void aDatabaseThatDoesNotAnswerIsReported() {
        WiredNode follower = installation.startShopFollower();
        installation.startOrders().logins().reads(USER, REFUSES);

        JsonNode written = installation.json(member, put(USER, "down").query("unchecked", "reject"));

        assertThat(written.at("/notRehearsed/0/message").asText()).contains("the ledger is down");
        assertThat(written.get("partlyChecked")).hasToString("[\"orders\"]");
        assertThat(installation.json(follower, put(USER, "down")).get("partlyChecked")).hasToString("[\"orders\"]");
    }

    @Test
    void theLoginOfAProposalIsTriedWhenItIsApproved() {
        Installation guarded = new Installation(Safeguard.APPROVED);
        WiredNode node = guarded.member();
        node.logins().reads(USER, REFUSES);
        long proposal = guarded.json(node, put(USER, "bad").by("ann")).at("/proposal/revision").asLong();
        assertThat(node.logins().rehearsed()).isEmpty();

        Exchange approval = new Exchange("POST", "proposals/" + proposal + "/approval").query("timeout", "60s").by("ben");
        assertThat(guarded.send(node, approval).toString()).contains("login-refused");
        guarded.json(node, approval.query("broken", "accept"));

        assertThat(node.logins().rehearsed()).containsExactly("bad");
        assertThat(node.stored()).containsEntry(USER, "bad");
    }

    private List<String> triedLogins() {
        return installation.nodes().stream().flatMap(it -> it.logins().rehearsed().stream()).toList();
    }

    private void assertRejected(WiredNode through, Exchange write, String... reasons) {
        Answer answer = installation.send(through, write);
        assertThat(answer.status()).as("%s", answer).isEqualTo(422);
        assertThat(answer.toString()).contains(reasons);
    }

    private static Exchange put(String name, String value) {
        return new Exchange("PUT", "properties/" + name).query("timeout", "60s").body("text/plain", value);
    }

    private static Exchange post(String path, String json) {
        return new Exchange("POST", path).query("timeout", "60s").body("application/json", json);
    }
}
