package io.quarkiverse.raftconfig.properties.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.PropertyValueRules;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The text that is stored in place of a secret. */
class EncryptionKeyTest {
    private static final String SECRET = "0123456789abcdefghijklmnopqrstuv";

    private final EncryptionKey key = new EncryptionKey(SECRET);

    /** These bytes are in logs, snapshots and backups: a later version must read them. */
    @Test
    void hasGoldenBytes() {
        String golden = "${encrypted:1:696cd403:QpacDmpqxygZGMX4yOl0LHahQ7lRRmHs9dtKJacBIStTow}";
        assertThat(key.encrypt("db.password", "s3cret", "key-1")).isEqualTo(golden);
        assertThat(new Keyring(null, List.of(SECRET)).decrypt("db.password", golden)).isEqualTo("s3cret");
    }

    @Test
    void isReadWithTheKeyAndForTheNameOnly() {
        for (String value : List.of("", "s3cret", "ä€😀\0\n", "x".repeat(100_000))) {
            String encrypted = key.encrypt("db.password", value, null);
            assertThat(new Keyring(SECRET, List.of()).decrypt("db.password", encrypted)).isEqualTo(value);
            assertThat(new Keyring(SECRET, List.of()).decrypt("other.password", encrypted)).isNull();
            assertThat(new Keyring(SECRET + "w", List.of()).decrypt("db.password", encrypted)).isNull();
        }
    }

    @Test
    void differsEachTimeUnlessTheWriteIsRepeated() {
        assertThat(key.encrypt("a", "1", null)).isNotEqualTo(key.encrypt("a", "1", null));
        String once = key.encrypt("a", "1", "k");
        assertThat(key.encrypt("a", "1", "k")).isEqualTo(once);
        assertThat(key.encrypt("a", "2", "k")).isNotEqualTo(once);
        assertThat(key.encrypt("b", "1", "k").substring(0, 40)).isNotEqualTo(once.substring(0, 40));
        assertThat(key.encrypt("a", "1", "l")).isNotEqualTo(once);
    }

    @Test
    void isNothingThatAClientCanWrite() {
        String encrypted = key.encrypt("a", "1", null);
        assertThat(EncryptedValue.isEncrypted(encrypted)).isTrue();
        assertThat(PropertyValueRules.problem(encrypted)).isEqualTo(ReasonCode.VALUE_ENCRYPTED.of());
        assertThat(PropertyValueRules.problem("${encrypted:anything")).isNotNull();
    }

    @Test
    void isNotReadIfItIsDamagedOrOfALaterVersion() {
        Keyring keyring = new Keyring(SECRET, List.of());
        String encrypted = key.encrypt("a", "1", null);
        for (String other : List.of("${encrypted:", "${encrypted:1:", "${encrypted:1:}", "${encrypted:1:1a2b3c4d:}",
                "${encrypted:1:" + key + ":AAAA}", encrypted.replace(":1:", ":2:"),
                encrypted.substring(0, encrypted.length() - 1),
                encrypted.substring(0, encrypted.length() - 6) + "AAAA}", encrypted.replace(key.toString(), "zzzzzzzz"))) {
            assertThat(EncryptedValue.isEncrypted(other)).isTrue();
            assertThat(keyring.decrypt("a", other)).as(other).isNull();
        }
    }

    @Test
    void isTheSameInQuotes() {
        for (String quoted : List.of("\"" + SECRET + "\"", "'" + SECRET + "'")) {
            // given a node whose environment has the key with its quotes
            Keyring keyring = new Keyring(quoted, List.of());

            // then it encrypts as a node without them, and reads what an earlier version has encrypted with them
            assertThat(keyring.current()).asString().isEqualTo(key.toString());
            assertThat(keyring.decrypt("a", key.encrypt("a", "1", null))).isEqualTo("1");
            assertThat(keyring.decrypt("a", new EncryptionKey(quoted).encrypt("a", "1", null))).isEqualTo("1");
        }
    }

    @Test
    void noKeyIsInATextForPeople() {
        assertThat(new Keyring(SECRET, List.of(SECRET + "w")).toString()).hasSize(20).contains(key.toString())
                .doesNotContain("0123");
    }
}
