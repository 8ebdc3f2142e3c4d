package io.quarkiverse.raftconfig.properties.name;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.rejection.CodedReason;

/** The properties that REST clients send as headers must be valid in HTTP, and may be credentials. */
class RestClientHeaderNamesTest {
    private static final String HEADERS = "%orders.quarkus.rest-client.bank.headers.";

    @ParameterizedTest
    @ValueSource(strings = { "X-Tenant", "x_2", "\"a.b!\"" })
    void aHeaderNameHasLettersDigitsAndSomeSigns(String header) {
        assertThat(RestClientHeaderNames.problem(HEADERS + header, "one line\twith a tab")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = { "X Tenant", "X-Tenant:", "a/b" })
    void otherHeaderNamesAreRejected(String header) {
        CodedReason problem = requireNonNull(RestClientHeaderNames.problem(HEADERS + header, "eu"));

        assertThat(problem.message()).contains("name of an HTTP header");
    }

    @ParameterizedTest
    @ValueSource(strings = { "eu\nus", "eu\r", " eu", "\teu" })
    void aValueIsOneLineThatDoesNotBeginWithASpace(String value) {
        CodedReason problem = requireNonNull(RestClientHeaderNames.problem(HEADERS + "X-Tenant", value));

        assertThat(problem.message()).contains("one line");
    }

    @ParameterizedTest
    @ValueSource(strings = { "shop.headers.X Tenant", "quarkus.rest-client.bank.url" })
    void otherPropertiesAreNotChecked(String name) {
        assertThat(RestClientHeaderNames.problem(name, "eu\nus")).isNull();
    }

    @ParameterizedTest
    @CsvSource({ "Authorization, true", "Cookie, true", "Ocp-Apim-Subscription-Key, true", "X-Tenant, false" })
    void headersWithCredentialsAreSecretWhateverTheOperatorLists(String header, boolean isSecret) {
        NameRules rules = new NameRules(null, NameRules.matching(List.of("nothing")));

        assertThat(rules.isSecret("quarkus.rest-client.auth-service.headers." + header)).isEqualTo(isSecret);
    }
}
