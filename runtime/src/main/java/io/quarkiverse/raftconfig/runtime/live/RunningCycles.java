package io.quarkiverse.raftconfig.runtime.live;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.spi.Contextual;

import org.jspecify.annotations.Nullable;

/** Knows which {@link ReloadCycle} each thread runs, and so which live bean it creates. Thread-safe. */
final class RunningCycles {
    private static final ScopedValue<ReloadCycle> OF_THREAD = ScopedValue.newInstance();

    /** How many threads run a cycle. Usually none does, and a call does not need {@link #OF_THREAD}. */
    private final AtomicInteger threads = new AtomicInteger();

    Map<Contextual<?>, BeanSlot> run(ReloadCycle cycle) {
        threads.incrementAndGet();
        try {
            return ScopedValue.where(OF_THREAD, cycle).call(cycle::run);
        } finally {
            threads.decrementAndGet();
        }
    }

    @Nullable
    ReloadCycle ofThisThread() {
        return threads.get() != 0 && OF_THREAD.isBound() ? OF_THREAD.get() : null;
    }

    /** The creation that this thread runs; null if there is none. */
    @Nullable
    BeanCreation creation() {
        ReloadCycle cycle = ofThisThread();
        return cycle == null ? null : cycle.creation();
    }
}
