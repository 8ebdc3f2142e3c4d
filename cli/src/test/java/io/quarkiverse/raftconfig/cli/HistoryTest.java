package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code history} selects changes by their time and their author. */
class HistoryTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @ParameterizedTest
    @CsvSource({ "2026-12-27,2026-12-27T00:00:00Z", "2026-12-27T09:00:00+01:00,2026-12-27T08:00:00Z" })
    void sinceTakesADayOrATime(String typed, Instant sent) {
        assertThat(sinceOf(typed)).isEqualTo(sent);
        assertThat(store.requests().get(0).target()).contains("by=ann");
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

    private static String change(int revision, String by, int day) {
        return "{'revision':" + revision + ",'by':'" + by + "','at':'2026-12-" + day + "T00:00:00Z','type':'NEW','value':'1'}";
    }

    private Instant sinceOf(String typed) {
        store.answer(json("{'revisions':[]}"));
        user.run("history", "--since", typed, "--by", "ann").success();
        return Instant.parse(
                URLDecoder.decode(store.requests().get(0).target(), StandardCharsets.UTF_8).replaceAll(".*since=|&.*", ""));
    }
}
