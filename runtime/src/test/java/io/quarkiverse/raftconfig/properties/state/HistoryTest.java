package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;

/** What the state knows of its own past, and what it forgets. */
class HistoryTest {
    private static final HistoryLimits ALL = new HistoryLimits(Integer.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    private final ConfigState state = new ConfigState();
    private long nextIndex = 1;
    private long now = 1_000;
    private HistoryLimits limits = ALL;

    @Test
    void aRevisionTellsWhoChangedWhatWhenAndWhy() {
        // given a property
        write("ann", "first", put("a", "1"));

        // when it is replaced, another is created, and one that is not there is removed
        now = 2_000;
        write("bob", "second", put("a", "2"), put("b", "2"), remove("x"));

        // then the revision has what was before and what is after, and nothing of what was not there
        Revision second = found(2);
        assertThat(second.by()).isEqualTo("bob");
        assertThat(second.at()).isEqualTo(Instant.ofEpochMilli(2_000));
        assertThat(second.comment()).isEqualTo("second");
        assertThat(second.changes()).extracting(PropertyChange::name).containsExactly("a", "b");
        assertThat(second.changes()).extracting(PropertyChange::type)
                .containsExactly(PropertyChange.Type.UPDATE, PropertyChange.Type.NEW);
        assertThat(second.changes().getFirst().before())
                .isEqualTo(new Property("a", "1", 1, 1, 1, "ann", Instant.ofEpochMilli(1_000), "first"));
        assertThat(second.changes().getFirst().after()).isEqualTo(published().find("a"));
    }

    @Test
    void aRemovalKeepsWhatWasRemoved() {
        // given a property
        write("ann", null, put("a", "1"));
        Property before = published().find("a");

        // when it is removed
        write("ann", null, remove("a"));

        // then the revision has it
        assertThat(found(2).changes()).containsExactly(new PropertyChange("a", before, null));
        assertThat(found(2).changes().getFirst().type()).isEqualTo(PropertyChange.Type.REMOVE);
    }

    @Test
    void whatChangedNothingIsNoRevision() {
        // given a property
        write("ann", null, put("a", "1"));

        // when one that is not there is removed, and an expectation does not hold
        write("ann", null, remove("x"));
        write("ann", null, new Change("a", "2", Expectation.absent()));

        // then nothing has happened since
        assertThat(published().history().newestRevision()).isEqualTo(1);
        assertThat(published().history().after(1)).isEmpty();
    }

    @Test
    void whoHasSeenOneRevisionReadsWhatCameAfterIt() {
        // given four revisions
        for (int i = 1; i <= 4; i++) {
            write("ann", null, put("a", String.valueOf(i)));
        }

        // then a reader of the second gets the others, in order; one of the newest gets nothing, as does one who is ahead
        assertThat(published().history().after(2)).extracting(Revision::revision).containsExactly(3L, 4L);
        assertThat(published().history().after(0)).hasSize(4);
        assertThat(published().history().after(4)).isEmpty();
        assertThat(published().history().after(9)).isEmpty();
        assertThat(published().history().find(5)).isNull();
        assertThat(published().history().find(0)).isNull();
    }

    @Test
    void aPropertyHasAHistoryOfItsOwn() {
        // given two properties, changed together and alone
        write("ann", null, put("a", "1"), put("b", "1"));
        write("ann", null, put("b", "2"));
        write("bob", null, remove("a"));

        // then that of one is what was done to it, the newest first
        List<Revision> history = published().history().of("a");
        assertThat(history).extracting(Revision::revision).containsExactly(3L, 1L);
        assertThat(history.get(1).changes()).extracting(PropertyChange::name).containsExactly("a");
        assertThat(published().history().of("x")).isEmpty();
    }

    @Test
    void everyPastStateIsAsItWasThen() throws IOException {
        for (long seed = 0; seed < 100; seed++) {
            // given what was published after each of many random transactions
            SplittableRandom random = new SplittableRandom(seed);
            ConfigState one = new ConfigState();
            Map<Long, PublishedState> then = new TreeMap<>();
            then.put(0L, one.published());
            for (int i = 1; i <= 120; i++) {
                one.apply(i, TransactionCodec.encode(random(random, 1_000 + i, ALL)));
                if (random.nextInt(25) == 0) {
                    one = ConfigState.read(new ByteArrayInputStream(image(one)));
                }
                one.publish();
                then.put(one.published().revision(), one.published());
            }

            // then each of them can still be read, and what lies between two of them is what makes one the other
            PublishedState last = one.published();
            assertThat(then).as("seed %d", seed).hasSize((int) last.revision() + 1);
            for (PublishedState past : then.values()) {
                ConfigTable table = last.at(past.revision());
                assertThat(table.properties()).as("seed %d, revision %d", seed, past.revision()).isEqualTo(past.properties());
                assertThat(table.revision()).isEqualTo(past.revision());
            }
            long from = random.nextLong(last.revision() + 1);
            long to = random.nextLong(last.revision() + 1);
            assertThat(with(last.at(from), last.diff(from, to, ""))).as("seed %d: %d to %d", seed, from, to)
                    .isEqualTo(values(last.at(to)));
        }
    }

    @Test
    void twoRevisionsDifferInValues() {
        // given a value that went and came back, one that stayed, and one that was replaced
        write("ann", null, put("a.back", "1"), put("a.same", "1"), put("a.new", "1"), put("b", "1"));
        write("ann", null, put("a.back", "2"), put("a.new", "2"), put("b", "2"));
        write("ann", null, put("a.back", "1"), put("a.more", "1"));
        write("ann", null, remove("a.more"), put("a.late", "1"));

        // then only what has another value differs, by name and within the prefix
        assertThat(published().diff(1, 4, "a.")).hasToString("[NEW a.late, UPDATE a.new]");
        assertThat(published().diff(4, 1, "a.")).hasToString("[REMOVE a.late, UPDATE a.new]");
        assertThat(published().diff(1, 3, "")).hasToString("[NEW a.more, UPDATE a.new, UPDATE b]");
        assertThat(published().diff(2, 2, "")).isEmpty();
    }

    @Test
    void asManyRevisionsAreKeptAsTheLeaderSays() {
        // given a leader that keeps three
        limits = new HistoryLimits(3, Long.MAX_VALUE, Long.MAX_VALUE);

        // when there are five
        for (int i = 1; i <= 5; i++) {
            write("ann", null, put("a", String.valueOf(i)));
        }

        // then the last three are there, and the state before them
        assertThat(published().history().oldestRevision()).isEqualTo(3);
        assertThat(found(3).changes()).hasSize(1);
        assertThat(published().at(2).get("a")).map(Property::value).contains("2");
        assertThat(published().history().after(2)).hasSize(3);

        // and what lies before is told to be gone
        assertCompacted(() -> published().history().find(2));
        assertCompacted(() -> published().history().after(1));
        assertCompacted(() -> published().at(1));
        assertCompacted(() -> published().diff(1, 5, ""));
    }

    @Test
    void whatIsTooOldGoesWithTheNextWriteWhateverItDoes() {
        // given revisions of which one is old
        limits = new HistoryLimits(100, 5_000, Long.MAX_VALUE);
        write("ann", null, put("a", "1"));
        now = 4_000;
        write("ann", null, put("a", "2"));

        // when time has passed, and then something is written that changes nothing
        now = 6_000;
        assertThat(published().history().oldestRevision()).isEqualTo(1);
        write("ann", null, remove("x"));

        // then the old one is gone
        assertThat(published().history().oldestRevision()).isEqualTo(2);

        // and the last one goes as well when it is old
        now = 20_000;
        write("ann", null, remove("x"));
        assertThat(published().history().oldestRevision()).isEqualTo(3);
        assertThat(published().at(2).properties()).hasSize(1);
    }

    @Test
    void theHistoryIsBoundedByItsBytesButForTheNewestRevision() {
        // given a leader that keeps ten thousand bytes
        limits = new HistoryLimits(100, Long.MAX_VALUE, 10_000);
        String large = "x".repeat(4_000);

        // when values of four thousand are replaced again and again
        for (int i = 1; i <= 6; i++) {
            write("ann", null, put("a", large + i));
        }

        // then two that were replaced are kept
        assertThat(published().history().oldestRevision()).isEqualTo(5);
        assertThat(published().history().sizeBytes()).isBetween(8_000L, 10_000L);

        // and of a revision that has replaced more than that, what was before
        write("ann", null, put("a", large.repeat(5)));
        write("ann", null, put("a", "small"));
        assertThat(published().history().oldestRevision()).isEqualTo(8);
        assertThat(published().at(7).get("a")).map(it -> it.value().length()).contains(20_000);
    }

    @Test
    void noneIsKeptIfTheLimitsAllowNone() {
        // given a history
        write("ann", null, put("a", "1"));

        // when a transaction is applied whose leader keeps none
        limits = new HistoryLimits(0, 0, 0);
        write("ann", null, put("a", "2"));

        // then there is none, until a leader keeps some again
        assertThat(published().history().oldestRevision()).isEqualTo(3);
        limits = ALL;
        write("ann", null, put("a", "3"));
        assertThat(published().history().after(2)).hasSize(1);
        assertCompacted(() -> published().at(1));
    }

    @Test
    void anImageHoldsTheHistoryWhole() throws IOException {
        for (long seed = 0; seed < 30; seed++) {
            // given a state with a history that has forgotten some
            SplittableRandom random = new SplittableRandom(seed);
            ConfigState one = new ConfigState();
            for (int i = 1; i <= 200; i++) {
                one.apply(i, TransactionCodec.encode(random(random, 1_000 + i * 100, new HistoryLimits(40, 9_000, 4_000))));
            }
            one.publish();

            // when it is read from its image
            ConfigState other = ConfigState.read(new ByteArrayInputStream(image(one)));

            // then each revision is the same, and so is its size
            History history = other.published().history();
            assertThat(history.newestFirst()).as("seed %d", seed).isNotEmpty()
                    .containsExactlyElementsOf(one.published().history().newestFirst());
            assertThat(history.sizeBytes()).isEqualTo(one.published().history().sizeBytes());
            assertThat(image(other)).isEqualTo(image(one));
        }
    }

    @Test
    void anInstalledStateBringsItsHistory() throws IOException {
        // given a replica that was left behind
        write("ann", null, put("a", "1"));
        ConfigState behind = ConfigState.read(new ByteArrayInputStream(image(state)));
        write("ann", null, put("a", "2"));

        // when a later state is installed
        behind.install(ConfigState.read(new ByteArrayInputStream(image(state))));

        // then it knows what has happened
        assertThat(behind.published().history().after(1)).hasSize(1)
                .containsExactlyElementsOf(published().history().after(1));
    }

    @Test
    void aHistoryThatDoesNotLeadToTheStateIsMalformed() throws IOException {
        // given the image of a state, in which the last change was made to "b"
        write("ann", null, put("a", "1"));
        write("ann", null, put("b", "1"));
        byte[] image = image(state);

        // when its history says that it was made to "a": by, time, no comment, one change, its name
        byte[] wrong = image.clone();
        int at = lastIndexOf(image, new byte[] { 'n', 'n', (byte) 0xe8, 7, 0, 1, 1, 'b' }) + 7;
        wrong[at] = 'a';

        // then it is refused
        assertThatThrownBy(() -> ConfigState.read(new ByteArrayInputStream(wrong)))
                .isInstanceOf(MalformedStateException.class).hasMessageContaining("history");
    }

    @Test
    void noTextShowsAValue() {
        // given a revision with values and a comment
        write("ann", "canary", put("a", "canary"));
        write("ann", "canary", put("a", "canary2"));

        // then neither it nor its changes show them
        assertThat(found(2).toString()).isEqualTo("Revision[2 by ann: [UPDATE a]]");
    }

    private void assertCompacted(ThrowingCallable read) {
        assertThatThrownBy(read).isInstanceOfSatisfying(RevisionCompacted.class,
                compacted -> assertThat(compacted.oldestRevision()).isEqualTo(published().history().oldestRevision()));
    }

    private Revision found(long revision) {
        Revision found = published().history().find(revision);
        if (found == null) {
            throw new AssertionError("no revision " + revision);
        }
        return found;
    }

    private void write(String by, @Nullable String comment, Change... changes) {
        var transaction = new Transaction(new Stamp(now, 10, 60_000, limits), by, comment, null, List.of(changes));
        state.apply(nextIndex++, TransactionCodec.encode(transaction));
    }

    private PublishedState published() {
        state.publish();
        return state.published();
    }

    private static Transaction random(SplittableRandom random, long atMillis, HistoryLimits limits) {
        Map<String, Change> changes = new LinkedHashMap<>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            String name = "name." + random.nextInt(8);
            String value = random.nextInt(3) == 0 ? null : "välue" + random.nextInt(3);
            Expectation expectation = random.nextInt(8) == 0 ? Expectation.absent() : Expectation.none();
            changes.put(name, new Change(name, value, expectation));
        }
        return new Transaction(new Stamp(atMillis, 10, 1_000, limits), random.nextBoolean() ? "ann" : "",
                random.nextBoolean() ? "why" : null, null, List.copyOf(changes.values()));
    }

    private static Map<String, String> values(ConfigTable table) {
        Map<String, String> values = new TreeMap<>();
        table.properties().forEach((name, property) -> values.put(name, property.value()));
        return values;
    }

    private static Map<String, String> with(ConfigTable table, List<PropertyChange> changes) {
        Map<String, String> values = values(table);
        for (PropertyChange change : changes) {
            Property after = change.after();
            if (after == null) {
                values.remove(change.name());
            } else {
                values.put(change.name(), after.value());
            }
        }
        return values;
    }

    private static Change put(String name, String value) {
        return new Change(name, value, Expectation.none());
    }

    private static Change remove(String name) {
        return new Change(name, null, Expectation.none());
    }

    private static byte[] image(ConfigState state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        state.image().writeTo(bytes);
        return bytes.toByteArray();
    }

    private static int lastIndexOf(byte[] bytes, byte[] part) {
        for (int at = bytes.length - part.length; at >= 0; at--) {
            if (Arrays.equals(bytes, at, at + part.length, part, 0, part.length)) {
                return at;
            }
        }
        throw new AssertionError("not there");
    }
}
