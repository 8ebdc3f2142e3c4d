package io.quarkiverse.raftconfig.rest.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedHostsTest {

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            hooks.slack.com https://hooks.slack.com/services/x true
            Hooks.Slack.com https://HOOKS.slack.com:443/x true
            https://hooks.slack.com/ https://hooks.slack.com/x true
            hooks.slack.com http://hooks.slack.com/x false
            hooks.slack.com http://hooks.slack.com:443/x false
            hooks.slack.com https://hooks.slack.com:8443/x false
            hooks.slack.com https://hooks.slack.com.example.com/x false
            slack.com https://hooks.slack.com/x false
            *.example.com https://a.b.example.com/x true
            *.example.com https://example.com/x false
            *.example.com https://badexample.com/x false
            http://receiver.tools:8080 http://receiver.tools:8080/x true
            http://receiver.tools:8080 http://receiver.tools/x false
            http://[::1]:8080 http://[::1]:8080/x true
            """)
    void anEntryAllowsOnlyItsSchemeHostAndPort(String entry, URI url, boolean isAllowed) {
        assertThat(new AllowedHosts(List.of(entry)).allow(url)).isEqualTo(isAllowed);
    }

    @Test
    void byDefaultNoHostIsAllowed() {
        assertThat(new AllowedHosts(List.of()).allow(URI.create("https://localhost/"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "*", "https://hooks.slack.com/services/canary", "ftp://example.com", "example.com:0", "a b" })
    void anInvalidEntryIsNamedByItsNumber(String entry) {
        assertThatThrownBy(() -> new AllowedHosts(List.of("example.com", entry))).hasMessageStartingWith("Entry 2 of ")
                .hasMessageNotContaining("canary");
    }
}
