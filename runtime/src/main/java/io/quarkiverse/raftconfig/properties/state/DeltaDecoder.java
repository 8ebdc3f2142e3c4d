package io.quarkiverse.raftconfig.properties.state;

import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.bytes.ArraySlice;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.command.OutcomeCodec;

/** Collects the parts of a delta from {@link DeltaEncoder}, and applies it to a follower's state when it is complete. */
public final class DeltaDecoder {
    /** Far more than the limits of a store permit. */
    private static final long BYTES_MAX = 1L << 30;

    private final List<InputStream> parts = new ArrayList<>();
    private long bytes;

    /** @throws MalformedStateException if the step is too large */
    public void add(byte[] part) {
        bytes += part.length;
        if (bytes > BYTES_MAX) {
            throw new MalformedStateException("a step of more than " + BYTES_MAX + " bytes");
        }
        parts.add(new ArraySlice(part));
    }

    /**
     * The state after the step, which is then complete. The next part begins another one.
     * <p>
     * A whole state in place of another one has a higher {@link PublishedState#repairs}. After a merged step the history is
     * empty. So watches get a reset in both cases, and the application gets one event.
     *
     * @param before the state of the follower; null for none
     * @throws MalformedStateException if the step does not begin there, or is malformed
     */
    public PublishedState apply(@Nullable PublishedState before) {
        InputStream all = parts.size() == 1 ? parts.getFirst()
                : new SequenceInputStream(Collections.enumeration(List.copyOf(parts)));
        parts.clear();
        bytes = 0;
        try {
            return read(all, before);
        } catch (IllegalArgumentException e) {
            throw new MalformedStateException("not a step", e);
        }
    }

    private static PublishedState read(InputStream all, @Nullable PublishedState before) {
        StateReader in = new StateReader(all);
        int version = in.version("step", DeltaEncoder.VERSION, DeltaEncoder.CAUSES_FIRST);
        // A state from below feature level 9 has no causes. Then they are derived from the comments of its revisions.
        StoredCauses causes = StoredCauses.NONE;
        if (version == DeltaEncoder.CAUSES_FIRST) {
            causes = in.flag() || before == null ? StoredCauses.readFrom(in) : before.causes.plus(StoredCauses.readFrom(in));
            version = in.version("step", DeltaEncoder.VERSION, DeltaEncoder.VERSION_WITH_GAPS);
        }
        PublishedState after = step(all, in, version == DeltaEncoder.VERSION_WITH_GAPS, before);
        return after.with(causes.trimmed(after.table, after.history()));
    }

    private static PublishedState step(InputStream all, StateReader in, boolean hasGaps, @Nullable PublishedState before) {
        int kind = in.u8();
        if (kind == DeltaEncoder.WHOLE) {
            PublishedState whole = hasGaps ? wholeWithGaps(in) : StateImageCodec.read(all).state();
            return before == null ? whole : whole.replacing(before);
        } else if (before == null) {
            throw new MalformedStateException("a step to a later state, without an earlier one");
        }
        PublishedState after = switch (kind) {
            case DeltaEncoder.REVISION -> revision(in, before, hasGaps);
            case DeltaEncoder.EMPTY -> empty(in, before, hasGaps);
            case DeltaEncoder.MERGED -> merged(in, before);
            default -> throw new MalformedStateException("no such step: " + kind);
        };
        in.end();
        return after;
    }

    private static PublishedState wholeWithGaps(StateReader in) {
        PublishedState state = merged(in, PublishedState.EMPTY);
        History history = HistoryCodec.readNumbered(in, state.revision(), state.table.byName());
        in.end();
        return state.reading(state.table.byName(), state.namesRevision(), history);
    }

    private static long laterRevision(StateReader in, PublishedState before, boolean maySkip) {
        long revision = in.place();
        if (revision <= before.revision() || (!maySkip && revision != before.revision() + 1)) {
            throw new MalformedStateException("revision " + revision + " after revision " + before.revision());
        }
        return revision;
    }

    private static PublishedState empty(StateReader in, PublishedState before, boolean hasGaps) {
        if (!hasGaps) {
            throw new MalformedStateException("no such step: " + DeltaEncoder.EMPTY);
        }
        long revision = laterRevision(in, before, true);
        return after(before, in.place(), in.number(), before.table.upTo(revision),
                before.history().upTo(revision).since(in.number()), in);
    }

    private static PublishedState revision(StateReader in, PublishedState before, boolean hasGaps) {
        long revision = laterRevision(in, before, hasGaps);
        long lastApplied = in.place();
        long timeMillis = in.number();
        long oldest = in.number();
        String by = in.string();
        long loggedAtMillis = in.number();
        RevisionBuilder builder = new RevisionBuilder(before.table.upTo(revision - 1), by, in.number(), in.nullable());
        for (int left = in.count(); left > 0; left--) {
            builder.set(in.string(), in.nullable());
        }
        if (!builder.hasChanged()) {
            throw new MalformedStateException("a revision that did nothing");
        }
        return after(before, lastApplied, timeMillis, builder.table(),
                before.history().upTo(revision - 1).with(builder.revision(), loggedAtMillis).since(oldest), in);
    }

    private static PublishedState merged(StateReader in, PublishedState before) {
        long revision = laterRevision(in, before, true);
        long lastApplied = in.place();
        long timeMillis = in.number();
        long namesRevision = in.number();
        TreePMap<String, Property> properties = before.table.byName();
        for (int kind = in.u8(); kind != DeltaEncoder.END; kind = in.u8()) {
            if (kind == DeltaEncoder.SET) {
                Property property = OutcomeCodec.readProperty(in);
                properties = properties.plus(property.name(), property);
            } else {
                properties = properties.minus(in.string());
            }
        }
        return after(before, lastApplied, timeMillis, PropertyTable.of(revision, namesRevision, properties),
                History.forgottenUpTo(revision), in);
    }

    /** Each step ends with the idempotency keys. */
    private static PublishedState after(PublishedState before, long lastApplied, long timeMillis, PropertyTable table,
            History history, StateReader in) {
        return new PublishedState(before.repairs(), Math.max(lastApplied, before.lastApplied() + 1), timeMillis, table,
                before.keys.followedBy(in), SessionTable.EMPTY, history, FormerClusters.NONE, SecretMarks.NONE,
                StoredCauses.NONE);
    }
}
