package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @Test
    void applyWarnsBeforeItAsksIfItWouldStoreAnActiveProfile() {
        store.at("/status", json("{'application':{'name':'shop','profiles':['eu','prod']}}"));
        importChanges("%prod.gate.toll", "NEW");
        user.typed.add("n");

        assertThat(user.run("apply", "pom.xml", "--source", "a").failure(1)).contains("""
                Stored with their profile, so a later set of the name without it has no effect:
                ! %prod.gate.toll
                ! To store the values of the active profiles under plain names, as import does, add --profile prod,eu
                """);
        assertThat(store.writes()).isEmpty();

        // and a script gets the warning too, and stores the same as ever
        assertThat(user.run("apply", "pom.xml", "--source", "a", "--yes").success()).contains("--profile prod,eu");
        assertThat(store.writes()).singleElement().matches(it -> !it.target().contains("profile"));
    }

    /** In a shared store, {@code --profile} would remove the own properties of all applications. */
    @ParameterizedTest
    @CsvSource({ "shop, %dev.gate.toll, NEW", "shop, %prod.gate.toll, REMOVE", "store, %prod.gate.toll, NEW" })
    void applyDoesNotAdviseAProfileIfThatWouldNotHelp(String application, String name, String type) {
        store.at("/status", json("{'application':{'name':'" + application + "','profiles':['store','prod']}}"));
        importChanges(name, type);

        assertThat(user.run("apply", "pom.xml", "--source", "a", "--dry-run").success()).contains(name)
                .doesNotContain("--profile");
    }

    private void importChanges(String name, String type) {
        store.at("/properties", json("{'revision':1}"));
        store.at("/import", json("{'dryRun':true,'revision':1,'changes':[{'name':'" + name + "','type':'" + type + "'}]}"));
    }
}
