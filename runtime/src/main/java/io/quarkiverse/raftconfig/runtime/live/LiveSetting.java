package io.quarkiverse.raftconfig.runtime.live;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.state.SeenState;
import io.quarkiverse.raftconfig.runtime.source.Inputs;

/** Properties that are given to an object that stays, such as the size of a pool. */
public final class LiveSetting<T> {
    private final String owner;
    private final Supplier<T> reader;
    private final Consumer<T> applier;

    private volatile @Nullable Inputs inputs;
    /** Those of {@link #used}. */
    private volatile @Nullable Inputs usedInputs;
    private volatile @Nullable Failure failure;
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

    synchronized void update(LiveConfig config, SeenState state) {
        Inputs last = inputs;
        if (last != null && !last.differIn(state)) {
            return;
        }
        Inputs now = config.newInputs(true);
        try {
            T value = now.record(state, reader);
            if (!Objects.equals(value, used)) {
                applier.accept(value);
                used = value;
            }
            usedInputs = now;
            failure = null;
        } catch (RuntimeException e) {
            Failure failed = new Failure(owner, Failure.reason(e));
            failed.log(state);
            failure = failed;
        }
        inputs = now;
    }

    @Nullable
    Inputs inputs() {
        return inputs;
    }

    @Nullable
    RejectedValues rejection(SeenState state) {
        Failure last = failure;
        return last == null ? null
                : last.rejecting(
                        Inputs.rejected(Stream.ofNullable(usedInputs).toList(), Stream.ofNullable(inputs).toList(), state));
    }

    @Nullable
    Failure failure() {
        return failure;
    }
}
