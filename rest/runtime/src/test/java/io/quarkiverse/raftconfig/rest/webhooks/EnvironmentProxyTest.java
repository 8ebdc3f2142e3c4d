package io.quarkiverse.raftconfig.rest.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentProxyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https_proxy | http://proxy:3128        | ''                   | https://chat.example.com | proxy:3128
            HTTPS_PROXY | ann:secret@proxy:3128/   | .svc                 | https://chat.example.com | proxy:3128
            http_proxy  | proxy                    | ''                   | http://chat.example.com  | proxy:80
            http_proxy  | proxy                    | ''                   | https://chat.example.com | none
            https_proxy | proxy                    | '.svc, .example.com' | https://chat.example.com | none
            https_proxy | proxy                    | ample.com            | https://example.com      | proxy:80
            https_proxy | proxy                    | *                    | https://chat.example.com | none
            https_proxy | proxy                    | ''                   | https://localhost        | none
            """)
    void theVariablesChooseTheProxy(String variable, String value, String exceptions, URI target, String expected) {
        Proxy proxy = new EnvironmentProxy(Map.of(variable, value, "no_proxy", exceptions)).select(target).get(0);

        assertThat(proxy.address() instanceof InetSocketAddress it ? it.getHostString() + ":" + it.getPort() : "none")
                .isEqualTo(expected);
    }

    @Test
    void aProxyOfAnotherKindIsNotBypassed() {
        EnvironmentProxy proxies = new EnvironmentProxy(Map.of("https_proxy", "socks5://proxy:1080"));

        assertThatThrownBy(() -> proxies.select(URI.create("https://chat.example.com")))
                .hasMessageContaining("http://HOST:PORT");
    }
}
