package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store gets only the changes that the user has seen. */
class ConfirmationTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    private static FakeStore.Answer revision(int number) {
        return json("{'revision':" + number + "}");
    }

    private static FakeStore.Answer change(String old) {
        return json("{'revision':9,'changes':[{'name':'x','type':'UPDATE','old':'" + old + "','value':'1'}]}");
    }

    @BeforeEach
    void nameTheStore() {
        store.at("/status", json("{'storeName':'production'}"));
    }

    private List<FakeStore.Received> writes() {
        return store.writes();
    }

    @ParameterizedTest
    @CsvSource(value = { "n|Nothing was changed.", "''|add --yes" }, delimiter = '|')
    void writesNothingWithoutAYes(String answer, String message) {
        store.answer(revision(5), change("0"));
        user.input = answer;

        assertThat(user.run("rollback", "3").failure(1)).contains("~ x: \"0\" -> \"1\"", "in production (127.0.0.1:", "[y/N]",
                message);

        assertThat(writes()).isEmpty();
    }

    @Test
    void anApproverSeesWhenAChangeBeginsAndEnds() {
        store.answer(json("{'proposals':[{'revision':7,'at':'2026-12-26T10:00:00Z','begins':'2026-12-27T00:00:00Z',"
                + "'ends':'10m'}]}"));
        user.input = "n\n";

        assertThat(user.run("approve", "7").failure(1)).contains("It begins at 2026-12-27T00:00:00Z.", "It ends after 10m.");
    }

    @Test
    void asksOnceIfOnlyOtherPropertiesChangeMeanwhile() {
        store.answer(revision(5), change("0"), problem(412, "revision-mismatch"), revision(6), change("0"));
        user.input = "y\n";

        assertThat(user.run("rollback", "3", "--timeout", "60s").success())
                .isEqualTo("Revision 9: 1 change, shared by all applications.\n");

        assertThat(writes()).extracting(it -> it.header("If-Match")).containsExactly("\"5\"", "\"6\"");
        assertThat(writes()).extracting(it -> it.header("Idempotency-Key")).doesNotHaveDuplicates();
    }

    @Test
    void asksAgainIfTheWriteWouldNowDoSomethingElse() {
        store.answer(revision(5), change("0"), problem(412, "revision-mismatch"), revision(6), change("fixed"));
        user.input = "y\nn\n";

        assertThat(user.run("rollback", "3", "--timeout", "60s").failure(1)).contains("~ x: \"fixed\" -> \"1\"");

        assertThat(writes()).hasSize(1);
    }

    @Test
    void asksAtTheKeyboardIfTheFileIsStandardInput() {
        store.answer(revision(5), change("0"));
        user.input = "y\n";
        assertThat(user.run("apply", "-").failure(1)).contains("add --yes");

        store.answer(revision(5), change("0"));
        user.typed.add("y");
        user.run("apply", "-").success();

        assertThat(writes()).singleElement().matches(it -> it.body().equals("y\n") && it.target().contains("standard-input"));
    }

    @ParameterizedTest
    @CsvSource({ ".env,true", "prod.env,true", ".env.local,true", ".env.yaml,false", "env.properties,false" })
    void knowsAFileOfVariablesByItsName(String name, boolean isEnv, @TempDir Path directory) throws IOException {
        store.answer(change("0"));

        user.run("apply", Files.writeString(directory.resolve(name), "A=1").toString(), "--dry-run").success();

        assertThat(store.requests().getFirst().target().contains("format=env")).isEqualTo(isEnv);
    }

    @Test
    void doesNotAskIfNothingDiffers() {
        store.answer(revision(5), json("{'revision':5,'dryRun':true,'changes':[]}"));

        assertThat(user.run("rollback", "3").success()).isEqualTo("Revision 5: no changes.\n");

        assertThat(writes()).isEmpty();
    }

    @Test
    void aFileIsSentWithAllGuardsAndItsFormat(@TempDir Path directory) throws IOException {
        store.answer(revision(5), change("0"));
        Path file = Files.writeString(directory.resolve("my flags.yaml"), "flags: {}");

        user.run("apply", file.toString(), "--format", "flagd", "--app", "orders", "--yes").success();

        assertThat(writes().getFirst().target()).contains("format=flagd", "application=orders", "mode=replace", "maxRemovals=5",
                "unused=reject", "secrets=missing", "unchecked=reject", "my%2Bflags.yaml");
        assertThat(writes().getFirst().header("Content-Type")).isEqualTo("application/yaml");
    }
}
