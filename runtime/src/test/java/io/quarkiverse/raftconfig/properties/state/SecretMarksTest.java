package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Secrecy;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;

class SecretMarksTest {
    private static final String ENCRYPTED = EncryptedValue.WITHHELD;
    private static final Stamp UNMARKED = new Stamp(1, 2, 3, new HistoryLimits(4, 5, 600)).showing(1).namingCallers();
    private static final Stamp MARKED = UNMARKED.with(Secrecy.MARKED);
    private static final Stamp FORGETTING = MARKED.keeping(HistoryLimits.NOTHING);

    private final ConfigState state = new ConfigState();

    @ParameterizedTest
    @CsvSource({ "pin, pin, true", "pins[3], pins, true", "pins, pins[3], true", "banks[0].pin, banks[1].pin, true",
            "banks[0].pin, banks[0].host, false", "keys.eu, keys[eu], true", "keys, keys.eu, true", "keys, keys.enabled, false",
            "keys.eu, keys.us, false", "keys.eu, keys, false", "pin, pin-length, false", "pin, %orders.pin, true",
            "%prod.pin, pin, true", "%orders.pin, pin, false", "%orders.pin, %billing.pin, false" })
    void aNameOutlastsItsValueAndItsHistory(String secret, String next, boolean isSecret) throws IOException {
        apply(state, MARKED, secret, ENCRYPTED);
        apply(state, FORGETTING, secret, null);

        assertThat(restarted(state).published().isMarkedSecret(next, false, profile -> false)).isEqualTo(isSecret);
    }

    @Test
    void membersAgreeOnceTheMarksAreStored() throws IOException {
        // given a member that still knows a name, and one that has started after the history has dropped it
        apply(state, UNMARKED, "forgotten", ENCRYPTED);
        apply(state, UNMARKED.keeping(HistoryLimits.NOTHING), "forgotten", null);
        apply(state, UNMARKED, "removed", ENCRYPTED);
        apply(state, UNMARKED, "removed", null);
        ConfigState other = restarted(state);
        assertThat(other.hash()).isEqualTo(state.hash());

        // when the first command of the new level is applied
        List.of(state, other).forEach(it -> apply(it, FORGETTING, "a", "1"));

        // then
        assertThat(image(other)).isEqualTo(image(state));
        assertThat(other.published().isMarkedSecret("removed", false, profile -> false)).isTrue();
    }

    @Test
    void oneProfileCanNotFillTheMemory() {
        IntStream.rangeClosed(0, SecretMarks.NAMES_OF_PROFILE_MAX).forEach(i -> apply(state, MARKED, "%a.n" + i, ENCRYPTED));
        apply(state, MARKED, "%b.n", ENCRYPTED);

        assertThat(state.published().secretMarks().storedCount()).isEqualTo(SecretMarks.NAMES_OF_PROFILE_MAX + 1);
    }

    @Test
    void followersGetNone() {
        apply(state, MARKED, "pin", ENCRYPTED);

        assertThat(state.published().forFollower().secretMarks()).isEqualTo(SecretMarks.NONE);
    }

    @Test
    void theBytesOfCommandsAreAsDescribed() {
        assertBytes(new Transaction(MARKED, "", null, null, List.of()), "05" + "0102030405d804" + "0100" + "00000000000000");
        assertBytes(new Rollback("", null, null, 9, "").stamped(MARKED), "4104" + "0102030405d804" + "0100" + "000000000900");
        assertBytes(new Transaction(UNMARKED.showing(0).with(Secrecy.REVEALED), "", null, null, List.of()),
                "05" + "0102030405d804" + "0001" + "00000000000000");
    }

    @Test
    void theBytesOfAnImageAreAsDescribed() throws IOException {
        apply(state, MARKED, "a", ENCRYPTED);
        apply(state, MARKED.with(Secrecy.REVEALED), "b", "1");

        assertThat(HexFormat.of().formatHex(image(state))).startsWith("07").endsWith("02" + "016101" + "016200" + "00" + "00");
    }

    @Test
    void anImageHasBothMarksAndFormerClusters() throws IOException {
        state.replaceCluster("0123456789abcdef0123456789abcdef");
        apply(state, MARKED, "a", ENCRYPTED);

        assertThat(restarted(state).published().formerClusters()).isEqualTo(state.published().formerClusters());
    }

    private static void assertBytes(StampedCommand command, String hex) {
        assertThat(HexFormat.of().formatHex(CommandCodec.encode(command))).isEqualTo(hex);
        assertThat(CommandCodec.decode(HexFormat.of().parseHex(hex))).isEqualTo(command);
    }

    private static void apply(ConfigState to, Stamp stamp, String name, @Nullable String value) {
        to.apply(to.published().lastApplied() + 1, CommandCodec
                .encode(new Transaction(stamp, "", null, null, List.of(new Change(name, value, Expectation.none())))));
        to.publish();
    }

    private static byte[] image(ConfigState of) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        of.image().writeTo(bytes);
        return bytes.toByteArray();
    }

    private static ConfigState restarted(ConfigState before) throws IOException {
        return ConfigState.read(new ByteArrayInputStream(image(before)));
    }
}
