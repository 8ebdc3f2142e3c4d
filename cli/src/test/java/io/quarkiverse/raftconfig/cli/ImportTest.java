package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code import} only adds, and ends with all that must stay in the file. */
class ImportTest {
    private static final String ADDED = "'changes':[{'name':'%orders.a','type':'NEW','value':'1'}]";
    private static final String REST = """
            'skipped':[{'name':'%orders.port','reason':'is fixed'}],'missingSecrets':['%orders.key'],
            'drift':[{'name':'%orders.login','kind':'OVERRIDDEN','source':'EnvConfigSource','application':'orders'}]""";

    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @BeforeEach
    void aStoreAndAFile() {
        store.at("/properties", json("{'revision':6}"));
        store.at("/status", json("{}"));
        user.input = "a=1";
    }

    @Test
    void theFirstLineOfApplySaysThatTheValueOfAStoredSecretWasNotApplied() {
        store.answer(json("{'revision':6,'changes':[],'keptSecrets':['%orders.db.password']}"),
                json("{'dryRun':true,'revision':6," + ADDED + ",'keptSecrets':['%orders.b','%orders.c']}"));

        assertThat(user.run("apply", "-", "--app", "orders", "--yes").success()).startsWith("""
                Revision 6: no changes. The value for the stored secret db.password was not applied. \
                To write it, use set db.password --secret --app orders.
                """);
        assertThat(user.run("apply", "-", "--app", "orders", "--dry-run").success()).startsWith("""
                Dry run: 1 change. The values for 2 stored secrets would not be applied. \
                To write one, use set NAME --secret --app orders.

                Secrets that keep their stored value:
                ! b
                ! c
                """);
    }

    @Test
    void listsASkippedSecretOnceAndSaysHowToWriteWhatOthersHaveChanged() {
        String response = """
                {'revision':6,'changes':[],'skipped':[{'name':'%orders.key','reason':'is an expression'}],
                'missingSecrets':['%orders.key'],'drift':[{'name':'%orders.a','kind':'REMOVED','revision':5}]}""";
        store.at("/import", json(response));

        assertThat(user.run("import", "-", "--app", "orders", "--yes").success()).containsOnlyOnce("key")
                .contains("raft-config set NAME VALUE --app orders");
        assertThat(store.writes()).allSatisfy(it -> assertThat(it.headers().getFirst("Prefer")).contains("intent=add"));
    }

    @Test
    void applySendsTheRevisionOfAnExportOfTheSameNamesFromTheSameStore(@TempDir Path directory) throws IOException {
        // given
        Path file = directory.resolve("orders.properties");
        store.at("/status", json("{'clusterId':'c1'}"));
        store.at("/export", exchange -> {
            exchange.getResponseHeaders().add("ETag", "\"5\"");
            FakeStore.of(200, "text/plain", "a=1\n").send(exchange);
        });
        store.at("/import", json("{'revision':6,'changes':[]}"));
        user.run("export", file.toString(), "--app", "orders").success();
        assertThat(Files.readString(file)).isEqualTo("# Exported at revision 5 of cluster c1, %orders.*\na=1\n");

        // when
        user.run("apply", file.toString(), "--app", "orders", "--yes").success();
        user.run("apply", file.toString(), "--app", "billing", "--yes").success();
        store.at("/status", json("{'clusterId':'c2'}"));
        user.run("apply", file.toString(), "--app", "orders", "--yes").success();

        // then
        assertThat(store.writes()).extracting(it -> it.headers().getFirst("Prefer").contains("exported=5"))
                .containsExactly(true, false, false);
    }

    @Test
    void endsWithOneListOfAllThatTheStoreHasNotTaken() {
        // given a file of which the store leaves out properties for three reasons
        String preview = "{'dryRun':true,'revision':6," + ADDED + "," + REST + "}";
        store.answer(json(preview), json(preview), json(preview), json("{'revision':7," + ADDED + "," + REST + "}"));

        // when the user confirms the import
        user.typed.add("y");
        User.Run run = user.run("import", "-", "--app", "orders");

        // then she sees them once, at the end
        assertThat(run.err()).isEqualTo("Dry run: + a: \"1\"\n\n");
        assertThat(run.success()).matches("""
                Revision 7: 1 change.

                Keep these in the file:
                ! port is fixed
                ! login is overridden by .* in the deployment of orders
                ! key is a secret that the store lacks
                ! Any values for other profiles, such as %dev. and %test., are not imported
                """);
        assertThat(store.writes()).singleElement().extracting(FakeStore.Received::target).asString()
                .contains("mode=merge", "source=standard-input&", "drift=keep", "skip=refused", "secrets=missing",
                        "unchecked=reject")
                .doesNotContain("unused");
    }

    @Test
    void protectsTheValuesOfAnEarlierImportOfTheSameFile() {
        store.answer(json("{'dryRun':true,'revision':6,'changes':[{'name':'%orders.b','type':'UPDATE'}]}"),
                json("{'revision':7," + ADDED + "}"));

        user.run("import", "-", "--app", "orders", "--yes").success();

        assertThat(store.writes()).singleElement()
                .matches(it -> it.target().contains("source=standard-input%236&") && it.header("If-Match").equals("\"6\""));
    }

    @Test
    void applyListsKeptDriftAsLeftOut() {
        String drift = "'drift':[{'name':'%orders.a','kind':'WRITTEN','revision':4,'at':'noon'},"
                + "{'name':'%orders.b','kind':'WRITTEN','revision':5,'at':'night'}]";
        store.answer(json("{'dryRun':true," + ADDED + "," + drift + "}"));

        assertThat(user.run("apply", "-", "--app", "orders", "--drift", "keep", "--dry-run").success())
                .contains("Changed by others:\n! a was written in revision 4 at noon\n\n")
                .endsWith("Left out:\n! b was written in revision 5 at night\n");
    }

    @Test
    void saysWhyAValueStaysInTheFileWithoutAdvisingToLiftAProtection() {
        store.at("/import",
                json("""
                        {'revision':6,'changes':[],'drift':[{'name':'%orders.fee','kind':'WRITTEN','revision':1,'at':'noon'}],
                        'skipped':[{'name':'%orders.quarkus.http.port','code':'protected','reason':'is protected: see names.protected'}]}"""));

        assertThat(user.run("import", "-", "--app", "orders", "--yes").success()).contains("""
                ! quarkus.http.port is protected, so the store rejects it
                ! fee is already in the store, and an import only adds. It was written in revision 1 at noon
                """);
    }

    @Test
    void applyListsASkippedPropertyWithDriftOnce() {
        store.answer(json("{'dryRun':true," + ADDED + ",'drift':[{'name':'%orders.b','kind':'WRITTEN'}],"
                + "'skipped':[{'name':'%orders.b','reason':'is fixed'}]}"));

        assertThat(user.run("apply", "-", "--app", "orders", "--skip", "refused", "--dry-run").success())
                .endsWith("Left out:\n! b is fixed\n");
    }

    @Test
    void anApprovalDoesNotShowAValueThatOnlyRecordsTheSourceAsAChange() {
        String same = "'changes':[{'name':'a','type':'UPDATE','old':'1','value':'1'}],'confirmed':['a']";
        store.at("/proposals", json("{'proposals':[{'revision':7," + same + "}]}"));
        store.answer(json("{'revision':8," + same + "}"));
        user.input = "y\n";

        User.Run run = user.run("approve", "7");

        assertThat(run.err()).contains("= a (same value, written again to record the source)").doesNotContain("~ a");
        assertThat(run.success()).startsWith("Revision 8: no changes.");
    }
}
