package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.cli.terminal.StreamKind;

/** What the command prints can't control a terminal or the runner of a pipeline. */
class OutputTest {
    /** In JSON: an escape sequence, one in a single character, a carriage return, and a change of direction. */
    private static final String TEXT = "a\\u001b[2J\\u009b1m\\rb\\u202e\\n::error::##[error]";
    private static final String PROPERTY = "{'name':'x','value':'T','old':'T','type':'UPDATE','revision':1,'by':'T','modifiedBy':'T','comment':'T'}";

    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    private static FakeStore.Answer with(String body) {
        return json(body.replace("P", PROPERTY).replace("'T'", "'" + TEXT + "'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            list              | {'properties':[P]}
            history           | {'revisions':[{'by':'T','comment':'T','changes':[P]}]}
            set x 1           | P
            rollback 1 --yes  | {'revision':1,'changes':[P],'skipped':[{'name':'x','reason':'T'}]}
            proposals         | {'proposals':[{'by':'T','comment':'T','changes':[P]}]}
            token list -a x   | {'tokens':[{'id':'1','by':'T','comment':'T'}]}
            """)
    void reportsAndTablesShowInvisibleCharacters(String command, String response) {
        store.answer(with(response));

        assertThat(user.run(command.split(" ")).success()).contains("a<U+001B>[2J<U+009B>1m<U+000D>b<U+202E>")
                .doesNotContain("\u001b", "\r", "\n::", "##[");
    }

    @Test
    void aTerminalGetsAValueEscapedAndJsonKeepsItsMeaning() {
        store.answer(with("P"));
        user.outputKind = StreamKind.TERMINAL;

        assertThat(user.run("get", "x").success()).startsWith("a\\u001B[2J\\u009B1m\\u000Db").hasLineCount(2);
        assertThat(user.run("get", "x", "--json").success()).contains("\"a\\u001B[2J\\u009B1m\\rb\\u202E\\n").hasLineCount(1);
    }

    @Test
    void aFileOrAPipeGetsTheExactValue() {
        store.answer(json("{'value':'a\\r\\nb\\r\\n'}"), json("{'value':'a\\nb'}"), json("{'value':'a'}"));

        assertThat(user.run("get", "x").success()).isEqualTo("a\r\nb\r\n");
        assertThat(user.run("get", "x").success()).isEqualTo("a\nb");
        assertThat(user.run("get", "x").success()).isEqualTo("a\n");
    }

    @Test
    void lostOutputIsAnErrorUnlessTheReaderOfAPipeHasEnded() {
        store.answer(json(FakeStore.WRITTEN));
        user.readsUntil = "";
        user.run("list", "--json").success();

        user.outputKind = StreamKind.DEVICE;
        assertThat(user.run("list", "--json").failure(2)).contains("The output is incomplete");
        assertThat(user.run("set", "x", "1").failure(4)).contains("has accepted the request");
    }

    @Test
    void anErrorIsEscaped() {
        store.answer(FakeStore.of(409, "application/problem+json", """
                {"type":"urn:raft-config:problem:conflict","detail":"Nothing was imported",
                 "drift":[{"name":"x","kind":"WRITTEN","by":"\\u001b[2J","revision":4,"at":"noon"}]}"""));

        assertThat(user.run("set", "x", "1").failure(1)).isEqualTo("""
                Nothing was imported.

                Changed by others:
                ! x was written by <U+001B>[2J in revision 4 at noon
                """);
    }

    @Test
    void aNewPropertyThatReplacesADeployedValueIsAChange() {
        store.answer(
                json("""
                        {'revision':2,'drift':[{'name':'login','kind':'OVERRIDDEN','application':'shop','source':'config/a'}],'changes':[
                         {'name':'login','type':'NEW','value':'false','replaces':[{'application':'shop','masked':true,'source':'config/a'}]},
                         {'name':'size','type':'NEW','value':'3','replaces':[{'application':'shop','value':'1','source':'a'},
                                                                             {'application':'mail','value':'2','source':'b'}]}]}"""));

        assertThat(user.run("set", "x", "1").success()).isEqualTo("""
                Revision 2: 2 changes, shared by all applications.

                Changed by others:
                ! login is overridden by config/a in the deployment of shop

                Changes:
                ~ login: (hidden) -> "false" (replaces the value from config/a)
                ~ size: "1" -> "3" (replaces "1" from a in shop, replaces "2" from b in mail)
                """);
    }

    @Test
    void aListHasAllPagesAlsoAfterAnEmptyOne() {
        store.at("/plans", json("{}"));
        store.answer(json("{'properties':[{'name':'long.name','value':'1'}],'next':'p2'}"),
                json("{'properties':[],'next':'p3'}"),
                json("{'properties':[{'name':'y','value':null,'masked':true,'revision':3}]}"));

        assertThat(user.run("list").success()).isEqualTo("""
                NAME       VALUE     REVISION  BY  AT
                long.name  1
                y          (secret)  3
                """);
        assertThat(store.requests().get(2).target()).contains("after=p3");
    }

    @Test
    void theStatusFailsForAMemberWithoutALeaderButNotForAFollower() {
        store.answer(json("{'nodeId':'a','role':'CANDIDATE','leader':null}"));
        User.Run member = user.run("status");
        store.answer(json("{'nodeId':'f','role':'OBSERVER','leader':null,'ageMillis':12}"));

        assertThat(member.exitCode()).isEqualTo(3);
        assertThat(member.out()).contains("No leader is known.");
        assertThat(user.run("status").success()).contains("It is a follower, and its values were confirmed 12 ms ago.");
    }

    @Test
    void theStatusCallsAMemberThatDoesNotLeadAVoter() {
        store.answer(json("{'nodeId':'b','role':'FOLLOWER','leader':'a','membership':{'voters':[{'id':'b'}]}}"));

        assertThat(user.run("status").success()).containsPattern("\nb +voter").doesNotContain("follower");
    }

    @Test
    void aFailedExportLeavesItsFileAlone(@TempDir Path directory) throws IOException {
        store.answer(problem(403, "forbidden"));
        Path file = Files.writeString(directory.resolve("shop.properties"), "x=1");

        user.run("export", file.toString()).failure(1);

        assertThat(file).hasContent("x=1");
    }

    @Test
    void jsonHasNoCommandForARunner() {
        store.answer(with("P"));

        assertThat(user.run("get", "x", "--json").success()).contains("#\\u0023[error]");
    }

    @Test
    void failsIfAValueOrANewTokenCannotBePrinted() {
        store.answer(json("{'value':'1','id':'3fa9','token':'canary'}"));
        user.readsUntil = "";

        assertThat(user.run("get", "x").failure(2)).contains("standard output is closed");
        assertThat(user.run("token", "create", "--app", "orders").failure(4)).contains("token withdraw 3fa9 --app orders")
                .doesNotContain("canary");
    }

    @Test
    void showsWhereLongValuesDiffer() {
        String same = "😀".repeat(300);
        store.answer(json("{'changes':[{'name':'x','type':'UPDATE','old':'" + same + "😁','value':'" + same + "😂'}]}"));
        String shown = "...\"" + "😀".repeat(40);

        assertThat(user.run("rollback", "1", "--dry-run").success())
                .contains("~ x: " + shown + "😁\" -> " + shown + "😂\" (");
    }

    @Test
    void aValueThatBecomesASecretIsNotShown() {
        store.at("/properties/pin", exchange -> json(exchange.getRequestMethod().equals("GET")
                ? "{'name':'pin','value':'1234','revision':6,'version':1}"
                : "{'name':'pin','value':null,'masked':true,'revision':7,'version':2}").send(exchange));
        user.input = "4711";

        assertThat(user.run("set", "pin", "--secret").success()).contains("pin: (secret)").doesNotContain("1234");
    }
}
