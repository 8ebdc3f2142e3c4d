package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.events;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A watch misses no change. */
@Timeout(60)
class WatchTest {
    private static final String SNAPSHOT = "4 snapshot {'revision':4,'clusterId':'c1','properties':[{'name':'x','value':'0'}]}";

    @AutoClose
    private final FakeStore a = new FakeStore();
    @AutoClose
    private final FakeStore b = new FakeStore();
    private final User user = new User(a.url(), b.url());

    @Test
    void continuesAtTheNextAddressAfterTheLastEvent() {
        a.answer(events(SNAPSHOT, "9 bookmark {'revision':9}"));
        b.answer(events("10 change {'revision':10,'by':'ann','at':'noon','changes':[{'name':'x','type':'NEW','value':'1'}]}"));
        user.readsUntil = "Revision 10";

        assertThat(user.run("watch").success()).endsWith("x     0\n\nRevision 10 by ann at noon\n+ x: \"1\"\n");

        assertThat(b.requests().getFirst().target()).contains("from=9&clusterId=c1");
    }

    @Test
    void beginsAgainWithASnapshotAfterAReset() {
        a.answer(events(" reset {'oldestRevision':3}"));
        b.answer(events(SNAPSHOT));
        user.readsUntil = "snapshot";

        assertThat(user.run("watch", "--from", "1", "--json").success().lines()).hasSize(2).first().asString()
                .isEqualTo("{\"event\":\"reset\",\"data\":{\"oldestRevision\":3}}");

        assertThat(b.requests().getFirst().target()).doesNotContain("from");
    }

    @Test
    void endsWhenItsCredentialsExpire() {
        a.answer(events(SNAPSHOT));
        b.answer(problem(401, "unauthorized"));
        user.variables.put("RAFT_CONFIG_ACCESS_TOKEN", "old");

        assertThat(user.run("watch").failure(1)).contains("has rejected the credentials");
    }
}
