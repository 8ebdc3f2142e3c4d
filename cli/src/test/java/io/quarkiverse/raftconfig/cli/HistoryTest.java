package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code history} selects changes by their time and their author, and shows their causes. */
class HistoryTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @ParameterizedTest
    @CsvSource({ "2026-12-27,2026-12-27T00:00:00Z", "2026-12-27T09:00:00+01:00,2026-12-27T08:00:00Z" })
    void sinceTakesADayOrATime(String typed, Instant sent) {
        assertThat(sinceOf(typed)).isEqualTo(sent);
        assertThat(store.requests().getFirst().target()).contains("by=ann");
    }

    @ParameterizedTest
    @CsvSource({ "45s,PT45S", "30m,PT30M", "8h,PT8H", "7d,P7D" })
    void sinceTakesADuration(String typed, Duration duration) {
        Instant before = Instant.now();

        assertThat(sinceOf(typed).plus(duration)).isBetween(before, Instant.now());
    }

    @Test
    void theLimitCountsOnlyTheSelectedChangesOfOneProperty() {
        store.answer(json("{'name':'x','next':'4','revisions':[" + change(5, "bob", 29) + "," + change(4, "Ann", 28) + "]}"),
                json("{'name':'x','revisions':[" + change(3, "joanna", 27) + "," + change(2, "ann", 26) + "]}"));

        String table = user.run("history", "x", "--by", "ANN", "--since", "2026-12-27", "--limit", "3").success();

        assertThat(table.lines().skip(1).map(it -> it.substring(0, 1))).containsExactly("4", "3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "{'kind':'rollback','revision':3}|rollback to revision 3", "{'kind':'undo','revision':4}|undo of revision 4",
            "{'kind':'import'}|import", "{'kind':'import','source':'git','commit':'1a'}|import from git at 1a",
            "{'kind':'retirement','application':'orders'}|retirement of orders",
            "{'kind':'approval','proposer':'bob','of':{'kind':'undo','revision':4}}|approval of a proposal by bob;undo of revision 4" })
    void theCauseComesBeforeTheChanges(String cause, String lines) {
        assertThat(changeColumn("'cause':" + cause)).containsExactly((lines + ";+ x: 1").split(";"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "'cause':{'kind':'change'},", "'cause':{'kind':'of-a-later-version'}," })
    void aCommentIsNeverShownAsTheCause(String cause) {
        assertThat(changeColumn(cause + "'comment':'Rollback to revision 3'")).containsExactly("+ x: 1");
    }

    private List<String> changeColumn(String fields) {
        store.answer(json("{'name':'x','revisions':[" + change(5, "ann", 29).replace("{", "{" + fields + ",") + "]}"));
        List<String> table = user.run("history", "x").success().lines().toList();
        int start = table.getFirst().indexOf("CHANGE");
        return table.stream().skip(1).map(it -> it.substring(start).split("  ", 2)[0]).toList();
    }

    private static String change(int revision, String by, int day) {
        return "{'revision':" + revision + ",'by':'" + by + "','at':'2026-12-" + day + "T00:00:00Z','type':'NEW','value':'1'}";
    }

    private Instant sinceOf(String typed) {
        store.answer(json("{'revisions':[]}"));
        user.run("history", "--since", typed, "--by", "ann").success();
        return Instant.parse(
                URLDecoder.decode(store.requests().getFirst().target(), StandardCharsets.UTF_8).replaceAll(".*since=|&.*", ""));
    }
}
