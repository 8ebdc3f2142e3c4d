package io.quarkiverse.raftconfig.rest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.vertx.core.net.HostAndPort;

/** Which pages are on this server. {@code ConsoleChapter} shows what happens to requests from others. */
class CrossSiteRequestsTest {
    @Test
    void aPageIsOnThisServerIfItsHostAndPortAreTheSame() {
        HostAndPort called = HostAndPort.create("config.example", 8080);
        assertThat(CrossSiteRequests.isSame("http://config.example:8080", called)).isTrue();
        assertThat(CrossSiteRequests.isSame("http://CONFIG.example:8080", called)).isTrue();
        assertThat(CrossSiteRequests.isSame("http://[::1]:8080", HostAndPort.create("[::1]", 8080))).isTrue();
        assertThat(CrossSiteRequests.isSame("http://shop_1:8080", HostAndPort.create("shop_1", 8080))).isTrue();

        for (String other : new String[] { "http://config.example", "http://config.example:8081", "http://example:8080",
                "http://config.example.other:8080", "http://other@x:8080", "null", "", "http://", "config.example:8080" }) {
            assertThat(CrossSiteRequests.isSame(other, called)).as(other).isFalse();
        }
        assertThat(CrossSiteRequests.isSame("http://config.example:8080", null)).isFalse();
    }

    @Test
    void theUsualPortMayBeMissing() {
        // given a proxy that ends TLS, so that this server does not see https
        assertThat(CrossSiteRequests.isSame("https://config.example", HostAndPort.create("config.example", -1))).isTrue();
        assertThat(CrossSiteRequests.isSame("https://config.example", HostAndPort.create("config.example", 443))).isTrue();
        assertThat(CrossSiteRequests.isSame("http://config.example", HostAndPort.create("config.example", 80))).isTrue();
        assertThat(CrossSiteRequests.isSame("http://config.example", HostAndPort.create("config.example", 443))).isFalse();
    }
}
