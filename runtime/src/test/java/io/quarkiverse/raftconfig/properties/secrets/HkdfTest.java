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

    /** Stored secrets, tokens and the certificates of running nodes depend on these bytes. */
    @Test
    void theKeysOfTheFirstReleaseStayTheSame() {
        String secret = "gr\u00fcn-\u79d8\u5bc6-0123456789abcdef";
        Hkdf salted = new Hkdf("quarkus-raft-config secrets 1", secret);

        assertThat(new Hkdf(secret).key("raft-config peer authority 1", 48)).asHexString().isEqualToIgnoringCase(
                "5dbf5be7aa7585f804901162a7a6ad3d261fe0d86cfc6a0f7b381821df228088a300753ac0c600650abaf0d0f300ec71");
        assertThat(new Hkdf(secret.repeat(4)).key("raft-config follow 1", 32)).asHexString()
                .isEqualToIgnoringCase("b8526678d1f56591bb5a912265f808eacc554f26c4730dc93157f2ee42531920");
        assertThat(salted.key("id", 4)).asHexString().isEqualToIgnoringCase("af5045c5");
        assertThat(salted.key("values", 32)).asHexString()
                .isEqualToIgnoringCase("f43bb0cb94d174a912bfbfb6c481f64df9b93a5f960028d750082669cde360a0");
        assertThat(new Hkdf("").key("id", 4)).asHexString().isEqualToIgnoringCase("e38f923b");
    }
}
