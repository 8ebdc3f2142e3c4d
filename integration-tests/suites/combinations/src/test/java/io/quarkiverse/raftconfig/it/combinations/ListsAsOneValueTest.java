package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.LIST;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.MAP;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.MAPPED;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.importing;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.patch;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.replacing;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.rollback;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.undo;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.StartReports;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** A list or a map is stored as one value or by element, and the application gets what a write has announced. */
class ListsAsOneValueTest {
    private static final String CURRENCY = MAP + ".currency";

    private Installation installation = new Installation(Safeguard.DIRECT);
    private ListReader orders = ListReader.start(installation);

    @Test
    void oneValueReplacesTheElements() {
        send(importing(LIST + "[0]=AT", LIST + "[1]=CH"));

        JsonNode preview = send(put(LIST, "ES,PT").query("dryRun", true));
        JsonNode done = send(put(LIST, "ES,PT"));

        assertThat(preview.path("alsoRemoved").valueStream().map(JsonNode::asText)).containsExactly(LIST + "[0]", LIST + "[1]");
        assertThat(done.get("alsoRemoved")).isEqualTo(preview.get("alsoRemoved"));
        assertThat(stored()).containsExactly(LIST);
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void anUndoAndARollbackRestoreTheListThatWasInUse(boolean hadBothForms) {
        // given an imported list, one value in its place, and another import
        send(importing(LIST + "[0]=AT", LIST + "[1]=CH"));
        long set = hadBothForms ? orders.storeAsIs(LIST + "=ES,PT") : revisionOf(put(LIST, "ES,PT"));
        long imported = revisionOf(importing(LIST + "[0]=SE", LIST + "[1]=DK"));

        // when that import is undone, then the service gets what the preview shows
        assertThat(changes(undo(imported).query("dryRun", true))).containsExactly(LIST + "=ES,PT", LIST + "[0]=null",
                LIST + "[1]=null");
        send(undo(imported));
        assertThat(orders.list()).containsExactly("ES", "PT");
        assertThat(changes(Exchange.get("diff").query("from", set))).isEmpty();

        // and the same holds for a rollback
        send(importing(LIST + "[0]=SE", LIST + "[1]=DK"));
        send(rollback(set, ""));
        assertThat(orders.list()).containsExactly("ES", "PT");
        assertThat(stored()).containsExactly(LIST);
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void anUndoAndARollbackRestoreTheMapThatWasInUse(boolean hadBothForms) {
        send(importing(MAP + ".a=1", MAP + ".b=2"));
        long set = hadBothForms ? orders.storeAsIs(MAP + "=c=3") : revisionOf(put(MAP, "c=3"));
        long imported = revisionOf(replacing(MAP, MAP + ".a=4"));
        assertThat(orders.map()).isEqualTo(Map.of("a", "4"));

        send(undo(imported));
        assertThat(orders.map()).isEqualTo(Map.of("c", "3"));

        send(replacing(MAP, MAP + ".a=4"));
        send(rollback(set, MAP));
        assertThat(orders.map()).isEqualTo(Map.of("c", "3"));
        assertThat(stored()).containsExactly(MAP);
    }

    @Test
    void theHistoryAndARollbackSeeThatAnotherFormHasWon() {
        // given two revisions with the same properties, in which different forms win
        orders.storeAsIs(LIST + "[0]=AT");
        long whole = orders.storeAsIs(LIST + "=ES,PT");
        orders.storeAsIs(LIST + "[0]=AT");

        assertThat(changes(Exchange.get("diff").query("from", whole))).containsExactly(LIST + "=null", LIST + "[0]=AT");
        send(rollback(whole, ""));
        assertThat(orders.list()).containsExactly("ES", "PT");
    }

    @Test
    void anElementDoesNotDropTheRestOfOneValue() {
        send(patch(LIST + "=tea,milk,juice", MAP + "=a=1;b=2"));

        for (String element : List.of(LIST + "[0]", MAP + ".a", "%orders." + LIST + "[1]", "%orders." + MAP + ".a")) {
            assertThat(rejected(put(element, "x"))).contains("element-of-one-value");
        }
        assertThat(rejected(patch(LIST + "=a", LIST + "[0]=b"))).contains("both-forms");
        assertThat(orders.list()).containsExactly("tea", "milk", "juice");
        assertThat(orders.map()).isEqualTo(Map.of("a", "1", "b", "2"));

        // and the way out works
        send(patch(LIST, LIST + "[0]=coffee"));
        assertThat(orders.list()).containsExactly("coffee");
    }

    @Test
    void anElementThatIsSentAtTheSameTimeDoesNotDropItEither() {
        CompletableFuture<Answer> whole = put(LIST, "tea,milk").send(installation.leader().api(), installation.time()).answer()
                .toCompletableFuture();
        Answer element = installation.send(installation.member(), put(LIST + "[0]", "coffee"));

        assertThat(installation.get(whole).isSuccess()).isTrue();
        assertThat(orders.list()).as("after %s", element).containsExactly("tea", "milk");
    }

    @ParameterizedTest
    @CsvSource({ "member,shop.countries,[0]", "leader,shop.countries,[3]", "follower,shop.countries,[0]",
            "member,shop.fees,.a", "follower,shop.fees,.a" })
    void oneValueAlsoReplacesAnElementThatIsNotCommittedYet(String through, String whole, String element) {
        Exchange write = put(whole, "b=2").header("Idempotency-Key", "once");

        Answer answer = sendBehind(put(whole + element, "1"), through, write);

        assertThat(answer.isSuccess()).as("%s", answer).isTrue();
        assertThat(stored()).containsExactly(whole);
        assertThat(revisionOf(write)).isEqualTo(installation.revision()).isEqualTo(answer.json().get("revision").asLong());
    }

    @ParameterizedTest
    @ValueSource(strings = { "member", "follower" })
    void aWriteThatOnlyCreatesFailsForAnElementThatIsNotCommittedYet(String through) {
        Answer answer = sendBehind(put(LIST + "[0]", "AT"), through, put(LIST, "ES").header("If-None-Match", "*"));

        assertThat(answer.status()).as("%s", answer).isEqualTo(412);
        assertThat(stored()).containsExactly(LIST + "[0]");
    }

    @ParameterizedTest
    @CsvSource({ "member,true", "member,false", "follower,true", "follower,false" })
    void anElementIsRejectedBesideOneValueThatIsNotCommittedYet(String through, boolean compares) {
        Exchange element = !compares ? put(LIST + "[0]", "AT").header("Idempotency-Key", "once")
                : new Exchange("POST", "transactions").body("application/json", """
                        {"compare": [{"name": "%1$s[0]", "absent": true}], "success": [{"name": "%1$s[0]", "value": "AT"}]}"""
                        .formatted(LIST));

        Answer answer = sendBehind(put(LIST, "ES,PT"), through, element);

        assertThat(answer.toString()).contains("element-of-one-value");
        assertThat(stored()).containsExactly(LIST);
    }

    @ParameterizedTest
    @ValueSource(strings = { "member", "follower" })
    void aWriteThatIsNotRehearsedAlsoReplacesAnElementThatIsNotCommittedYet(String through) {
        Answer answer = sendBehind(put(LIST + "[0]", "AT"), through, put(LIST, "ES").query("broken", "accept"));

        assertThat(answer.isSuccess()).as("%s", answer).isTrue();
        assertThat(stored()).containsExactly(LIST);
    }

    @ParameterizedTest
    @ValueSource(strings = { "member", "follower" })
    void anUndoIsRejectedBesideAnElementThatIsNotCommittedYet(String through) {
        send(put(LIST, "ES"));
        long removed = revisionOf(patch(LIST));

        Answer answer = sendBehind(put(LIST + "[0]", "AT"), through, undo(removed));

        assertThat(stored()).containsExactly(LIST + "[0]");
        assertThat(answer.toString()).contains("undo-outdated");
    }

    @Test
    void anElementCancelsAPlannedValueThatIsNotCommittedYet() {
        sendBehind(put(LIST, "ES").query("at", "10s"), "member", put(LIST + "[0]", "AT"));

        pass(15);

        assertThat(stored()).containsExactly(LIST + "[0]");
    }

    @Test
    void oneValueAlsoReplacesTheElementsOfARollbackThatIsNotCommittedYet() {
        long imported = revisionOf(importing(LIST + "[0]=AT"));
        send(patch(LIST + "[0]"));

        assertThat(sendBehind(rollback(imported, "shop."), "member", put(LIST, "ES")).isSuccess()).isTrue();

        assertThat(stored()).containsExactly(LIST);
    }

    @Test
    void elementsOfOneListDoNotDelayEachOther() {
        int reads = installation.linearizableReads();

        assertThat(sendBehind(put(LIST + "[0]", "AT"), "member", put(LIST + "[1]", "CH")).isSuccess()).isTrue();

        assertThat(installation.linearizableReads()).isEqualTo(reads);
    }

    /** Sends {@code second} while {@code first} is in the log of the leader, but can't be committed. */
    private Answer sendBehind(Exchange first, String through, Exchange second) {
        installation.time().passMillis(300);
        List<Runnable> disks = installation.nodes().stream().filter(it -> !it.node().isFollower())
                .map(installation::hangDisk).toList();
        var ahead = first.send(installation.leader().api(), installation.time()).answer();
        installation.time().passMillis(30);
        var node = switch (through) {
            case "member" -> installation.member();
            case "leader" -> installation.leader();
            default -> orders.node();
        };
        var behind = second.send(node.api(), installation.time()).answer();
        installation.time().passMillis(40);
        disks.forEach(Runnable::run);

        assertThat(installation.get(ahead).isSuccess()).isTrue();
        return installation.get(behind);
    }

    @Test
    void anOwnListSaysThatItHidesTheSharedValue() {
        send(put(LIST, "tea,milk"));

        assertThat(send(put("%orders." + LIST + "[0]", "coffee")).at("/hides/0/value").asText()).isEqualTo("tea,milk");
    }

    @Test
    void namesThatOnlyLookLikeAMapStay() {
        send(put("shop.cors.methods", "GET"));
        send(put("shop.cors", "a=b"));
        send(put("shop.cors.origins", "*"));

        assertThat(stored()).containsExactly("shop.cors", "shop.cors.methods", "shop.cors.origins");
    }

    @Test
    void theMapOfAMappingIsNotWrittenAsOneValue() {
        assertThat(rejected(put(MAPPED, "mocha=9"))).contains("map-needs-entries");

        // and one that is stored already is not shown as used, and is no obstacle
        orders.storeAsIs(MAPPED + "=mocha=9");
        installation.time().passMillis(300);
        assertThat(send(Exchange.get("applications/orders/effective").query("prefix", MAPPED)).at("/properties/0/effect")
                .asText()).isEqualTo("unused");
        send(put(MAPPED + ".mocha", "9"));
    }

    @Test
    void aRemovalDoesNotRevealTheOtherForm() {
        orders.storeAsIs(LIST + "[0]=AT", MAP + "=a=1");
        orders.storeAsIs(LIST + "=ES", MAP + ".b=2");

        send(patch(LIST, MAP + ".b"));

        assertThat(stored()).isEmpty();
    }

    @Test
    void anImportOfTheHiddenElementsWritesThem() {
        orders.storeAsIs(LIST + "[0]=AT", LIST + "[1]=CH");
        orders.storeAsIs(LIST + "=ES");

        assertThat(changes(importing(LIST + "[0]=AT"))).contains(LIST + "[0]=AT", LIST + "=null");
        assertThat(stored()).containsExactly(LIST + "[0]");
    }

    @Test
    void aFileWithBothFormsImportsTheElementsOnce() {
        send(importing(LIST + "=AT,CH", LIST + "[0]=AT", LIST + "[1]=CH"));

        assertThat(stored()).containsExactly(LIST + "[0]", LIST + "[1]");
        assertThat(changes(importing(LIST + "=AT,CH", LIST + "[0]=AT", LIST + "[1]=CH"))).isEmpty();
    }

    @Test
    void theOldListReturnsAfterTheLastTemporaryValue() {
        start(new Installation(Safeguard.DIRECT));
        send(importing(LIST + "[0]=AT", LIST + "[1]=CH"));

        send(put(LIST, "ES").query("until", "10s"));
        send(put(LIST, "PT").query("until", "30s"));
        pass(20);
        assertThat(orders.list()).containsExactly("PT");
        assertThat(stored()).containsExactly(LIST);

        pass(20);
        assertThat(orders.list()).containsExactly("AT", "CH");
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void theOldListDoesNotReturnIfTheTemporaryOneIsKept(boolean cancels) {
        send(importing(LIST + "[0]=AT", LIST + "[1]=CH"));
        send(put(LIST, "ES").query("until", "10s"));

        send(cancels ? new Exchange("DELETE", "plans/" + LIST) : put(LIST, "ES"));
        pass(20);

        assertThat(orders.list()).containsExactly("ES");
        assertThat(stored()).containsExactly(LIST);
    }

    @Test
    void aPlannedValueReplacesTheElementsWhenItBegins() {
        send(importing(LIST + "[0]=AT", LIST + "[1]=CH"));

        send(put(LIST, "ES").query("at", "10s").query("until", "10s"));
        assertThat(orders.list()).containsExactly("AT", "CH");
        pass(15);
        assertThat(stored()).containsExactly(LIST);
        pass(10);
        assertThat(orders.list()).containsExactly("AT", "CH");
    }

    @Test
    void anApprovalAlsoRemovesAnElementThatWasAddedMeanwhile() {
        start(new Installation(Safeguard.APPROVED));
        orders.storeAsIs(LIST + "[0]=AT");
        JsonNode proposal = send(put(LIST, "ES")).get("proposal");
        assertThat(proposal.get("changes").findValuesAsText("name")).contains(LIST, LIST + "[0]");
        orders.storeAsIs(LIST + "[1]=CH");

        send(new Exchange("POST", "proposals/" + proposal.get("revision") + "/approval").by("ben"));

        assertThat(stored()).containsExactly(LIST);
    }

    @Test
    void aSecretListStaysSecretInItsOtherForm() {
        send(patch(LIST + "[0]=canary-1", LIST + "[1]=canary-2").query("secret", true));

        JsonNode set = send(put(LIST, "canary-3").header("If-Match", "*"));
        assertThat(stored()).containsExactly(LIST);
        JsonNode undone = send(undo(set.get("revision").longValue()));

        assertThat(orders.list()).containsExactly("canary-1", "canary-2");
        assertThat(set + " " + undone + installation.leader().stored() + send(Exchange.get("revisions")))
                .doesNotContain("canary");
    }

    @Test
    void aRetryGetsItsFirstResult() {
        orders.storeAsIs(MAP + ".a=1");
        long both = orders.storeAsIs(MAP + "=b=2");
        List<Exchange> writes = List.of(undo(both), rollback(both, ""), put(LIST + "[0]", "AT"), put(LIST, "ES"),
                patch(LIST, LIST + "[0]=CH"), put(LIST, "PT").query("until", "1h"), put(LIST, "SE"));

        for (Exchange write : writes) {
            long first = revisionOf(write.header("Idempotency-Key", "key-" + installation.revision()));

            assertThat(revisionOf(write)).as("%s", write).isEqualTo(first).isEqualTo(installation.revision());
        }
    }

    @Test
    void anImportOfSomeEntriesDoesNotDropTheRestOfOneValue() {
        send(patch(MAP + "=a=1;b=2", LIST + "=tea,milk"));

        for (Exchange some : List.of(importing(MAP + ".c=3"), importing(MAP + "=a=1;b=2", MAP + ".c=3"),
                replacing(MAP + ".c", MAP + ".c=3"), replacing(LIST + "[0]", LIST + "[0]=coffee"))) {
            assertThat(rejected(some)).contains("element-of-one-value");
        }
        send(importing(MAP + ".c=3", "shop.other=1").query("skip", "refused"));
        assertThat(orders.map()).isEqualTo(Map.of("a", "1", "b", "2"));

        send(replacing(MAP, MAP + ".c=3"));
        assertThat(orders.map()).isEqualTo(Map.of("c", "3"));
    }

    @Test
    void aMapDoesNotRemoveAnEntryThatAnotherApplicationReads() {
        installation.start("billing", List.of(CURRENCY), false, Map.of());
        send(patch(CURRENCY + "=EUR", MAP + ".b=2"));

        assertThat(rejected(put(MAP, "a=1"))).contains(CURRENCY);
        assertThat(installation.send(orders.node(), put(MAP, "a=1")).toString()).contains("Send it to a member");
        assertThat(stored()).containsExactly(MAP + ".b", CURRENCY);

        // and the caller can still remove it on purpose
        send(patch(MAP + "=a=1", CURRENCY));
        assertThat(stored()).containsExactly(MAP);
    }

    @Test
    void anEntryThatAnotherApplicationReadsIsNeverHidden() {
        installation.start("billing", List.of(CURRENCY), false, Map.of());
        orders.storeAsIs(CURRENCY + "=EUR");
        long both = orders.storeAsIs(MAP + "=a=1");
        long changed = orders.storeAsIs(MAP + "=a=2");

        assertThat(installation.send(installation.member(), Exchange.get("export")).body().toString()).contains(CURRENCY);
        send(undo(changed));
        assertThat(stored()).containsExactly(MAP, CURRENCY);

        orders.storeAsIs(MAP + "=a=3");
        send(rollback(both, ""));
        assertThat(stored()).containsExactly(MAP, CURRENCY);
        assertThat(orders.map()).isEqualTo(Map.of("a", "1"));

        send(patch(MAP));
        assertThat(stored()).containsExactly(CURRENCY);
    }

    @Test
    void secretElementsAreOnlyReplacedWithACondition() {
        send(patch(LIST + "[0]=AT", LIST + "[1]=CH").query("secret", true));

        Answer answer = installation.send(installation.member(), put(LIST, "ES"));

        assertThat(answer.toString()).contains("secret-exists");
        assertThat(orders.list()).containsExactly("AT", "CH");
    }

    @ParameterizedTest
    @EnumSource(names = { "DIRECT", "APPROVED" })
    void aWriteThatOnlyCreatesDoesNotReplaceTheElements(Safeguard safeguard) {
        start(new Installation(safeguard));
        orders.storeAsIs(LIST + "[0]=AT");

        Answer answer = installation.send(installation.member(), put(LIST, "ES").header("If-None-Match", "*"));

        assertThat(answer.status()).as("%s", answer).isEqualTo(412);
        assertThat(orders.list()).containsExactly("AT");
    }

    @Test
    void theRemovedElementsDoNotCountAsOperationsOnAMember() {
        send(importing(IntStream.range(0, 200).mapToObj(it -> LIST + "[" + it + "]=c" + it).toArray(String[]::new)));

        Answer ofFollower = installation.send(orders.node(), put(LIST, "PT"));
        send(put(LIST, "ES"));

        assertThat(stored()).containsExactly(LIST);
        assertThat(ofFollower.toString()).contains("Send it to a member");
    }

    @Test
    void anOwnElementDoesNotDropTheSharedValueOfAnApplicationThatIsDown() {
        installation.stop(installation.start("billing", List.of(LIST + "[*]", LIST), true, Map.of()));
        pass(60);
        send(put(LIST, "tea,milk,juice"));

        assertThat(rejected(put("%billing." + LIST + "[1]", "x"))).contains("element-of-one-value");

        // and an application of which the store knows nothing may be a client of Spring
        send(put("%legacy." + LIST + "[1]", "x"));
    }

    @Test
    void anApplicationWithoutATokenIsKnownByItsLastStartUntilItIsRetired() {
        StartReports starts = ((MemberFleet) installation.leader().fleet()).applications().starts();
        installation.get(starts.add(List.of(new InstanceStart(1,
                new ApplicationBuild("billing", "1", List.of("billing", "eu", "prod")), "pod", 0,
                installation.now().toEpochMilli(), 0, InstanceStart.Outcome.GOOD, null, null))));
        send(put("billing.tags", "tea,milk,juice"));

        for (String profile : List.of("%billing.", "%eu.", "%prod.")) {
            assertThat(rejected(put(profile + "billing.tags[1]", "x"))).contains("element-of-one-value");
        }
        send(put("%legacy.billing.tags[1]", "x"));

        installation.get(starts.retired("billing", installation.revision()));
        send(put("%billing.billing.tags[1]", "x"));
    }

    @Test
    void aRetryGetsTheProposalThatOnlyItsRemovalsHaveNeeded() {
        installation = new Installation(Safeguard.APPROVED);
        ValueType text = ValueType.of(String.class);
        orders = new ListReader(installation,
                installation.startOrders(ListReader.declared("pool", ValueType.of(Map.class.getName(), text, text), false),
                        ListReader.declared("pool.*", text, false)));
        orders.storeAsIs("pool.max-size=5");
        Exchange write = put("pool", "a=1").header("Idempotency-Key", "once");

        JsonNode proposal = send(write).get("proposal");

        assertThat(proposal).isNotNull();
        assertThat(send(write).at("/proposal/revision")).isEqualTo(proposal.get("revision"));
    }

    private void start(Installation other) {
        installation = other;
        orders = ListReader.start(other);
    }

    private void pass(int seconds) {
        installation.passUntil(installation.now().plus(Duration.ofSeconds(seconds)));
    }

    private List<String> stored() {
        return send(Exchange.get("properties")).get("properties").valueStream().map(it -> it.get("name").asText()).toList();
    }

    private List<String> changes(Exchange request) {
        return send(request).get("changes").valueStream().map(it -> it.get("name").asText() + "=" + it.get("value").asText())
                .toList();
    }

    private long revisionOf(Exchange write) {
        return send(write).get("revision").longValue();
    }

    private JsonNode send(Exchange request) {
        return installation.json(installation.member(), request);
    }

    private String rejected(Exchange request) {
        Answer answer = installation.send(installation.member(), request);
        assertThat(answer.status()).as("%s: %s", request, answer).isEqualTo(422);
        return answer.toString();
    }
}
