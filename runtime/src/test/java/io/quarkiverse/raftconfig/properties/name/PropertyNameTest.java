package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** What is a name, and what is none. */
class PropertyNameTest {
    @ParameterizedTest
    @ValueSource(strings = { "a", "A-1_b", "greeting.message", "app.servers[0].host", "matrix[0][12]",
            "quarkus.log.category.\"org.acme\".level", "\"a\"", "a.\"b c\"[1]", "%dev.greeting", "%my-profile.a.b",
            "-", "_.-.0", "a.\"$x{y}\"", "routes.\"/api/orders\"", "labels.\"app.kubernetes.io/name\"", "client/mp-rest/url",
            "org.acme.Outer$Client/mp-rest/url", "%dev.client/mp-rest/url", "paths.\"/orders/*\"", "labels.Content Type",
            "urn:acme:1", "users.ann@acme", "types.image/svg+xml",
            "camel.component.kafka.additional-properties[registry.url]" })
    void theseAreNames(String name) {
        assertThat(PropertyName.problem(name)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = { "", ".", "..", ".a", "a.", "a..b", "../a", "a/../b", "a. b", "a .b", " ", " a", "a ", "\ta", "a\n",
            "a\r\nb",
            "a\u0000", "a\u001b[0m", "a\u007f", "ä", "a.ü", "a\u202eb", "\ud800", "a=b", "a*", "a./b/*", "%a/b.c", "%a b.c",
            "a?b", "a#b",
            "a%b",
            "%", "%.a", "%dev", "%dev.", "%d v.a", "%dev.%test.a", "%{}.a", "%{dev,test}.a", "%dev,test.a", "%{dev.a",
            "%{dev,}.a", "%{dev}a", "${a}",
            "a[", "a[]", "a[x", "a[x..y]", "a[x.]", "a[.x]", "a[x/y]", "a[-1]", "a[01]", "a[0", "a[1234567890]", "[0]", "a.[0]",
            "a[0]b", "\"a", "a\"", "\"\"",
            "\"a\"b", "a\"b\"", "\"a..b\"", "\"/a/../b\"", "\"a\\b\"", "\"a\nb\"", "\"é\"", "a,b", "a;b", "a'b", "<a>", "a|b",
            "a\\b",
            "{a}", "(a)", "~a", "a&b", "^a", "a!" })
    void theseAreNot(String name) {
        assertThat(PropertyName.problem(name)).isNotNull();
    }

    @Test
    void aNameHasAtMost255Bytes() {
        assertThat(PropertyName.problem("a".repeat(255))).isNull();
        assertThat(PropertyName.problem("a".repeat(256))).isEqualTo(ReasonCode.NAME_TOO_LONG.of(255));
    }

    @Test
    void theProblemTellsWhereItIsAndNotWhatIsThere() {
        assertThat(PropertyName.problem("abc.\u001bdef")).isEqualTo(ReasonCode.NAME_SYNTAX.of(5));
    }

    @Test
    void theNameOfAnApplicationIsAProfileOfAtMost63Characters() {
        assertThat(PropertyName.isApplication("a".repeat(63))).isTrue();
        assertThat(PropertyName.isApplication("a".repeat(64))).isFalse();
        assertThat(PropertyName.isApplication("a.b")).isFalse();
    }

    @Test
    void aNameIsLoggedAsPrintableAsciiOfLimitedLength() {
        assertThat(PropertyName.printable("a b~\n\u001b[0mä")).isEqualTo("a b~??[0m?");
        assertThat(PropertyName.printable("a".repeat(1_000))).hasSize(PropertyName.BYTES_MAX);
    }

    @Test
    void aMessageListsTwentyNamesAndCountsTheOthers() {
        String twenty = "a?, ".repeat(19) + "a?";

        assertThat(PropertyName.shortened(Collections.nCopies(20, "a\n"), name -> name)).isEqualTo(twenty);
        assertThat(PropertyName.shortened(Collections.nCopies(23, "a\n"), name -> name)).isEqualTo(twenty + " and 3 more");
    }

    @Test
    void whateverComesIsAnswered() {
        SplittableRandom random = new SplittableRandom(3);
        String alphabet = "ab.%{},[]0\"\\/ \n\u00e4$";
        int names = 0;
        for (int i = 0; i < 500_000; i++) {
            StringBuilder name = new StringBuilder();
            for (int length = random.nextInt(9); length > 0; length--) {
                name.append(alphabet.charAt(random.nextInt(alphabet.length())));
            }
            String candidate = name.toString();
            if (PropertyName.problem(candidate) == null) {
                names++;
                assertThat(candidate).doesNotContain("..", "\n", "\\", "ä").doesNotStartWith(".").doesNotEndWith(".");
            }
        }
        assertThat(names).isGreaterThan(1_000);
    }
}
