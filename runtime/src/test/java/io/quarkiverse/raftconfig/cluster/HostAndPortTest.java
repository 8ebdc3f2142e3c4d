package io.quarkiverse.raftconfig.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The one grammar of addresses, for settings and for memberships. */
class HostAndPortTest {
    @ParameterizedTest
    @CsvSource({ "host:1, host, 1", "10.0.0.1:65535, 10.0.0.1, 65535", "a-b.c_d:7420, a-b.c_d, 7420", "[::1]:7420, ::1, 7420",
            "[fd00::1]:7421, fd00::1, 7421",
            "[fe80::1%eth0]:7420, fe80::1%eth0, 7420" })
    void takesNamesAndNumbers(String address, String host, int port) {
        assertThat(HostAndPort.isValid(address)).isTrue();
        assertThat(HostAndPort.parse(address)).isEqualTo(new HostAndPort(host, port));
    }

    @ParameterizedTest
    @CsvSource({ "host:1, host", "10.0.0.1:65535, 10.0.0.1", "[::1]:7420, [::1]", "[fd00::1]:7421, [fd00::1]",
            "[fe80::1%eth0]:7420, [fe80::1]" })
    void writesThemAsAddressesAndForUris(String address, String uriHost) {
        HostAndPort parsed = HostAndPort.parse(address);
        assertThat(parsed).hasToString(address);
        assertThat(parsed.uriHost()).isEqualTo(uriHost);
    }

    @Test
    void takesTheHostOfASettingWithBracketsAndWithout() {
        assertThat(new HostAndPort("[fd00::1]", 7420)).isEqualTo(new HostAndPort("fd00::1", 7420))
                .hasToString("[fd00::1]:7420");
    }

    @Test
    void refusesWhatNoMembershipCouldHold() {
        assertThat(HostAndPort.isValid("h".repeat(253) + ":65535")).isTrue();
        assertThat(HostAndPort.isValid("h".repeat(254) + ":1")).isFalse();
        assertThat(HostAndPort.isValid("[" + ":".repeat(65) + "]:1")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "host", ":7420", "host:", "host:0", "host:65536", "host:+1", "ho st:1", "a/b:1", "::1:7420",
            "[]:7420", "[::1:7420", "[a]b:7420", "[[::1]]:7420" })
    void refusesAllElse(String address) {
        assertThat(HostAndPort.isValid(address)).isFalse();
        assertThatThrownBy(() -> HostAndPort.parse(address)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("host:port");
    }
}
