package io.quarkiverse.raftconfig.runtime.source;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;

/** A live value. It is read again when a property that it depends on has changed. */
final class CachedValue<T> implements LiveValue<T> {
    private final String property;
    private final String description;
    private final RaftConfigSource source;
    private final Supplier<T> reader;

    private volatile Read<T> read;
    private volatile @Nullable RejectedValues rejection;
    /** The read that has returned the value. */
    private volatile LiveValueRead used;
    private LiveValueRead valueRead;

    /** @param isTried whether it may be made from a tried value */
    private record Read<T>(T value, boolean isTried) {
    }

    /**
     * Reads it for the first time.
     *
     * @param property its name, or the prefix of a mapping
     * @param description for operators
     * @param reader reads it from the application's configuration
     * @throws RuntimeException of {@code reader}: if there is no valid value yet
     */
    CachedValue(String property, String description, RaftConfigSource source, Supplier<T> reader, StateWithTrial state) {
        this.property = property;
        this.description = description;
        this.source = source;
        this.reader = reader;
        this.valueRead = new LiveValueRead(state);
        this.read = new Read<>(source.read(valueRead, reader), state.hasTrial());
        this.used = valueRead;
    }

    @Override
    public T get() {
        // A bean that is being created gets the value of its state, and depends on it.
        Read<T> last = read;
        return source.isRecording() || (last.isTried && source.runsKeepingCode()) ? reader.get() : last.value;
    }

    boolean hasRead(String name) {
        return used.lookedUp().contains(name);
    }

    @Nullable
    RejectedValues rejection() {
        return rejection;
    }

    @Override
    public boolean isStale() {
        return rejection != null;
    }

    /** @param state ignored if it is older than the last one */
    synchronized void update(StateWithTrial state) {
        LiveValueRead last = valueRead;
        if (!last.isOutdatedBy(state)) {
            return;
        }
        valueRead = new LiveValueRead(state);
        try {
            T value = source.read(valueRead, reader);
            read = new Read<>(value, state.hasTrial() && !valueRead.changed(state.committed().seen()).isEmpty());
            used = valueRead;
            rejection = null;
        } catch (Throwable e) {
            // Converters of applications may throw anything, and their messages may contain the value.
            rejection = new RejectedValues(description, e.getClass().getName(), valueRead.changedSince(used), property);
            List<String> changed = last.changed(state);
            RaftConfigLog.LOG.liveValueStale(description, state.revision(),
                    changed.isEmpty() ? "the names of properties" : String.join(", ", changed), e.getClass().getName());
        }
    }
}
