package io.quarkiverse.raftconfig.properties.name;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** Mistakes in the name or the value of a log level are found before it is stored. */
class LogLevelNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quarkus.log.category.org.acme.level                        | quarkus.log.category."org.acme".level
            %orders.quarkus.log.category.org.acme.level                | %orders.quarkus.log.category."org.acme".level
            quarkus.log.category."org.acme".level                      |
            quarkus.log.category.orders.level                          |
            quarkus.log.category.io.quarkiverse.raftconfig.audit.level |
            """)
    void missingQuotesAreSuggestedIfTheLevelCanThenBeStored(String name, @Nullable String suggestion) {
        assertThat(LogLevelNames.withQuotes(name)).isEqualTo(suggestion);
    }

    @ParameterizedTest
    @ValueSource(strings = { "DEBUG", "warn", "Finest", "OFF" })
    void aLevelIsAcceptedInAnyCase(String level) {
        assertThat(LogLevelNames.problem("quarkus.log.level", level)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = { "quarkus.log.level", "quarkus.log.console.level", "%orders.quarkus.log.category.a.level" })
    void anUnknownLevelIsRejected(String name) {
        CodedReason problem = requireNonNull(LogLevelNames.problem(name, "VERBOSE"));

        assertThat(problem.knownCode()).isEqualTo(ReasonCode.INVALID_LOG_LEVEL);
        assertThat(problem.message()).contains("DEBUG").doesNotContain("VERBOSE");
    }

    @Test
    void otherLevelsMayHaveAnyValue() {
        assertThat(LogLevelNames.problem("shop.level", "VERBOSE")).isNull();
    }
}
