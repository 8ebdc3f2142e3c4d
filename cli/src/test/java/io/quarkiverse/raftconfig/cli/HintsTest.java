package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The output helps a user who has forgotten something. */
class HintsTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @Test
    void aMissingSharedPropertyMayBeAnOwnOne() {
        store.answer(problem(404, "not-found"));

        assertThat(user.run("get", "x").failure(5)).contains("Without --app");
        assertThat(user.run("get", "x", "--app", "orders").failure(5)).doesNotContain("Without --app");
    }

    @Test
    void aWriteNamesTheStoredPropertyThatOverridesIt() {
        store.answer(json("{'name':'x','value':'1','shadowedBy':{'name':'%orders.x','source':'raft-config'}}"));

        assertThat(user.run("set", "x", "1").success()).contains("overridden by %orders.x");
    }

    @Test
    void helpIsACommandToo() {
        assertThat(user.run("help", "set").success()).isEqualTo(user.run("set", "--help").success()).contains("--secret");
    }
}
