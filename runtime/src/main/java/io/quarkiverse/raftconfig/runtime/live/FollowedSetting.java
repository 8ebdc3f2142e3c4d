package io.quarkiverse.raftconfig.runtime.live;

import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.SeenState;
import io.quarkiverse.raftconfig.runtime.source.Inputs;
import io.quarkiverse.raftconfig.runtime.source.StalePlace;

/** A {@link LiveSetting}, with what it has read and used last. */
final class FollowedSetting<T> {
    private final LiveSetting<T> setting;
    private volatile @Nullable Inputs inputs;
    /** Those of {@link #used}. */
    private volatile @Nullable Inputs usedInputs;
    private volatile @Nullable Failure stale;
    private @Nullable T used;

    FollowedSetting(LiveSetting<T> setting) {
        this.setting = setting;
    }

    synchronized void follow(LiveConfig config, SeenState state) {
        Inputs last = inputs;
        if (last != null && !last.differIn(state)) {
            return;
        }
        Inputs now = config.newInputs(true);
        try {
            T value = now.record(state, setting.reader());
            if (!Objects.equals(value, used)) {
                setting.applier().accept(value);
                used = value;
            }
            usedInputs = now;
            stale = null;
        } catch (RuntimeException e) {
            Failure failed = new Failure(setting.owner(), Failure.reason(e));
            failed.log(state);
            stale = failed;
        }
        inputs = now;
    }

    @Nullable
    Inputs inputs() {
        return inputs;
    }

    @Nullable
    StalePlace stalePlace(SeenState state) {
        Failure failure = stale;
        return failure == null ? null
                : failure.place(
                        Inputs.rejected(Stream.ofNullable(usedInputs).toList(), Stream.ofNullable(inputs).toList(), state));
    }

    @Nullable
    Failure stale() {
        return stale;
    }
}
