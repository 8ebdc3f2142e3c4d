package io.quarkiverse.raftconfig.properties.state;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.StoredOutcome;
import io.quarkiverse.raftconfig.properties.command.StoredOutcomeCodec;

/**
 * The stored result of a command with an idempotency key. It has no values: a retry contains them, and the fingerprint shows
 * whether it is the same command.
 * <p>
 * A state may have more than a hundred thousand of these, and few are ever used. So fingerprint and outcome are stored as
 * bytes, which need less than half the memory of objects.
 */
final class IdempotencyRecord {
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

    final Key key;
    final long index;
    final long atMillis;
    final long shownMillis;
    private final byte[] fingerprint;
    private final byte[] memory;

    /** An idempotency key of one caller; {@code by} is empty for a key without a caller. */
    record Key(String by, String key) implements Comparable<Key> {
        /** Part of the format: a command of a cluster that does not name callers has no owner in its key. */
        static Key of(StampedCommand command, String key) {
            return command.stamp().namesCallers() ? of(key) : new Key(command.by(), key);
        }

        /** @param key has the form of {@link StampedCommand#keyOf} if the caller has a name */
        static Key of(String key) {
            return new Key(StampedCommand.ownerOf(key), StampedCommand.keyAsSent(key));
        }

        /** Whose share it counts towards: the application if it was sent with its token, otherwise the caller. */
        String account() {
            int end = key.indexOf(TokenScope.KEY_PREFIX_END);
            return end < 0 ? by : key.substring(0, end + 1);
        }

        @Override
        public int compareTo(Key other) {
            int byKey = key.compareTo(other.key);
            return byKey != 0 ? byKey : by.compareTo(other.by);
        }
    }

    /**
     * @param index of the entry, or a larger one: see {@link IdempotencyTable#next}
     * @param atMillis the log's time at the entry, which decides when the key expires
     * @param shownMillis the time that the changes of the entry show
     */
    IdempotencyRecord(Key key, long index, long atMillis, long shownMillis, String fingerprint, StoredOutcome storedOutcome) {
        this.key = key;
        this.index = index;
        this.atMillis = atMillis;
        this.shownMillis = shownMillis;
        this.fingerprint = HexFormat.of().parseHex(fingerprint);
        this.memory = StateWriter.toBytes(out -> StoredOutcomeCodec.write(out, storedOutcome));
    }

    /** Whether it shows another time than the log's. */
    boolean hasShownTime() {
        return shownMillis != atMillis;
    }

    StoredOutcome storedOutcome() {
        return StateReader.read("a stored outcome", memory, StoredOutcomeCodec::read);
    }

    /** Part of the format. */
    boolean hasExpired(long nowMillis, long ageMillis) {
        return nowMillis - atMillis >= ageMillis;
    }

    /** The stored outcome for a command with the same key. */
    Outcome answer(StampedCommand repetition, String fingerprintHex) {
        return Arrays.equals(fingerprint, HexFormat.of().parseHex(fingerprintHex))
                ? storedOutcome().outcome(repetition, shownMillis)
                : new Outcome.KeyReused();
    }

    void writeTo(StateWriter out, boolean withShownTimes) {
        out.string(key.by()).string(key.key()).number(index).number(atMillis);
        if (withShownTimes) {
            out.number(shownMillis);
        }
        out.string(HexFormat.of().formatHex(fingerprint)).plain(memory);
    }

    static IdempotencyRecord readFrom(StateReader in, boolean withShownTimes) {
        Key key = new Key(in.string(), in.string());
        long index = in.place();
        long atMillis = in.number();
        long shownMillis = withShownTimes ? in.number() : atMillis;
        String fingerprint = in.string();
        if (!FINGERPRINT.matcher(fingerprint).matches()) {
            throw new MalformedStateException("a fingerprint is not a SHA-256 in hexadecimal");
        }
        return new IdempotencyRecord(key, index, atMillis, shownMillis, fingerprint, StoredOutcomeCodec.read(in));
    }
}
