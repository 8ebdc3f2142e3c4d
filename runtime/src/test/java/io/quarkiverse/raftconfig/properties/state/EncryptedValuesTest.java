package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.encrypted;
import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static io.quarkiverse.raftconfig.properties.state.TestStore.remove;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;

/** The stored form of an encrypted value, and the names that must stay encrypted. */
class EncryptedValuesTest {
    private final TestStore store = new TestStore();

    @Test
    void theStoredTextHasTheVersionTheKeyAndTheBytes() {
        String text = "${encrypted:1:1a2b3c4d:AQIDBA}";

        assertThat(new EncryptedValue(0x1a2b3c4d, new byte[] { 1, 2, 3, 4 })).hasToString(text)
                .isEqualTo(EncryptedValue.parse(text));
        assertThat(requireNonNull(EncryptedValue.parse(text)).bytes()).containsExactly(1, 2, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = { "${encrypted:2:1a2b3c4d:AQID}", "${encrypted:1:1a2b3c4d:AQID", "${encrypted:1:1a2b3c4d}",
            "${encrypted:1:no-digit:AQID}" })
    void aLaterVersionOrADamagedTextIsEncryptedButCannotBeRead(String text) {
        assertThat(EncryptedValue.isEncrypted(text)).isTrue();
        assertThat(EncryptedValue.parse(text)).isNull();
    }

    @Test
    void aStateHasEncryptedValuesUntilTheyLeaveItsHistory() {
        // given an encrypted value that is older than the history
        store.keepRevisions(1);
        store.write(put("pin", encrypted(1, "1234")));
        store.write(put("fee", "1"));
        assertThat(store.published().hasEncryptedValues()).isTrue();

        // when it is removed, then it counts until the history forgets the removal
        store.write(remove("pin"));
        assertThat(store.published().hasEncryptedValues()).isTrue();
        store.write(put("fee", "2"));
        assertThat(store.published().hasEncryptedValues()).isFalse();
    }

    @Test
    void namesThatCanReplaceAnEncryptedValueMustBeEncrypted() {
        store.write(put("pin", encrypted(1, "1")), put("codes[0]", encrypted(1, "2")), put("%prod.salt", encrypted(1, "3")),
                put("%orders.code", encrypted(1, "4")), put("fee", "1"));

        assertThat(store.published().encryptedNames())
                .accepts("pin", "pin[3]", "%orders.pin", "%at+19700101T000050Z.pin", "codes", "codes[1]", "%orders.salt")
                .rejects("fee", "other", "code", "%billing.code");
    }

    @Test
    void aPlannedOrProposedSecretCountsForItsProperty() {
        store.planBegin(50, put("pin", encrypted(1, "1")), put("fee", "1"));
        store.propose(put("%orders.code", encrypted(1, "2")), put("banner", "Sale"));

        assertThat(store.published().encryptedNames()).accepts("pin", "%orders.code").rejects("fee", "banner", "code");
    }

    @Test
    void anApplicationCountsTheEncryptedValuesOfItsProfiles() {
        store.write(put("pin", encrypted(1, "1")), put("%orders.code", encrypted(1, "2")));

        SecretClassifier secrets = new SecretClassifier(NameRules.DEFAULTS, store.published());
        assertThat(Stream.of("pin", "code", "fee").filter(it -> secrets.isDeployedSecret(List.of("orders"), it, "1")))
                .containsExactly("pin", "code");
        assertThat(Stream.of("pin", "code").filter(it -> secrets.isDeployedSecret(List.of(), it, "1")))
                .containsExactly("pin");
    }

    @Test
    void aWriteListsItsEncryptedAndItsClearValuesOfBothBranches() {
        Transaction write = TestStore.byAnn().with(List.of(put("pin", encrypted(1, "1")), put("fee", "1"), remove("old")),
                List.of(put("code", encrypted(1, "2"))));

        assertThat(write.encryptedNames()).containsExactly("pin", "code");
        assertThat(write.clearTextNames()).containsExactly("fee");
    }
}
