package io.quarkiverse.raftconfig.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkus.runtime.LaunchMode;

/** A client may send an idempotency key with each write, 200 times a second, and needs no setting for that. */
@Tag("slow")
class KeyedWritesTest {
    private static final int INTERVAL_MILLIS = 1000 / 200;

    private final NodeSettings defaults = TestSettings.read(LaunchMode.NORMAL, Map.of()).node();
    private final ConfigState state = new ConfigState();
    private long writes;

    @BeforeEach
    void writeForLongerThanAKeyIsRemembered() {
        long duration = defaults.idempotencyAgeMillis() + 60_000;
        while (writes * INTERVAL_MILLIS < duration) {
            writes++;
            Outcome outcome = apply(state, writes, writes);
            if (!(outcome instanceof Outcome.Applied applied) || applied.repeated()) {
                throw new AssertionError("write " + writes + ": " + outcome);
            }
        }
        state.publish();
    }

    @Test
    void eachKeyIsRememberedForAsLongAsPromised() {
        long remembered = defaults.idempotencyAgeMillis() / INTERVAL_MILLIS;
        assertThat(apply(state, writes + 1, writes - remembered + 1))
                .isInstanceOfSatisfying(Outcome.Applied.class, it -> assertThat(it.repeated()).isTrue());
    }

    @Test
    void aBackupTakesAllKeysToAnotherCluster() {
        // given a backup, as a file
        Backup backup = Backup.read(Backup.of(state.published(), "cafe", "n", 0).toBytes());

        // when it is restored
        ConfigState restored = new ConfigState();
        long index = 0;
        for (var part : backup.parts("r")) {
            restored.apply(++index, CommandCodec.encode(part));
        }

        // then a repetition is known there
        assertThat(apply(restored, index + 1, writes))
                .isInstanceOfSatisfying(Outcome.Applied.class, it -> assertThat(it.repeated()).isTrue());
    }

    /** @param write its number, which is its time as well, unless others came after it */
    private Outcome apply(ConfigState to, long index, long write) {
        var stamp = new Transaction.Stamp(writes * INTERVAL_MILLIS, defaults.idempotencyKeysMax(),
                defaults.idempotencyAgeMillis(), defaults.history());
        var change = new Transaction.Change("shop.visits", Long.toString(write), Expectation.none());
        var transaction = new Transaction("", null, "visit-" + write, List.of(change));
        return to.apply(index, CommandCodec.encode(transaction.stamped(stamp)));
    }
}
