package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.lost;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.FAILED_START;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.FIRST_START_FAILED;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.NEEDS_RESTART;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.OWN_NEEDS_RESTART;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.application;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.applications;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.embeddedStore;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.running;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.sentTo;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.share;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.step;
import static io.quarkiverse.raftconfig.cli.RestartAnswers.usedBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a write with {@code --restart} is undone, and what the command says if it is not. */
class RestartUndoTest {

    private static final String UNDO = "To take it back: raft-config undo 4";

    @AutoClose
    private final FakeStore store = embeddedStore();
    private final User user = new User(store.url());

    @BeforeEach
    void theFirstStartFails() {
        store.answer(json("{" + NEEDS_RESTART + "}"));
        store.at("/restarts", running("a"), step("failed", FIRST_START_FAILED));
        store.at("/undos", json("{'revision':5,'undoneRevision':4}"));
        history("{'name':'zone','type':'UPDATE','old':'UTC','value':'Paris'}");
    }

    @Test
    void aValueThatStopsTheFirstStartIsUndone() {
        assertThat(set().failure(8)).isEqualTo("""
                The restart of kiosk has stopped, because a start has failed.
                  kiosk-2 did not start, with revision 4.
                  Changed: zone (revision 4 by ann, waits for a restart)
                Revision 5 has undone revision 4. kiosk-2 comes back by itself, with the earlier values.
                """);
        assertThat(sentTo(store, "/undos")).singleElement().satisfies(undo -> {
            assertThat(undo.body()).isEqualTo("{\"revision\":4}");
            assertThat(undo.header("Idempotency-Key")).isNotEmpty();
        });
    }

    @Test
    void theUndoIsMadeAlthoughTheFailingMemberGetsTheFirstReadOfTheRevision() {
        store.at("/revisions/4", problem(503, "unavailable"),
                json("{'revision':4,'changes':[{'name':'zone','type':'UPDATE','old':'UTC','value':'Paris'}]}"));

        assertThat(set().failure(8)).contains("has undone revision 4.");
    }

    @Test
    void anInstanceThatStillRunsIsRestartedAfterTheUndo() {
        store.at("/restarts", running("a"), step("failed", ",'brokenInstance':'kiosk-2','firstStartFailed':true"), running("b"),
                RestartAnswers.done());

        // With --json, the progress is in the same stream as the failure.
        assertThat(set("--json").failure(8)).containsSubsequence("Restarting", "It is failed.", "has undone revision 4.",
                "Restarting", "All instances use the earlier values.").containsOnlyOnce("has undone");
        assertThat(sentTo(store, "/restarts").get(2).body()).contains("\"revision\":5");
    }

    @Test
    void anInstanceThatCannotBeRestartedAfterTheUndoIsNamed() {
        store.at("/restarts", running("a"), step("failed", ",'brokenInstance':'kiosk-2','firstStartFailed':true"),
                step("timed-out", ""));

        assertThat(set().failure(8)).contains("kiosk-2 may still run with the undone values", "raft-config restart")
                .doesNotContain("comes back");
    }

    @Test
    void withoutAGoodStartTheWaitingNamesAreTheSuspects() {
        store.at("/restarts", running("a"), step("failed", FIRST_START_FAILED.replace("lastGood", "other")));

        assertThat(set().failure(8)).contains("It was restarted for zone.", "has undone");
    }

    @Test
    void theUndoDoesNotInheritAnExemptionOfTheWrite() {
        set("--approval", "none", "--trial", "none", "-m", "Urgent").failure(8);

        assertThat(sentTo(store, "/undos").getFirst().target()).doesNotContain("approval", "trial", "Urgent");
    }

    @Test
    void theJsonHasTheResultOfTheUndo() {
        assertThat(set("--json").out()).hasLineCount(1).contains("\"state\":\"failed\"",
                "\"undo\":{\"state\":\"undone\",\"response\":{\"revision\":5,\"undoneRevision\":4}}");
    }

    @ParameterizedTest
    @ValueSource(strings = { "unset zone", "apply - --format properties --yes", "import - --format properties --yes" })
    void otherWritesOfNewValuesAreUndoneToo(String command) {
        store.answer(json("{'revision':4,'changes':[{" + NEEDS_RESTART + ",'type':'NEW'}]}"));
        user.input = "zone=Paris";

        assertThat(user.run((command + " --restart").split(" ")).failure(8)).contains("Revision 5 has undone revision 4.");
    }

    @ParameterizedTest
    @ValueSource(strings = { "rollback", "undo", "approve" })
    void aRollbackAnUndoAndAnApprovalStay(String command) {
        String made = "{'revision':4,'changes':[{" + NEEDS_RESTART + ",'type':'NEW'}]}";
        store.answer(json(made));
        store.at("/undos", json(made));

        assertThat(user.run(command, "2", "--yes", "--restart").failure(8)).contains("never undoes", UNDO);
        assertThat(sentTo(store, "/undos")).noneMatch(it -> it.body().contains("4"));
    }

    @Test
    void theLiveValuesThatPreventTheUndoAreNamed() {
        store.at("/restarts", running("a"), step("failed", FAILED_START + ",'untriedNames':['banner','limit']"));

        assertNotUndone(set(), "the failed start may have another cause: no running instance has started with the present "
                + "value of banner, limit.");
    }

    @Test
    void anUndoNeedsAFailedFirstStart() {
        store.at("/restarts", running("a"), step("failed", FAILED_START));
        assertNotUndone(set(), "the failed start may have another cause");

        store.at("/restarts", running("a"), step("timed-out", ""));
        assertNotUndone(set(), "no instance has reported a failed start");
    }

    @Test
    void aValueThatWaitedBeforeMayBeTheCause() {
        store.at("/applications", applications(application("kiosk", "zone")));

        User.Run run = set();

        assertNotUndone(run, "values were already waiting for a restart");
        assertThat(run.err()).contains("raft-config rollback 3 --prefix zone");
    }

    @Test
    void whatWaitsIsReadBeforeTheWrite() {
        store.at("/applications", applications(application("kiosk")), applications(application("kiosk", "zone")));

        assertThat(set().failure(8)).contains("has undone");
        assertThat(store.requests()).extracting(it -> it.target().replaceFirst("\\?.*", ""))
                .containsSubsequence("/applications", "/properties/zone");
    }

    @ParameterizedTest
    @ValueSource(strings = { "'applications':[]", "'missingMembers':['b']", "'unknown':1" })
    void notKnownMeansNoUndo(String field) {
        store.at("/applications", json("{'applications':[" + application("kiosk") + "]," + field + "}"));

        assertNotUndone(set(), "it is not known whether other values were waiting");
    }

    @Test
    void aListOfApplicationsThatCannotBeReadMeansNoUndo() {
        store.at("/applications", problem(403, "forbidden"));

        assertNotUndone(set(), "it is not known whether other values were waiting");
    }

    @Test
    void anotherNameThatWaitsInAnyStepMayBeTheCause() {
        store.at("/restarts", step("running", ",'next':'a','names':['title','zone']"), step("failed", FIRST_START_FAILED));

        assertNotUndone(set(), "title also waits for a restart");
    }

    @ParameterizedTest
    @ValueSource(strings = { "masked", "oldMasked", "revealed" })
    void aSecretStaysAlsoIfOnlyTheHistoryKnowsIt(String field) {
        history("{'name':'zone','type':'REMOVE','" + field + "':true}");

        assertNotUndone(set(), "zone is or was a secret");
    }

    @Test
    void withoutTheHistoryAnyValueMayBeASecret() {
        store.at("/revisions/4", problem(403, "forbidden"));

        User.Run run = set();

        assertNotUndone(run, "it is not known whether it has changed a secret");
        assertThat(run.failure(8)).contains("If the history no longer has it, set the earlier values");
    }

    @ParameterizedTest
    @ValueSource(strings = { "'unchecked':['billing']", "'partlyChecked':['billing']",
            "'usedBy':[{'application':'kiosk','effect':'restart'},{'application':'billing','effect':'live'}]" })
    void aValueThatAnotherApplicationMayUseStays(String field) {
        store.answer(json("{" + NEEDS_RESTART + "," + field + "}"));

        assertNotUndone(set(), "other applications use or may use");
    }

    @Test
    void aSharedNameStaysAlthoughOnlyOneApplicationUsesItNow() {
        share(store);
        store.answer(json("{" + NEEDS_RESTART + usedBy("kiosk") + "}"));

        assertNotUndone(set(), "other applications use or may use zone");
    }

    @Test
    void aSettingOfTheMembersIsUndoneAlthoughAnotherApplicationFollowsThem() {
        store.at("/applications",
                RestartAnswers.applications(RestartAnswers.application("billing"), RestartAnswers.application("kiosk")));
        store.answer(json("{" + NEEDS_RESTART.replace("zone", "quarkus.a") + "}"));
        String names = ",'names':['quarkus.a']";
        store.at("/restarts", step("running", names + ",'next':'a'"),
                step("failed", names + FIRST_START_FAILED.replace("zone", "quarkus.a")));
        history("{'name':'quarkus.a','type':'NEW','value':'Paris'}");

        assertThat(user.run("set", "quarkus.a", "Paris", "--restart").failure(8)).contains("has undone");
    }

    @Test
    void anOwnNameInASharedStoreIsUndone() {
        share(store);
        store.answer(json("{" + OWN_NEEDS_RESTART + "}"));
        history("{'name':'%kiosk.zone','type':'NEW','value':'Paris'}");

        assertThat(set("--app", "kiosk").failure(8)).contains("has undone");
        assertThat(sentTo(store, "/undos").getFirst().target()).contains("application=kiosk");
    }

    @Test
    void thePrintedUndoHasTheStoreAndTheApplication() {
        share(store);
        store.answer(json("{" + OWN_NEEDS_RESTART + ",'masked':true}"));

        assertThat(set("--app", "kiosk", "--store", store.url()).failure(8))
                .contains(UNDO + " --store " + store.url() + " --app kiosk\n");
    }

    @Test
    void aRejectedUndoIsReported() {
        store.at("/undos", problem(409, "conflict"));

        assertThat(set().failure(8)).contains("Revision 4 was not undone, because the undo has failed: It is conflict.", UNDO)
                .doesNotContain("comes back");
    }

    @Test
    void anUndoThatBecomesAProposalHasNotUndoneAnything() {
        store.at("/undos", json("{'proposal':{'revision':5}}"));

        assertThat(set().failure(8)).contains("Revision 4 is not undone yet", "raft-config approve 5", "raft-config undo 4")
                .doesNotContain("comes back");
    }

    @Test
    void anUndoWithoutAResponseMayHaveBeenMade() {
        store.at("/undos", lost());

        assertThat(set("--timeout", "500ms").failure(8)).contains("It is not known whether revision 4 was undone", UNDO)
                .doesNotContain("comes back");
    }

    @Test
    void aWriteWithoutChangesOffersNoUndoOfItsRevision() {
        store.at("/applications", applications(application("kiosk", "zone")));
        store.answer(json("{'revision':4,'changes':[]}"));
        assertThat(set().failure(8)).contains("raft-config rollback 3").doesNotContain("raft-config undo");

        store.answer(json("{" + NEEDS_RESTART + "}"));
        history("{'name':'zone','type':'UPDATE','old':'Paris','value':'Paris'}");
        assertThat(set().failure(8)).contains("raft-config rollback 3").doesNotContain("raft-config undo");
        assertThat(sentTo(store, "/undos")).isEmpty();
    }

    private void history(String change) {
        store.at("/revisions/4", json("{'revision':4,'changes':[" + change + "]}"));
    }

    private User.Run set(String... options) {
        return user
                .run(Stream.concat(Stream.of("set", "zone", "Paris", "--restart"), Stream.of(options)).toArray(String[]::new));
    }

    private void assertNotUndone(User.Run run, String reason) {
        assertThat(run.failure(8)).contains("Revision 4 was not undone, because " + reason, UNDO + "\n")
                .doesNotContain("comes back");
        assertThat(sentTo(store, "/undos")).isEmpty();
    }
}
