package io.quarkiverse.raftconfig.runtime.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.quarkus.runtime.LaunchMode;

/** The keys for secrets are checked, and never told. */
class KeySettingsTest {
    private static final String KEY = "key-0123456789-abcdefghijklmnopq";

    @Test
    void aKeyThatIsEasyToGuessIsRejectedWithoutItsValue() {
        for (String wrong : new String[] { KEY.substring(1), "abcabcabc".repeat(10) }) {
            for (String name : new String[] { "secrets.key", "secrets.previous-keys" }) {
                assertThatThrownBy(() -> TestSettings.read(LaunchMode.NORMAL, Map.of(name, wrong)))
                        .hasMessageContaining("quarkus.raft-config." + name).hasMessageContaining("32 characters")
                        .hasMessageNotContaining(wrong);
            }
        }
    }

    @Test
    void aNewLineAtTheEndOfAFileIsNoPartOfTheKey() {
        assertThat(idsOf(KEY + "\n", " " + KEY + "1\r\n")).isEqualTo(idsOf(KEY, KEY + "1"));
    }

    private static List<Integer> idsOf(String key, String previous) {
        return TestSettings.read(LaunchMode.NORMAL, Map.of("secrets.key", key, "secrets.previous-keys", previous)).keyring()
                .ids();
    }

    @Test
    void aKeyFromAVariableThatIsNotSetStopsTheStartInProduction() {
        Map<String, String> settings = Map.of("secrets.key", "${RAFT_CONFIG_KEY}");
        assertThatThrownBy(() -> TestSettings.read(LaunchMode.NORMAL, settings))
                .hasMessageContaining("quarkus.raft-config.secrets.key").hasMessageContaining("not set");
        assertThat(TestSettings.read(LaunchMode.NORMAL, settings, Map.of("RAFT_CONFIG_KEY", KEY)).keyring().ids()).hasSize(1);
        for (LaunchMode mode : new LaunchMode[] { LaunchMode.DEVELOPMENT, LaunchMode.TEST }) {
            assertThat(TestSettings.read(mode, settings).keyring().ids()).isEmpty();
        }
    }

    @Test
    void noTextForPeopleHasAKey() {
        ValidatedSettings settings = TestSettings.read(LaunchMode.NORMAL,
                Map.of("secrets.key", KEY, "secrets.previous-keys", KEY + "1," + KEY + "2"));
        assertThat(settings.keyring().ids()).hasSize(3);
        assertThat(settings.toString() + settings.keyring()).doesNotContain(KEY);
    }
}
