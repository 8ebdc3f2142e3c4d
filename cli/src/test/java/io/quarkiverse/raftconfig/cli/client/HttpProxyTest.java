package io.quarkiverse.raftconfig.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The variables choose a proxy as they do for curl. */
class HttpProxyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://config.example.com | https_proxy |                            | true
            https://config.example.com | HTTPS_PROXY | ample.com,example.org      | true
            https://config.example.com | http_proxy  |                            | false
            http://config.example.com  | http_proxy  | example.com:8080           | true
            http://config.example.com  | HTTP_PROXY  |                            | false
            https://config.example.com | https_proxy | a, .Example.com            | false
            https://example.com:8443   | https_proxy | example.com:8443           | false
            https://config.example.com | https_proxy | *                          | false
            https://10.1.2.3           | https_proxy | 10.0.0.0/8                 | false
            https://10.1.2.3           | https_proxy | 10.0.0.0/16                | true
            http://127.0.0.1:8090      | http_proxy  |                            | false
            http://[::1]:8090          | http_proxy  |                            | false
            http://127.example.com     | http_proxy  |                            | true
            """)
    void choosesBySchemeAndHost(URI target, String variable, @Nullable String exceptions, boolean isUsed) {
        HttpProxy proxy = HttpProxy.of(target,
                Map.of(variable, "ann:canary@proxy:3128", "no_proxy", Objects.requireNonNullElse(exceptions, "")));

        assertThat(String.valueOf(proxy)).isEqualTo(isUsed ? "the proxy proxy:3128 of " + variable : "null");
    }

    @Test
    void anInvalidValueIsNotRepeated() {
        assertThatThrownBy(() -> HttpProxy.of(URI.create("https://a"), Map.of("https_proxy", "socks5://ann:canary@proxy")))
                .hasMessageContaining("https_proxy must have the form").message().doesNotContain("canary");
    }
}
