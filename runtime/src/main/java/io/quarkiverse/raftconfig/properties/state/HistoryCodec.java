package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.OutcomeCodec;

/**
 * The bytes of a {@link History}, a part of those of its state. Without a shown time, it equals the log's time.
 * <p>
 * A change is written without the property after it: that is the property before its next change, or the current one. So
 * nothing is written twice, and the two can't contradict each other.
 */
final class HistoryCodec {
    private HistoryCodec() {
    }

    static Stream<Consumer<StateWriter>> pieces(History history, boolean withShownTimes) {
        Consumer<StateWriter> count = out -> out.number(history.newestRevision() - history.oldestRevision() + 1);
        return Stream.concat(Stream.of(count), history.newestFirst().stream()
                .map(revision -> out -> write(out, revision, history.loggedAtMillis(revision.revision()), withShownTimes)));
    }

    /** For a history that goes back further for some owners: {@link #numberedPieces}, and what each owner has lost. */
    static Stream<Consumer<StateWriter>> unevenPieces(History history) {
        Consumer<StateWriter> allDropped = out -> out.all(history.shares().droppedByOwner().entrySet(),
                (to, dropped) -> to.string(dropped.getKey()).number(dropped.getValue()));
        return Stream.concat(numberedPieces(history), Stream.of(allDropped));
    }

    /** For a history with gaps: each revision has its number. */
    static Stream<Consumer<StateWriter>> numberedPieces(History history) {
        Consumer<StateWriter> head = out -> out.number(history.shares().droppedUpTo() + 1).number(history.kept().size());
        return Stream.concat(Stream.of(head), history.newestFirst().stream().map(revision -> out -> write(
                out.number(revision.revision()), revision, history.loggedAtMillis(revision.revision()), true)));
    }

    private static void write(StateWriter out, Revision revision, long loggedAtMillis, boolean withShownTimes) {
        out.string(revision.by()).number(loggedAtMillis);
        if (withShownTimes) {
            out.number(revision.at().toEpochMilli());
        }
        out.nullable(revision.comment()).all(revision.changes(),
                (to, it) -> to.string(it.name()).optional(it.before(), OutcomeCodec::writeContent));
    }

    /**
     * @param newest the revision of the state
     * @param now its properties
     */
    static History read(StateReader in, long newest, TreePMap<String, Property> now, boolean withShownTimes) {
        int count = in.count();
        if (count > newest) {
            throw new MalformedStateException("a history of " + count + " revisions, at revision " + newest);
        }
        return read(in, newest - count + 1, newest, count, later -> later - 1, now, withShownTimes);
    }

    /** Reads {@link #unevenPieces}. */
    static History readUneven(StateReader in, long newest, TreePMap<String, Property> now) {
        History all = readNumbered(in, newest, now);
        HistoryShares shares = all.shares();
        long oldest = all.oldestRevision();
        for (int left = in.count(); left > 0; left--) {
            String owner = in.string();
            long dropped = in.number();
            if (dropped <= shares.droppedUpTo(owner) || dropped > newest
                    || shares.of(owner).revisions().floor(dropped) != null) {
                throw new MalformedStateException("the history has changes that it has dropped");
            }
            shares = shares.withDroppedUpTo(owner, dropped);
            oldest = Math.max(oldest, dropped + 1);
        }
        if (all.kept().tailMap(oldest, true).size() != newest - oldest + 1) {
            throw new MalformedStateException("the history lacks revisions that it has not dropped");
        }
        return new History(oldest, newest, all.kept(), all.loggedAtMillis(), all.sizeBytes(), shares, null);
    }

    /** Reads {@link #numberedPieces}. */
    static History readNumbered(StateReader in, long newest, TreePMap<String, Property> now) {
        return read(in, in.place(), newest, in.count(), later -> in.place(), now, true);
    }

    /** @param numbers returns the number of the next revision, from that of the one before */
    private static History read(StateReader in, long oldest, long newest, int count, LongUnaryOperator numbers,
            TreePMap<String, Property> now, boolean withShownTimes) {
        Map<String, Property> touched = new HashMap<>();
        SortedMap<Long, Revision> revisions = new TreeMap<>();
        SortedMap<Long, Long> loggedAtMillis = new TreeMap<>();
        long sizeBytes = 0;
        HistoryShares shares = HistoryShares.emptyUpTo(oldest - 1);
        long laterMillis = Long.MAX_VALUE;
        long later = newest + 1;
        for (int i = 0; i < count; i++) {
            long number = numbers.applyAsLong(later);
            String by = in.string();
            long atMillis = in.number();
            if (atMillis > laterMillis || number >= later || number < oldest) {
                throw new MalformedStateException("the history is not in order");
            }
            later = number;
            laterMillis = atMillis;
            loggedAtMillis.put(number, atMillis);
            Instant at = Instant.ofEpochMilli(withShownTimes ? in.number() : atMillis);
            Revision revision = new Revision(number, by, at, in.nullable(), readChanges(in, number, now, touched));
            revisions.put(number, revision);
            sizeBytes += History.sizeBytes(revision);
            shares = shares.with(revision);
        }
        return new History(oldest, newest, TreePMap.fromSortedMap(revisions), TreePMap.fromSortedMap(loggedAtMillis),
                sizeBytes, shares, null);
    }

    /** @param touched the properties that later revisions have changed, as they were before that; null if one did not exist */
    private static List<PropertyChange> readChanges(StateReader in, long revision, TreePMap<String, Property> now,
            Map<String, @Nullable Property> touched) {
        int count = in.count();
        List<PropertyChange> changes = new ArrayList<>(Math.min(count, 1024));
        Set<String> names = new HashSet<>();
        for (int i = 0; i < count; i++) {
            String name = in.string();
            Property before = in.flag() ? OutcomeCodec.readContent(in, name) : null;
            Property after = touched.containsKey(name) ? touched.get(name) : now.get(name);
            boolean fits = (before != null || after != null) && (before == null || before.revision() < revision)
                    && (after == null || after.revision() == revision);
            if (!fits || !names.add(name)) {
                throw new MalformedStateException("the history does not lead to the state");
            }
            changes.add(new PropertyChange(name, before, after));
            touched.put(name, before);
        }
        if (count == 0) {
            throw new MalformedStateException("a revision that did nothing");
        }
        return changes;
    }
}
