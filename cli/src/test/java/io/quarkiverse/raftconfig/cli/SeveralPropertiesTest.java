package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code set} and {@code unset} change several properties in one request, or none. */
class SeveralPropertiesTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());
    private final Path file;

    SeveralPropertiesTest(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("password.txt"), "canary\n");
        store.at("/transactions", json("{'revision':8,'changes':[{'name':'%orders.db.user','value':'ben','version':2},"
                + "{'name':'%orders.db.password','masked':true,'version':2}]}"));
        store.at("/properties/db.user", json("{'name':'%orders.db.user','value':'ann','revision':7}"));
        store.at("/properties/db.password", json("{'name':'%orders.db.password','masked':true,'revision':7}"));
        store.answer(problem(404, "not-found"));
    }

    @Test
    void triesAUserAndASecretInOneWrite() {
        String output = user.run("set", "db.user", "ben", "--and-file", "db.password=" + file, "--app", "orders", "--trial=10s",
                "--await").success();

        FakeStore.Received write = onlyWrite();
        assertThat(write.body()).isEqualTo(body("db.user", "'ben'", "db.password", "'canary'"));
        assertThat(write.target()).contains("application=orders", "trial=10s", "await=applied").doesNotContain("secret");
        assertThat(write.header("If-Match")).isEqualTo("*");
        assertThat(write.header("Idempotency-Key")).isNotEmpty();
        assertThat(output).startsWith("Revision 8: 2 changes.").contains("~ db.user: \"ann\" -> \"ben\"", "~ db.password")
                .doesNotContain("canary");
    }

    @Test
    void valuesInArgumentsAreSentUnchangedAndOverwriteNoSecret() {
        user.run("set", "a", "1", "--and", "url=x?y=z,w", "--and", "map.\"k=l\"=", "--and=b=-5").success();

        assertThat(onlyWrite().body()).isEqualTo(body("a", "'1'", "url", "'x?y=z,w'", "map.\\'k=l\\'", "''", "b", "'-5'"));
        assertThat(onlyWrite().header("If-Match")).isEmpty();
    }

    @Test
    void aFileDoesNotLetAnArgumentOverwriteASecret() {
        assertThat(user.run("set", "db.password", "canary", "--and-file", "key=" + file).failure(1))
                .contains("db.password is secret", "--and-file").doesNotContain("canary");

        assertThat(store.writes()).isEmpty();
    }

    @Test
    void secretsComeFromAPromptAndFromFilesAsWindowsSavesThem() throws IOException {
        Files.writeString(file, "\uFEFFh\\ü\"$$\r\n", StandardCharsets.UTF_16LE);
        user.typed.add("typed");

        user.run("set", "bank.id", "--secret", "--and-file", "bank.key=" + file).success();

        assertThat(onlyWrite().body()).isEqualTo(body("bank.id", "'typed'", "bank.key", "'h\\\\ü\\'$$'"));
        assertThat(onlyWrite().target()).contains("secret=true");
    }

    @Test
    void rejectsAFileThatIsEmptyOrNotUtf8() throws IOException {
        Files.writeString(file, "\n");
        assertThat(user.run("set", "a", "1", "--and-file", "b=" + file).failure(2)).contains("The file for b is empty");

        Files.writeString(file, "canaryü", StandardCharsets.ISO_8859_1);
        assertThat(user.run("set", "a", "1", "--and-file", "b=" + file).failure(2)).contains("unknown encoding");

        assertThat(store.requests()).isEmpty();
    }

    @Test
    void removesAllOrNone() {
        assertThat(user.run("unset", "db.user", "--and", "db.pasword").failure(5)).contains("not-found");
        user.run("unset", "db.user", "--and", "db.password").success();

        assertThat(onlyWrite().body()).isEqualTo(body("db.user", "null", "db.password", "null"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set a 1 --and canary                | --and takes a name and a value
            set a 1 --and =canary               | --and takes a name and a value
            set a 1 --and b=two canary          | Too many arguments
            set a 1 --and-file canary           | --and-file takes a name and a file
            set a 1 --and-file b=canary         | Can't read the file for b: no such file
            set a 1 --and a=canary              | named twice
            set a --secret --and b=canary       | none may be in an argument
            set a --stdin --and-file b=-        | Only one value can come from standard input
            set a 1 --and b=canary --for 10m    | the change of one property
            unset a --and a                     | named twice
            unset a canary                      | Too many arguments
            """)
    void rejectsWrongArgumentsWithoutRepeatingAValue(String arguments, String message) {
        assertThat(user.run(arguments.split(" ")).failure(2)).contains(message).doesNotContain("canary");

        assertThat(store.requests()).isEmpty();
    }

    private FakeStore.Received onlyWrite() {
        assertThat(store.writes()).hasSize(1);
        return store.writes().getFirst();
    }

    /** @param changes names and values in turn, as in JSON with single quotes */
    private static String body(String... changes) {
        return IntStream.range(0, changes.length / 2)
                .mapToObj(i -> "{'name':'" + changes[2 * i] + "','value':" + changes[2 * i + 1] + "}")
                .collect(Collectors.joining(",", "{'success':[", "]}")).replace('\'', '"');
    }
}
