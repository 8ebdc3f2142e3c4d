package io.quarkiverse.raftconfig.writes.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.ConfigWatch;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.writes.call.CallingThread;

/** {@link ConfigWatch} on this node. */
final class BlockingWatch implements ConfigWatch {
    private final WatchCursor watch;
    private final CallingThread thread;
    /** Has a permit if there may be a new event. */
    private final Semaphore more = new Semaphore(0);

    /** @param watch has completed {@link WatchCursor#begin} */
    BlockingWatch(WatchCursor watch, CallingThread thread) {
        this.watch = watch;
        this.thread = thread;
        watch.whenMore(() -> {
            if (more.availablePermits() == 0) {
                more.release();
            }
        });
    }

    @Override
    public Optional<WatchEvent> next(Duration timeout) {
        if (!thread.mayBlock()) {
            throw new IllegalStateException("ConfigWatch may block, which is not allowed on an event loop. Use "
                    + "ReactiveConfigStore.watch here, or run this code on a worker thread (@Blocking)");
        }
        long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
        try {
            while (true) {
                more.drainPermits();
                WatchEvent event = watch.next();
                if (event != null) {
                    return Optional.of(event);
                } else if (watch.hasEnded()) {
                    throw new IllegalStateException("this watch has ended: start a new one");
                } else if (!more.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    return Optional.empty();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
