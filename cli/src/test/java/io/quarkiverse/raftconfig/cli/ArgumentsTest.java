package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names and values reach the store as they are typed, and wrong arguments don't reach it. */
class ArgumentsTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @BeforeEach
    void acceptAll() {
        store.answer(json(FakeStore.WRITTEN));
    }

    @Test
    void encodesANameAndItsParameters() {
        user.run("--app", "orders", "set", "tags.\"a/b c+d\"[0]", "1", "-m", "50% & more", "--for", "10m").success();

        assertThat(store.requests().getFirst().target()).startsWith("/properties/tags.%22a%2Fb%20c%2Bd%22%5B0%5D?")
                .contains("application=orders", "comment=50%25%20%26%20more", "until=10m");
    }

    @ParameterizedTest
    @ValueSource(strings = { "@pom.xml", "-5", "${sys:user.name}", "\"quoted\"", "", "Grüße\n", "list" })
    void sendsAValueUnchanged(String value) {
        user.run("set", "x", value).success();

        assertThat(store.requests().getFirst().body()).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set x 1                | unchecked
            set x 1                | unknown
            set x 1 --trial        | unjudged
            set x 1                | unreadable
            approve 7 --yes        | unjudged
            rollback 7 --dry-run   | unchecked
            apply - --dry-run      | unused
            """)
    void acceptChangesTheRequest(String command, String objection) {
        List<String> targets = Stream.of("", " --accept " + objection).map(options -> {
            user.run((command + options + " --json").split(" ")).success();
            return store.requests().getLast().target();
        }).toList();

        assertThat(targets).doesNotHaveDuplicates();
        assertThat(user.run(command.split(" ", 2)[0], "--help").success()).contains("\n  " + objection + " ");
    }

    @ParameterizedTest
    @ValueSource(strings = { "set x 1 --force", "set x --force", "set x 1 --forc", "set x 1 --fo 1h", "set x -- -1 --force",
            "set x 1 --unknown accept", "set x 1 --unreadable=accept", "set x 1 --trial --force", "unset x --force",
            "approve 7 --yes --unjudged accept", "apply - --yes --unused accept", "apply - --yes --force" })
    void anUnknownOptionIsNeitherAValueNorAnAbbreviation(String command) {
        assertThat(user.run(command.split(" ")).failure(2)).contains("Unknown option --");
        assertThat(store.requests()).isEmpty();
    }

    @Test
    void acceptsOnlyTheNamedObjections() {
        user.run("set", "--accept", "unknown,unreadable", "x", "1").success();
        user.run("set", "x", "1", "--accept=unknown", "--accept=unchecked").success();

        assertThat(store.writes().get(0).target()).contains("unknown=accept", "unreadable=accept", "unchecked=reject");
        assertThat(store.writes().get(1).target()).contains("unknown=accept", "unchecked=accept")
                .doesNotContain("unreadable");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set x -- -Xmx512m --app orders      | -Xmx512m
            set x -- -Xmx512m --app=orders      | -Xmx512m
            set -- x -Xmx512m -a orders --trial | -Xmx512m
            set x --app orders -- -Xmx512m      | -Xmx512m
            set x -- --app --app orders         | --app
            """)
    void optionsMayFollowAValueThatBeginsWithAHyphen(String arguments, String value) {
        user.run(arguments.split(" ")).success();

        assertThat(store.writes()).singleElement()
                .matches(it -> it.target().startsWith("/properties/x?application=orders") && it.body().equals(value));
    }

    @Test
    void aSecretComesFromAPipeOrFromAHiddenPrompt() {
        user.input = "two\nlines\n";
        user.run("set", "x", "--secret").success();
        user.typed.add("typed");
        user.run("set", "x", "--secret").success();

        assertThat(store.requests()).filteredOn(it -> it.method().equals("PUT"))
                .allMatch(it -> it.target().contains("secret=true") && it.header("If-Match").equals("\"7\""))
                .extracting(FakeStore.Received::body).containsExactly("two\nlines\n", "typed");
        assertThat(user.prompts).singleElement().asString().endsWith("(hidden)");
    }

    @Test
    void aSecretReplacesTheElementsOfItsList() {
        store.at("/properties/x", FakeStore.problem(404, "not-found"), json(FakeStore.WRITTEN));
        user.input = "a,b";

        user.run("set", "x", "--secret").success();

        assertThat(store.writes()).singleElement().matches(it -> it.header("If-Match").equals("*"));
    }

    @Test
    void noSecretOverwritesASecretWithClearText() {
        user.run("set", "x", "1", "--no-secret").success();

        assertThat(store.requests()).filteredOn(it -> it.method().equals("PUT")).singleElement()
                .matches(it -> it.target().contains("secret=false") && it.header("If-Match").equals("\"7\""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set x canary --secret                 | Leave out VALUE
            set x --secret                        | Standard input is empty
            set x                                 | The value is missing
            set x=canary                          | Put a space between
            set x=canary --secret                 | Put a space between
            delete x                              | Did you mean unset?
            rm x                                  | Did you mean unset?
            set x two canary                      | Too many arguments
            set x 1 --password=canary             | Unknown option --password.
            set x 1 -pcanary                      | Unknown option.
            set x -hcanary                        | Put -- before a value
            set x can\uFFFDary                    | LC_ALL=C.UTF-8
            set x -- -a -canary                   | Too many arguments
            set x -- -canary -h                   | Too many arguments
            set x -- -canary --ap orders          | Unknown option --ap.
            set x -- -canary --app                | --app
            set x 1 --accept canary               | unchecked,unknown,broken,unjudged,failures,refusals,latency,errors,unreadable
            rollback 1 --accept unknown           | one or more of: unchecked,unreadable
            history --since canary                | --since must be
            history --since 2026-13-01            | --since must be
            histroy                               | Did you mean history?
            unset ..                              | is not a valid name
            token withdraw canary.x --app orders  | not the id of a token
            token create                          | --app orders
            backup file --app orders              | leave out --app
            apply missing.properties              | no such file
            apply pom.xml --exit-code             | needs --dry-run
            diff a b --store c                    | Leave out --store
            get x --timeout 5                     | such as 500ms or 30s
            get x --store 127.0.0.1:1             | separated by commas
            """)
    void rejectsWrongArgumentsWithoutRepeatingAValue(String arguments, String message) {
        assertThat(user.run(arguments.split(" ")).failure(2)).contains(message).doesNotContain("canary");

        assertThat(store.requests()).isEmpty();
    }

    @Test
    void everyCommandHasHelpAndCompletion() {
        String help = user.run("--help").success();
        List<String> commands = Pattern.compile("(?m)^  ([a-z]+)  +[A-Z]").matcher(help).results().map(it -> it.group(1))
                .toList();
        String completion = user.run("completion").success();

        assertThat(commands).hasSizeGreaterThan(15).allSatisfy(command -> {
            assertThat(user.run(command, "--help").success()).contains("--app")
                    .containsPattern("^Examples:\n(  .*raft-config " + command + ".*\n){2}\nUsage: raft-config " + command);
            assertThat(completion).contains("_picocli_raft-config_" + command);
        });
    }

    @Test
    void theOptionsForRareCasesComeLast() {
        assertThat(user.run("set", "--help").success()).containsSubsequence("Options:", "--for", "--trial",
                "Options for rare cases:", "--accept");
    }

    @Test
    void rejectsATypedValueThatTheLocaleHasDamaged() {
        user.typed.add("can\uFFFDary");

        assertThat(user.run("set", "x", "--secret").failure(2)).contains("LC_ALL=C.UTF-8");
        assertThat(store.requests()).isEmpty();
    }

    @Test
    void theExecutableLeavesArgumentsSuchAsXmxToTheCommand() {
        assertThat(Path.of("src/main/resources/META-INF/native-image/io.quarkiverse.raftconfig/quarkus-raft-config-cli",
                "native-image.properties")).content().contains("-H:-ParseRuntimeOptions");
    }
}
