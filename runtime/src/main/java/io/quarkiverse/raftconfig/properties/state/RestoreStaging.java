package io.quarkiverse.raftconfig.properties.state;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.RestorePart;

/**
 * The parts of an incomplete restore, which readers don't see. Immutable. They are kept until another restore begins or
 * something is written. Their size is limited by the limits of the store.
 */
record RestoreStaging(String restore, int parts, PVector<byte[]> received) {
    /** The parts in {@code before}, and {@code part}; null if an earlier part is missing. Part of the format. */
    static @Nullable RestoreStaging after(@Nullable RestoreStaging before, RestorePart part) {
        if (before == null || !before.restore.equals(part.restore) || before.parts != part.parts) {
            return part.number > 0 ? null : new RestoreStaging(part.restore, part.parts, TreePVector.singleton(part.bytes));
        } else if (part.number < before.received.size()) {
            return before;
        }
        return part.number > before.received.size() ? null
                : new RestoreStaging(before.restore, before.parts, before.received.plus(part.bytes));
    }

    boolean isWhole() {
        return received.size() == parts;
    }

    /** The state in all parts together. Throws a {@link MalformedStateException} if it can't be read. */
    PublishedState state() {
        List<InputStream> streams = received.stream().<InputStream> map(ByteArrayInputStream::new).toList();
        return StateImageCodec.read(new SequenceInputStream(Collections.enumeration(streams))).state();
    }

    void writeTo(StateWriter out) {
        out.string(restore).number(parts).all(received, StateWriter::bytes);
    }

    static RestoreStaging readFrom(StateReader in) {
        RestoreStaging staging = new RestoreStaging(in.string(), in.count(), TreePVector.from(in.all(StateReader::bytes)));
        int count = staging.received.size();
        if (count == 0 || count >= staging.parts) {
            throw new MalformedStateException("a restore with " + count + " of " + staging.parts + " parts is not in progress");
        }
        return staging;
    }
}
