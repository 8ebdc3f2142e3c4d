package io.quarkiverse.raftconfig.runtime.live;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.inject.CreationException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.source.RecordedInputs;

/**
 * The entry of one bean in {@link ConfigScopeContext}: its current instance, and its last failed reload.
 *
 * @param used the instance that callers get; null if no creation has succeeded yet
 * @param failed the last creation, if it has failed
 */
record BeanSlot(@Nullable BeanCreation used, @Nullable Failed failed) {
    static final BeanSlot EMPTY = new BeanSlot(null, null);
    private static final int RETRY_SECONDS_MAX = 60;

    /**
     * @param times how often the same values have failed
     * @param secondsLeft until the next attempt
     */
    record Failed(BeanCreation creation, ReloadFailure failure, int times, AtomicInteger secondsLeft) {
        /** A creation that hangs is not repeated: each attempt would keep a thread. */
        boolean isDue() {
            return secondsLeft.get() <= 0 && !creation.isRunning();
        }
    }

    @Nullable
    Object instance() {
        return used == null ? null : used.instance();
    }

    /** The instance, for a call on this thread. */
    @Nullable
    Object handOut() {
        if (used != null) {
            used.calls.handOut();
        }
        return instance();
    }

    /** @param isRetry whether the same values have failed before */
    BeanSlot withFailure(BeanCreation creation, String reason, boolean isRetry) {
        Failed before = isRetry ? failed : null;
        int times = before == null ? 1 : before.times + 1;
        return new BeanSlot(used, new Failed(creation,
                before == null ? new ReloadFailure(BeanCreation.describe(creation.bean), reason) : before.failure, times,
                new AtomicInteger((int) Math.min(RETRY_SECONDS_MAX, Math.pow(2, times)))));
    }

    /** Null unless the instance has older values than it should. A bean without an instance throws at each call instead. */
    @Nullable
    ReloadFailure failure() {
        return used == null || failed == null ? null : failed.failure;
    }

    /**
     * As {@link #failure}, but also for a bean without an instance that has read a stored value: it may be the cause. Not for
     * such a REST client, whose values are checked when they are written: many have no address, and are never called.
     */
    @Nullable
    RejectedValues rejection(StateWithTrial state) {
        if (failed == null || (used == null && BeanCreation.isRestClient(failed.creation.bean))) {
            return null;
        }
        Set<String> rejected = RecordedInputs.rejected(used == null ? List.of() : used.allInputs(), failed.creation.allInputs(),
                state);
        return used == null && rejected.isEmpty() ? null : failed.failure.rejecting(rejected);
    }

    /** What a call of a bean without an instance throws: the same as with another scope. */
    RuntimeException missing() {
        Throwable cause = failed == null ? null : failed.creation.failure();
        return cause instanceof RuntimeException unchecked ? unchecked
                : new CreationException("A @ConfigScoped bean has no instance: "
                        + (failed == null ? "the application has stopped" : failed.failure), cause);
    }
}
