package io.quarkiverse.raftconfig.rest.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.api.HttpProxy;

/** The store chooses a proxy as the command does, with one more variable. */
class HttpProxyTest {

    @Test
    void theStoreAlsoReadsTheVariableForHttpInUpperCase() {
        assertThat(
                HttpProxy.of(URI.create("http://chat.example.com"),
                        HttpWebhookSender.withUpperCase(Map.of("HTTP_PROXY", "p:1"))))
                .hasToString("the proxy p:1 of http_proxy");
    }
}
