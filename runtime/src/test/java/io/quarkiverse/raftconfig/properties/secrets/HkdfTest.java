package io.quarkiverse.raftconfig.properties.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;

import org.junit.jupiter.api.Test;

/** Keys are derived as in the standard. */
class HkdfTest {
    /** RFC 5869, A.3: 22 bytes of 0b, without salt and info. */
    @Test
    void theExampleOfTheStandardGivesItsKey() {
        assertThat(HexFormat.of().formatHex(new Hkdf("\u000b".repeat(22)).key("", 42))).isEqualTo(
                "8da4e775a563c18f715f802a063c5a31b8a11f5c5ee1879ec3454e5f3c738d2d9d201395faa4b61a96c8");
    }
}
