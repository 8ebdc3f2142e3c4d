package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** A write does what its caller says that it means. */
class IntentsTest {
    private Installation installation = new Installation(Safeguard.DIRECT);

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void aChangeBackIsNoUndo(boolean isOnFollower) {
        send(put("shop.open", false));
        long opened = revisionOf(put("shop.open", true));

        JsonNode closed = installation.json(nodeFor(isOnFollower), transaction("shop.open", opened, "false"));

        assertThat(causeOf(closed.get("revision").longValue())).isEqualTo("change");
    }

    @Test
    void aChangeBackGetsTheChecksOfNewValues() {
        // given the first value of a property without which the shop does not start
        long named = revisionOf(put(Installation.REQUIRED, "Shop"));
        String removal = "{'compare': [{'name': 'shop.name', 'revision': " + named
                + "}], 'success': [{'name': 'shop.name', 'value': null}]}";

        // then only an undo may remove it
        assertThat(answerTo(posting("transactions", removal))).contains("422", "required-to-start");
        assertThat(answerTo(undo(named))).startsWith("201");
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void aValueThatWasTakenBackNeedsItsTrial(boolean isRollback) {
        // given
        installation = new Installation(Safeguard.TRIED);
        long good = revisionOf(put("shop.limit", 1).inEmergency());
        long harmful = revisionOf(put("shop.limit", 666).inEmergency());
        long back = revisionOf(isRollback ? posting("rollbacks", "{'toRevision': " + good + "}") : undo(harmful));

        // then
        assertThat(answerTo(put("shop.limit", 666))).contains("trial-required");
        assertThat(answerTo(transaction("shop.limit", back, "666"))).contains("trial-required");
        assertThat(answerTo(undo(back))).contains("trial-required");
    }

    @ParameterizedTest
    @CsvSource({ "false, false", "false, true", "true, false", "true, true" })
    void aValueThatCodeHasSwitchedBackNeedsNoTrial(boolean isOnFollower, boolean expectsStore) {
        // given code that has switched a property forth and back
        installation = new Installation(Safeguard.TRIED);
        ReactiveConfigStore store = nodeFor(isOnFollower).store();
        long last = installation.get(store.put("shop.sign", "open")).revision();
        for (String value : List.of("closed", "open")) {
            Changes change = Changes.none().put("shop.sign", value);
            Expectation unchanged = Expectation.revision(last);
            last = installation.get(expectsStore ? store.apply(change, WriteOptions.DEFAULTS.withExpectation(unchanged))
                    : store.transact(Comparison.when("shop.sign", unchanged).then(change))).revision();
        }

        // then only a new value needs a trial
        assertThat(causeOf(last)).isEqualTo("change");
        assertThat(answerTo(put("shop.sign", "sold"))).contains("trial-required");
        assertThat(answerTo(put("shop.sign", "closed"))).startsWith("200");
    }

    @Test
    void anUndoThatAFollowerOfEccc771bHasGuessedCountsAsASwitchBack() {
        // given a transaction of its code, for which it names the cause "undo"
        installation = new Installation(Safeguard.TRIED);
        send(put("shop.sign", "open").inEmergency());
        long closed = revisionOf(put("shop.sign", "closed").inEmergency());
        Transaction back = new Transaction("job", null, "key", List.of(new Change("shop.sign", "open", Expectation.none())))
                .comparing(List.of(new Compare("shop.sign", Expectation.revision(closed))), List.of())
                .causedBy(Cause.of(Cause.Kind.UNDO).with(Cause.Detail.REVISION, closed));

        // when
        installation.get(installation.startShopFollower().node().propose(back, 5_000));

        // then the history shows an undo, but the replaced value needs no trial
        assertThat(send(Exchange.get("revisions/" + (closed + 1))).get("cause"))
                .hasToString("{\"kind\":\"undo\",\"revision\":" + closed + "}");
        assertThat(answerTo(put("shop.sign", "closed"))).startsWith("200");
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void aScriptSwitchesAValueBackAndForthWithoutATrial(boolean isOnFollower) {
        installation = new Installation(Safeguard.TRIED);
        send(put("shop.sign", "open").inEmergency());
        long last = revisionOf(put("shop.sign", "closed").inEmergency());
        WiredNode node = nodeFor(isOnFollower);

        for (String value : List.of("open", "closed", "open")) {
            last = installation.json(node, transaction("shop.sign", last, value)).get("revision").longValue();
        }

        assertThat(causeOf(last)).isEqualTo("change");
        assertThat(answerTo(undo(last))).startsWith("201");
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void theUndoOfAPersonTakesAValueBackWhateverItsWay(boolean isOnFollower) {
        // given
        installation = new Installation(Safeguard.TRIED);
        send(put("shop.limit", 1).inEmergency());
        long harmful = revisionOf(put("shop.limit", 666).inEmergency());
        WiredNode node = nodeFor(isOnFollower);

        // when
        installation.json(node, posting("undos", "{'revision': " + harmful + ", 'comment': 'Too high'}"));

        // then
        assertThat(installation.send(node, put("shop.limit", 666)).toString()).contains("trial-required");
    }

    @Test
    void laterChangesDoNotFreeTheUndoOfAnUndoFromItsTrial() {
        installation = new Installation(Safeguard.TRIED);
        long back = revisionOf(undo(revisionOf(put("shop.limit", 666).inEmergency())));
        send(put("shop.limit", 1).inEmergency());
        send(new Exchange("DELETE", "properties/shop.limit"));

        assertThat(answerTo(undo(back))).contains("trial-required");
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void aProposedUndoIsJudgedAsAnUndoAndNotAsARollback(boolean isOvertaken) {
        // given a proposed undo of the first value of a property without which the shop does not start
        installation = new Installation(Safeguard.APPROVED);
        long named = revisionOf(put(Installation.REQUIRED, "Shop").inEmergency());
        JsonNode proposal = send(undo(named)).at("/proposal/revision");

        if (isOvertaken) {
            send(put("shop.limit", 1).inEmergency());
        }

        // then it may remove that value only if the shop returns to a state that it has had
        assertThat(answerTo(new Exchange("POST", "proposals/" + proposal + "/approval").by("ben")))
                .startsWith(isOvertaken ? "422" : "20").contains("required-to-start");
    }

    @Test
    void theValueBeforeAnOrdinaryChangeNeedsNoTrial() {
        installation = new Installation(Safeguard.TRIED);
        send(put("shop.limit", 1).inEmergency());
        send(put("shop.limit", 2).inEmergency());

        assertThat(answerTo(put("shop.limit", 1))).startsWith("200");
    }

    @Test
    void anImportThatAddsKeepsWhatTheApplicationGetsFromTheStore() {
        send(put("bank.password", "of-production"));
        send(put("%prod.bank.name", "Savings"));
        send(put("bank.hosts[0]", "a"));

        JsonNode done = send(adding("bank.password=dev\nbank.name=Test\nbank.hosts=b\nbank.fee=1"));

        assertThat(done.get("changes").findValuesAsText("name")).containsExactly("%orders.bank.fee");
        assertThat(done.get("skipped").findValuesAsText("code")).hasSize(3).containsOnly("shared-value-kept");
        assertThat(done.has("missingSecrets")).isFalse();
    }

    @Test
    void anImportThatWasUndoneCanBeCorrectedButAPipelineDoesNotRepeatIt() {
        send(undo(revisionOf(adding("bank.fee=100"))));

        assertThat(answerTo(importing("bank.fee=100"))).startsWith("409").contains("drift");
        assertThat(send(adding("bank.fee=1")).get("changes").findValuesAsText("value")).containsExactly("1");
    }

    @Test
    void anImportDoesNotAddWhatSomebodyHasRemoved() {
        send(adding("bank.fee=1\nbank.name=Test"));
        send(new Exchange("DELETE", "properties/%orders.bank.fee"));

        assertThat(send(adding("bank.fee=1\nbank.name=Test")).get("drift").findValuesAsText("kind")).containsExactly("REMOVED");
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void theEndOfATemporaryValueIsNoRemoval(boolean onlyAdds) {
        setForAMinute("%orders.bank.fee");

        JsonNode done = send(onlyAdds ? adding("bank.fee=1") : importing("bank.fee=1"));

        assertThat(done.get("changes").findValuesAsText("value")).containsExactly("1");
        assertThat(done.get("drift")).isEmpty();
    }

    @Test
    void aTemporaryValueDoesNotHideAnEarlierRemoval() {
        send(adding("bank.fee=1\nbank.name=Test"));
        long removal = revisionOf(new Exchange("DELETE", "properties/%orders.bank.fee"));
        setForAMinute("%orders.bank.fee");

        JsonNode done = send(adding("bank.fee=1\nbank.name=Test"));

        assertThat(done.get("changes")).isEmpty();
        assertThat(done.get("drift").findValuesAsText("revision")).containsExactly(String.valueOf(removal));
    }

    @Test
    void theEndOfAValueThatARollbackHasMadeTemporaryIsDrift() {
        long temporary = revisionOf(put("%orders.bank.fee", 5).query("until", "1m"));
        send(importing("bank.fee=1").query("drift", "overwrite"));
        send(posting("rollbacks", "{'toRevision': " + temporary + "}"));
        installation.time().passMillis(70_000);

        assertThat(answerTo(importing("bank.fee=1"))).startsWith("409").contains("REMOVED");
    }

    @Test
    void aProposalAndItsApprovalNameTheSameValuesThatOnlyRecordTheSource() {
        // given the proposal of a file with one stored value, one new value, and one that is only temporary so far
        installation = new Installation(Safeguard.APPROVED);
        send(put("%orders.shop.sign", "open").inEmergency());
        send(put("%orders.shop.text", "old").inEmergency());
        send(put("%orders.shop.fee", 5).query("until", "1h").inEmergency());
        JsonNode proposed = send(importing("shop.sign=open\nshop.text=new\nshop.fee=5").query("drift", "overwrite"));
        String path = "proposals/" + proposed.at("/proposal/revision") + "/approval";

        // when it is listed, checked, approved, and approved again
        List<JsonNode> responses = List.of(proposed, send(Exchange.get("proposals")).at("/proposals/0"),
                send(new Exchange("POST", path).by("ben").query("dryRun", true)),
                send(new Exchange("POST", path).by("ben").header("Idempotency-Key", "once")),
                send(new Exchange("POST", path).by("ben").header("Idempotency-Key", "once")));

        // then
        assertThat(responses).allSatisfy(it -> assertThat(it.path("confirmed")).hasToString("[\"%orders.shop.sign\"]"));
    }

    @Test
    void anImportDoesNotAdviseToWriteAPasswordIntoTheFile() {
        JsonNode done = send(adding("bank.password=${BANK_PASSWORD}\nbank.fee=1"));

        assertThat(done.at("/skipped/0/reason").asText()).contains("is a secret").doesNotContain("write the text");
    }

    @Test
    void onlyTheChangesAfterAnExportAreDrift() {
        send(put("%orders.bank.fee", 1));
        long exported = revisionOf(put("%orders.bank.name", "Savings"));
        send(put("%orders.bank.name", "Loans"));

        assertThat(answerTo(importing("bank.fee=2\nbank.name=Savings").header("Prefer", "exported=" + exported)))
                .startsWith("409").contains("bank.name").doesNotContain("bank.fee");
        assertThat(answerTo(importing("bank.fee=2\nbank.name=Loans").header("Prefer", "exported=" + exported)))
                .startsWith("200");
    }

    private WiredNode nodeFor(boolean isOnFollower) {
        return isOnFollower ? installation.startShopFollower() : installation.member();
    }

    /** Returns when the value has ended. */
    private void setForAMinute(String name) {
        send(put(name, 5).query("until", "1m"));
        installation.time().passMillis(70_000);
        assertThat(answerTo(Exchange.get("properties/" + name))).startsWith("404");
    }

    /** As {@code raft-config import} sends it. */
    private static Exchange adding(String file) {
        return importing(file).query("drift", "keep").query("skip", "refused").query("secrets", "missing").header("Prefer",
                "intent=add");
    }

    private static Exchange importing(String file) {
        return new Exchange("POST", "import").query("application", "orders").query("source", "orders.properties")
                .header("If-Match", "*").body("text/plain", file);
    }

    /** @param revision 0 if the property must be absent */
    private static Exchange transaction(String name, long revision, String value) {
        return posting("transactions", "{'compare': [{'name': '%s', %s}], 'success': [{'name': '%1$s', 'value': '%s'}]}"
                .formatted(name, revision == 0 ? "'absent': true" : "'revision': " + revision, value));
    }

    private static Exchange undo(long revision) {
        return posting("undos", "{'revision': " + revision + "}");
    }

    private static Exchange posting(String path, String json) {
        return new Exchange("POST", path).body("application/json", json.replace('\'', '"'));
    }

    private JsonNode send(Exchange request) {
        return installation.json(installation.member(), request);
    }

    private String answerTo(Exchange request) {
        return installation.send(installation.member(), request).toString();
    }

    private long revisionOf(Exchange write) {
        return send(write).get("revision").longValue();
    }

    private String causeOf(long revision) {
        return send(Exchange.get("revisions/" + revision)).at("/cause/kind").asText();
    }
}
