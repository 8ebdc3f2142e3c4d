package io.quarkiverse.raftconfig.runtime.live;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.source.RecordedInputs;

/** Properties that are applied to an existing object, such as the size of a pool. */
public final class LiveSetting<T> {
    private final String owner;
    private final Supplier<T> reader;
    private final Consumer<T> applier;

    private volatile @Nullable RecordedInputs inputs;
    /** Those of {@link #used}. */
    private volatile @Nullable RecordedInputs usedInputs;
    private volatile @Nullable ReloadFailure failure;
    private @Nullable T used;

    /**
     * @param owner that object, for people: {@code the cache prices}
     * @param atStart what Quarkus has given to the object, which is left alone until the values differ; null if not known
     * @param reader reads the application's configuration, and changes nothing. It runs at the start, and after each change of
     *        what it has read
     * @param applier gets each result that differs from the last one. It must not block
     */
    public LiveSetting(String owner, @Nullable T atStart, Supplier<T> reader, Consumer<T> applier) {
        this.owner = owner;
        this.used = atStart;
        this.reader = reader;
        this.applier = applier;
    }

    synchronized void update(ReloadEnvironment environment, StateWithTrial state) {
        RecordedInputs last = inputs;
        if (last != null && !last.differIn(state)) {
            return;
        }
        RecordedInputs now = environment.newInputs(true);
        try {
            T value = now.record(state, reader);
            if (!Objects.equals(value, used)) {
                applier.accept(value);
                used = value;
            }
            usedInputs = now;
            failure = null;
        } catch (RuntimeException e) {
            ReloadFailure failed = new ReloadFailure(owner, ReloadFailure.reason(e));
            failed.log(state);
            failure = failed;
        }
        inputs = now;
    }

    @Nullable
    RecordedInputs inputs() {
        return inputs;
    }

    @Nullable
    RejectedValues rejection(StateWithTrial state) {
        ReloadFailure last = failure;
        return last == null ? null
                : last.rejecting(
                        RecordedInputs.rejected(Stream.ofNullable(usedInputs).toList(), Stream.ofNullable(inputs).toList(),
                                state));
    }

    @Nullable
    ReloadFailure failure() {
        return failure;
    }
}
