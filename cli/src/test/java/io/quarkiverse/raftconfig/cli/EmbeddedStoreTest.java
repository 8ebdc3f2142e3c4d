package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without {@code --app}, the status shows whether a store is embedded. {@code EmbeddedIT} has a real one. */
class EmbeddedStoreTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @ParameterizedTest
    @ValueSource(strings = { "get x --effective", "import pom.xml" })
    void aSharedStoreNeedsTheApplication(String arguments) {
        store.answer(json("{'application':{'name':'store','profiles':['store','prod']}}"));

        assertThat(user.run(arguments.split(" ")).failure(2)).contains("--app orders");

        assertThat(store.requests()).singleElement().matches(it -> it.target().equals("/status"));
    }

    @Test
    void anImportTakesTheValuesForTheProfilesOfTheApplication() {
        store.at("/status", json("{'application':{'name':'shop','profiles':['eu','prod']}}"));
        store.answer(json("{'revision':1,'changes':[]}"));

        user.run("import", "pom.xml", "--dry-run").success();

        assertThat(store.requests().get(1).target()).contains("profile=prod%2Ceu").doesNotContain("application=");
    }
}
