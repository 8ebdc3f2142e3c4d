package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

import com.sun.management.ThreadMXBean;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.OutcomeCodec;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;

/**
 * The bytes of transactions, outcomes and images. They are on the disks of people: a golden line that no longer matches
 * means a new version number and a reader for the old one, not a new golden line.
 */
class StateCodecTest {
    private static final Transaction TRANSACTION = new Transaction(
            new Stamp(1_700_000_000_000L, 10_000, 600_000, new HistoryLimits(1_000, 3_600_000, 1 << 20)), "ann", "why ä",
            "key-1", List.of(new Change("a.b", "välue", Expectation.none()),
                    new Change("c", null, Expectation.revision(300)), new Change("d", "", Expectation.absent()),
                    new Change("e", "1", Expectation.present())))
            .expecting(6);
    private static final Transaction COMPARING = TRANSACTION.comparing(
            List.of(new Compare("f", Expectation.value("ä")), new Compare("g", Expectation.version(7))),
            List.of(new Change("h", "1", Expectation.none())));
    private static final String STAMP_HEX = "80d095ffbc31" + "904e" + "c0cf24"; // time, keys max, keys age
    private static final String HISTORY_HEX = "e807" + "80dddb01" + "808040"; // revisions, age and bytes
    private static final String REQUEST_HEX = "03616e6e" + "0106776879" + "20c3a4" + "01056b65792d31" + "07"; // by, comment, key, expected revision
    private static final String CHANGES_HEX = "04" + "03612e62" + "010676c3a46c7565" + "00" // four changes: put a.b
            + "0163" + "00" + "03ac02" // remove c at revision 300
            + "0164" + "0100" + "01" // put d, if absent, to nothing
            + "0165" + "010131" + "02"; // put e, if present
    private static final String TRANSACTION_HEX = "02" // version
            + STAMP_HEX + HISTORY_HEX + REQUEST_HEX + "02" + "0166" + "0402c3a4" + "0167" + "0507" // two compares: the value of f, the version of g
            + CHANGES_HEX + "01" + "0168" + "010131" + "00"; // otherwise put h
    private static final String ROLLBACK_HEX = "4101" + STAMP_HEX + HISTORY_HEX + REQUEST_HEX // type, version
            + "ac02" + "02612e"; // to revision, prefix
    private static final String IN_SESSION_HEX = "4201" + "ac02" + "07" + "05" + "25" // type, version, session, serial, begun after, length
            + "02" + STAMP_HEX + HISTORY_HEX + "03616e6e" + "00" + "00" + "00" + "00" // by, no comment, no key, any revision, no compares
            + "01" + "0178" + "010131" + "02" + "00"; // put x, if present

    private static final Property PROPERTY = new Property("a", "1", 300, 2, 7, "ann", Instant.ofEpochMilli(1_000), "why");
    private static final Outcome.Applied OUTCOME = new Outcome.Applied(300, false,
            List.of(new Outcome.Result("a", PROPERTY, true), new Outcome.Result("b", null, false)), true);
    private static final String CONTENT_HEX = "0131" + "ac02" + "02" + "07" + "03616e6e" + "e807" + "0103776879";
    private static final String OUTCOME_HEX = "0301" + "ac02" + "00" + "01" // version, applied, revision, succeeded, repeated
            + "02" + "0161" + "01" + "01" + CONTENT_HEX // two results
            + "0162" + "00" + "00";

    private static final String TABLE_HEX = "04" + "02" + "02" + "e807" // applied, revision, names, time
            + "02" // two properties
            + "0161" + "0131" + "01" + "01" + "01" + "03616e6e" + "e807" + "0103776879"
            + "0162" + "0132" + "02" + "02" + "01" + "00" + "e807" + "00";
    private static final String KEY_HEX = "03616e6e" + "016b" + "01" + "e807" + "40" // whose, which, index, time
            + "3831646330643962383732383933663939386231643133653834343362343064" // the SHA-256 of comment and changes
            + "3761346331613664613762653061316435323437616638613638393833386432"; // in hexadecimal
    private static final String REFUSED_KEY_HEX = "03616e6e" + "0172" + "02" + "e807" + "40"
            + "3137383938656138346665376461383266393563323561326535626238663632"
            + "6437313631313965646535356335646232616261323135363132623832643132";
    private static final String KEYS_HEX = "02" // two keys
            + KEY_HEX + "01" + "01" + "01" + "01" + "000101" // done, compares held, revision 1, one change: created at 1, version 1
            + REFUSED_KEY_HEX + "02" + "01" + "00" + "00"; // mismatched, compares held, the first, at revision 0
    private static final String REST_HEX = "02" // two revisions, the newest first: by, time, comment, changes; name and what was before
            + "00" + "e807" + "00" + "01" + "0162" + "00"
            + "03616e6e" + "e807" + "0103776879" + "01" + "0161" + "00"
            + "00"; // no restore is under way
    private static final String IMAGE_HEX = "04" + TABLE_HEX + KEYS_HEX + "00" + "00" // no session was forgotten, none is known
            + REST_HEX;
    private static final String SESSION_IMAGE_HEX = "04" + "01" + "00" + "00" + "80d095ffbc31" + "00" + "00" // no property, no key
            + "00" + "01" + "ac02" + "07" + "01" + "80d095ffbc31" // none forgotten, one session: which, serial, index, time
            + "02" + "01" + "00" + "00" // mismatched, compares held, the first, at revision 0
            + "00" + "00"; // no history, no restore

    @Test
    void transactionsHaveTheseBytes() {
        assertThat(HexFormat.of().formatHex(TransactionCodec.encode(COMPARING))).isEqualTo(TRANSACTION_HEX);
        assertThat(TransactionCodec.decode(HexFormat.of().parseHex(TRANSACTION_HEX))).isEqualTo(COMPARING);
    }

    @Test
    void outcomesHaveTheseBytes() {
        assertThat(HexFormat.of().formatHex(OutcomeCodec.encode(OUTCOME))).isEqualTo(OUTCOME_HEX);
        for (Outcome outcome : List.of(OUTCOME, new Outcome.Mismatch("a", 7), new Outcome.KeyReused(),
                new Outcome.KeysExhausted(), new Outcome.RolledBack(7, true, false), new Outcome.RolledBack(7, false, true),
                new Outcome.Compacted(7), new Outcome.Forgotten())) {
            assertThat(OutcomeCodec.decode(OutcomeCodec.encode(outcome))).isEqualTo(outcome);
        }
    }

    @Test
    void imagesHaveTheseBytes() throws IOException {
        // given a state with a key that was applied, one that was refused, and an entry without a command
        ConfigState state = new ConfigState();
        state.apply(1, bytes("why", "k", "ann", new Change("a", "1", Expectation.none())));
        state.apply(2, bytes("why", "r", "ann", new Change("x", "1", Expectation.present())));
        state.skip(3);
        state.apply(4, bytes(null, null, "", new Change("b", "2", Expectation.none())));

        // then it has these bytes, and they give the same state
        byte[] image = image(state);
        assertThat(HexFormat.of().formatHex(image)).isEqualTo(IMAGE_HEX);
        assertThat(image(ConfigState.read(new ByteArrayInputStream(image)))).isEqualTo(image);
    }

    @Test
    void writesInSessionsAndWhatIsRememberedOfThemHaveTheseBytes() throws IOException {
        // given a write in a session
        var write = new SessionCommand(300, 7, 5, new Transaction(TRANSACTION.stamp(), "ann", null, null,
                List.of(new Change("x", "1", Expectation.present()))));
        byte[] bytes = CommandCodec.encode(write);
        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(IN_SESSION_HEX);
        assertThat(CommandCodec.decode(bytes)).isEqualTo(write);
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> CommandCodec.decode(cut)).isInstanceOf(MalformedStateException.class);
        }

        // when it is refused, then that is what the image has
        ConfigState state = new ConfigState();
        state.apply(1, bytes);
        assertThat(HexFormat.of().formatHex(image(state))).isEqualTo(SESSION_IMAGE_HEX);
        assertThat(image(ConfigState.read(new ByteArrayInputStream(image(state))))).isEqualTo(image(state));
    }

    @Test
    void rollbacksHaveTheseBytes() {
        Rollback rollback = new Rollback("ann", "why ä", "key-1", 300, "a.").stamped(TRANSACTION.stamp()).expecting(6);
        assertThat(HexFormat.of().formatHex(CommandCodec.encode(rollback))).isEqualTo(ROLLBACK_HEX);
        assertThat(CommandCodec.decode(HexFormat.of().parseHex(ROLLBACK_HEX))).isEqualTo(rollback);
        for (int length = 0; length < ROLLBACK_HEX.length() / 2; length++) {
            byte[] cut = Arrays.copyOf(HexFormat.of().parseHex(ROLLBACK_HEX), length);
            assertThatThrownBy(() -> CommandCodec.decode(cut)).isInstanceOf(MalformedStateException.class);
        }
    }

    @Test
    void aCommandWithATimeToShowIsOfTheNextVersion() {
        // given the golden commands, with a time that they show: versions before 0.2.0 read neither
        Stamp stamp = TRANSACTION.stamp().showing(1_000);
        Rollback rollback = new Rollback("ann", "why ä", "key-1", 300, "a.").stamped(stamp).expecting(6);
        String transactionHex = "03" + TRANSACTION_HEX.substring(2).replace(HISTORY_HEX, HISTORY_HEX + "e807");
        String rollbackHex = "4102" + ROLLBACK_HEX.substring(4).replace(HISTORY_HEX, HISTORY_HEX + "e807");

        // then that stands behind the rest of the stamp
        assertHasTheseBytes(COMPARING.stamped(stamp), transactionHex);
        assertHasTheseBytes(rollback, rollbackHex);

        // and has to be there
        for (String hex : List.of(transactionHex, rollbackHex)) {
            byte[] without = HexFormat.of().parseHex(hex.replace(HISTORY_HEX + "e807", HISTORY_HEX + "00"));
            assertThatThrownBy(() -> CommandCodec.decode(without)).isInstanceOf(MalformedStateException.class);
        }
    }

    @Test
    void theBytesOfCommandsWithNamedCallersStay() {
        // given the golden commands as a cluster stamps them that names callers, with a key that belongs to one
        Stamp stamp = TRANSACTION.stamp().showing(1_000).namingCallers();
        Rollback rollback = new Rollback("ann", "why ä", StampedCommand.keyOf("ann", "key-1"), 300, "a.").stamped(stamp)
                .expecting(6);

        // then they have versions of their own, and a line break ends the name of the owner
        assertHasTheseBytes(COMPARING.stamped(stamp),
                "04" + TRANSACTION_HEX.substring(2).replace(HISTORY_HEX, HISTORY_HEX + "e807"));
        assertHasTheseBytes(rollback, "4103" + ROLLBACK_HEX.substring(4).replace(HISTORY_HEX, HISTORY_HEX + "e807")
                .replace("056b65792d31", "09616e6e0a6b65792d31"));
    }

    private static void assertHasTheseBytes(Command command, String hex) {
        assertThat(HexFormat.of().formatHex(CommandCodec.encode(command))).isEqualTo(hex);
        assertThat(CommandCodec.decode(HexFormat.of().parseHex(hex))).isEqualTo(command);
    }

    @Test
    void anImageIsOfTheNextVersionOnlyIfATimeDiffersFromThatOfTheLog() throws IOException {
        // given a state whose changes show the log's time, as told by their leader, and as the first versions do it
        byte[] same = image(stateShowing(1_000));
        assertThat(same).isEqualTo(image(stateShowing(0))).startsWith(4);

        // when another time is shown, then the image has both
        byte[] other = image(stateShowing(2_000));
        assertThat(other).startsWith(5);
        ConfigState read = ConfigState.read(new ByteArrayInputStream(other));
        assertThat(image(read)).isEqualTo(other);
        assertThat(read.published().history().newestFirst())
                .containsExactlyElementsOf(stateShowing(2_000).published().history().newestFirst());

        // and nothing else is taken for one
        for (int length = 0; length < other.length; length++) {
            byte[] cut = Arrays.copyOf(other, length);
            assertThatThrownBy(() -> ConfigState.read(new ByteArrayInputStream(cut)))
                    .isInstanceOf(MalformedStateException.class);
        }
        byte[] empty = image(new ConfigState());
        empty[0] = 5;
        assertThatThrownBy(() -> ConfigState.read(new ByteArrayInputStream(empty))).isInstanceOf(MalformedStateException.class);
    }

    @Test
    void anImageThatNamesFormerClustersHasTheseBytes() throws IOException {
        // given a state that was recovered twice
        ConfigState state = new ConfigState();
        state.apply(1, bytes(null, null, "", new Change("b", "2", Expectation.none())));
        state.replaceCluster("0".repeat(32));
        state.replaceCluster("a".repeat(32));

        // then the image names the newest former cluster first
        byte[] image = image(state);
        assertThat(HexFormat.of().formatHex(image)).isEqualTo("06" + "01" + "01" + "01" + "e807" // version, applied, revision, names, time
                + "01" + "0162" + "0132" + "01" + "01" + "01" + "00" + "e807" + "00" // one property
                + "00" + "00" + "00" // no keys, no sessions
                + "01" + "00" + "e807" + "e807" + "00" + "01" + "0162" + "00" // one revision: by, the log's time, shown time, comment, changes
                + "02" + "20" + "61".repeat(32) + "20" + "30".repeat(32) // two former clusters
                + "00"); // no restore is in progress
        assertThat(image(ConfigState.read(new ByteArrayInputStream(image)))).isEqualTo(image);

        // and anything else is rejected: no former cluster, one twice, and one that is not an id
        String hex = HexFormat.of().formatHex(image);
        String ids = "02" + "20" + "61".repeat(32) + "20" + "30".repeat(32);
        for (String wrong : List.of("00", "02" + ("20" + "61".repeat(32)).repeat(2), "01" + "20" + "7a".repeat(32))) {
            byte[] bytes = HexFormat.of().parseHex(hex.replace(ids, wrong));
            assertThatThrownBy(() -> ConfigState.read(new ByteArrayInputStream(bytes)))
                    .isInstanceOf(MalformedStateException.class).hasMessageContaining("former clusters");
        }
    }

    @Test
    void aStateNamesOnlyTheNewestFormerClusters() {
        ConfigState state = new ConfigState();
        state.skip(1);
        for (int i = 0; i < 10; i++) {
            state.replaceCluster(String.valueOf(i).repeat(32));
        }
        state.publish();
        assertThat(state.published().formerClusters().ids()).hasSize(8).startsWith("9".repeat(32)).endsWith("2".repeat(32));
    }

    /** With a change, a key and a session, all at 1000 by the log's time. */
    private static ConfigState stateShowing(long millis) {
        Stamp stamp = new Stamp(1_000, 10, 60_000).showing(millis);
        Change change = new Change("a", "1", Expectation.none());
        ConfigState state = new ConfigState();
        state.apply(1, CommandCodec.encode(new Transaction("", null, "k", List.of(change)).stamped(stamp)));
        state.apply(2,
                CommandCodec
                        .encode(new SessionCommand(7, 1, 1, new Transaction("", null, null, List.of(change))).stamped(stamp)));
        state.publish();
        return state;
    }

    @Test
    void everyOtherVersionIsRefusedByName() {
        byte[] later = TransactionCodec.encode(TRANSACTION);
        later[0] = 6;
        assertThatThrownBy(() -> TransactionCodec.decode(later)).isInstanceOf(MalformedStateException.class)
                .hasMessageContaining("version 6");
    }

    @Test
    void bytesCutShortOrWithMoreBehindAreRefused() throws IOException {
        ConfigState state = new ConfigState();
        state.apply(1, bytes("why", "k", "ann", new Change("a", "1", Expectation.none())));
        byte[] image = image(state);
        for (int length = 0; length < image.length; length++) {
            byte[] cut = Arrays.copyOf(image, length);
            assertThatThrownBy(() -> ConfigState.read(new ByteArrayInputStream(cut)))
                    .isInstanceOf(MalformedStateException.class);
        }
        byte[] longer = Arrays.copyOf(image, image.length + 1);
        assertThatThrownBy(() -> ConfigState.read(new ByteArrayInputStream(longer)))
                .isInstanceOf(MalformedStateException.class);
    }

    /** A restored backup may say anything, and the next write would count on from there. */
    @Test
    void anImageAfterWhichNothingCanFollowIsRefused() throws IOException {
        PublishedState empty = new ConfigState().published();
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        StateImageCodec.write(image,
                new PublishedState(0, 1, 0, PropertyTable.of(Long.MAX_VALUE, 0, TreePMap.empty()), empty.keys,
                        empty.sessions, empty.history(), FormerClusters.NONE, SecretMarks.NONE, StoredCauses.NONE),
                null);
        assertThatThrownBy(() -> ConfigState.read(new ByteArrayInputStream(image.toByteArray())))
                .isInstanceOf(MalformedStateException.class)
                .hasMessageContaining("too large");
    }

    @Test
    void aClaimedLengthReservesNoMemory() {
        // given a string that claims 2 GiB and a transaction that claims two thousand million changes
        for (String hex : List.of("02000000000000" + "ffffffff07" + "61",
                "02000000000000" + "00" + "00" + "00" + "00" + "ffffffff07")) {
            assertThatThrownBy(() -> TransactionCodec.decode(HexFormat.of().parseHex(hex)))
                    .isInstanceOf(MalformedStateException.class);
        }
    }

    @Test
    void aLargeCommandIsNotCopiedForEachOfItsWrappers() {
        // given an import with a condition for a prefix, in a session, with a cause
        List<Change> changes = IntStream.range(0, 100)
                .mapToObj(i -> new Change("a" + i, "x".repeat(60_000), Expectation.none())).toList();
        Command command = new SessionCommand(1, 2, 3,
                new Transaction("ann", null, null, changes).expecting(4).withExpectedPrefix("a"))
                .causedBy(Cause.of(Cause.Kind.IMPORT));
        byte[] bytes = CommandCodec.encode(command);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        // when it is decoded
        long before = threads.getCurrentThreadAllocatedBytes();
        Command decoded = CommandCodec.decode(bytes);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        // then each value was copied twice: to its bytes, and to its string
        assertThat(decoded).isEqualTo(command);
        assertThat(allocated).isLessThan(3L * bytes.length);
    }

    @Test
    void theReplacementCharacterIsValidText() {
        Transaction write = new Transaction("\uFFFD", null, null, List.of(new Change("a", "1", Expectation.none())));

        assertThat(TransactionCodec.decode(TransactionCodec.encode(write))).isEqualTo(write);
    }

    @Test
    void noBytesMakeADecoderFailInAnotherWay() {
        byte[] transaction = TransactionCodec.encode(COMPARING);
        byte[] outcome = OutcomeCodec.encode(OUTCOME);
        SplittableRandom random = new SplittableRandom(42);
        int refused = 0;
        for (int i = 0; i < 200_000; i++) {
            byte[] bytes = (i % 2 == 0 ? transaction : outcome).clone();
            for (int flips = 1 + random.nextInt(3); flips > 0; flips--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            refused += refuses(bytes, i % 2 == 0) ? 1 : 0;
        }
        assertThat(refused).isGreaterThan(50_000);
    }

    private static boolean refuses(byte[] bytes, boolean transaction) {
        try {
            byte[] same = transaction ? TransactionCodec.encode(TransactionCodec.decode(bytes))
                    : OutcomeCodec.encode(OutcomeCodec.decode(bytes));
            // What is taken is taken for what it says: it has these bytes and no others.
            assertThat(same).isEqualTo(bytes);
            return false;
        } catch (MalformedStateException e) {
            return true;
        }
    }

    private static byte[] bytes(@Nullable String comment,
            @Nullable String key, String by, Change change) {
        return TransactionCodec.encode(new Transaction(new Stamp(1_000, 10, 60_000), by, comment, key, List.of(change)));
    }

    private static byte[] image(ConfigState state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        state.image().writeTo(bytes);
        return bytes.toByteArray();
    }
}
