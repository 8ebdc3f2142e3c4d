package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.cli.terminal.StreamKind;

/** A secret from standard input is stored as it was meant, or not at all. */
class InputValueTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @BeforeEach
    void acceptAll() {
        store.answer(json(FakeStore.WRITTEN));
    }

    @ParameterizedTest
    @ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
    void aPasswordLosesItsMarkAndItsLineBreaks(String encoding) {
        for (String text : List.of("hünter2", "hünter2\n", "hünter2\r\n", "hünter2\r", "\r\nhünter2\r\n \r\n")) {
            user.bytes = ("\uFEFF" + text).getBytes(Charset.forName(encoding));

            assertThat(user.run("set", "x", "--secret").err().contains("empty lines")).isEqualTo(text.startsWith("\r\n"));
        }

        assertThat(store.writes()).extracting(FakeStore.Received::body).hasSize(5).containsOnly("hünter2");
    }

    @ParameterizedTest
    @ValueSource(strings = { "a\nb\n", "a\nb", "a\r\nb\r\n", "\na\nb\n\n" })
    void aValueOfSeveralLinesIsUnchanged(String key) {
        user.input = key;

        user.run("set", "x", "--secret").success();

        assertThat(store.writes().getFirst().body()).isEqualTo(key);
    }

    @ParameterizedTest
    @ValueSource(strings = { "\"canary\"\r\n", "canary \r\n", "'canary'" })
    void quotesAndSpacesAreKeptWithANote(String text) {
        user.input = text;

        assertThat(user.run("set", "x", "--secret").err()).contains("quotes or a space").doesNotContain("canary");
    }

    @ParameterizedTest
    @CsvSource({ "UTF-16LE,false", "UTF-32LE,true", "UTF-32BE,true" })
    void rejectsOtherEncodings(String encoding, boolean hasMark) {
        user.bytes = ((hasMark ? "\uFEFF" : "") + "пароль\r\n").getBytes(Charset.forName(encoding));

        assertThat(user.run("set", "x", "--secret").failure(2)).contains("Standard input has an unknown encoding");
        assertThat(store.requests()).isEmpty();
    }

    @Test
    void aHyphenIsThePipedInput() {
        user.input = "piped\n";
        user.run("set", "x", "-").success();
        user.inputKind = StreamKind.DEVICE;
        user.run("set", "x", "-").success();

        assertThat(store.writes()).extracting(FakeStore.Received::body).containsExactly("piped", "-");
    }

    @Test
    void thePromptRejectsWhatMayBeIncomplete() {
        for (String pasted : List.of("canary\ncanary", "-----BEGIN PRIVATE KEY-----\n", "canary".repeat(700))) {
            user.typed.add(pasted);

            assertThat(user.run("set", "x", "--secret").failure(2)).contains("--secret < FILE").doesNotContain("canary");
        }

        assertThat(store.requests()).isEmpty();
    }
}
