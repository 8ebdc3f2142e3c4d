package io.quarkiverse.raftconfig.cluster.wire;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** When a {@link HandshakeLimiter} may begin the next TLS handshake. Called on the loop of the port. */
public sealed interface HandshakePace {
    /** How long to wait before asking again; 0 or less to begin the handshake now. */
    long waitMillis(long now, boolean isPeer);

    void begun(long now);

    /** For the slow parts of handshakes. */
    Executor worker();

    /** Whether the deadline of a connection begins anew with its handshake. */
    boolean allowsWaiting();

    /** For the peer port, whose loop runs the algorithm, and which has only a few rightful callers. */
    final class Fixed implements HandshakePace {
        private static final int HANDSHAKES_PER_SECOND = 50;
        private static final int PAUSE_MILLIS = 1000 / HANDSHAKES_PER_SECOND;
        /** So many peers may begin at once, for instance after a network failure. Later handshakes wait longer in return. */
        private static final int PEERS_AT_ONCE = 10;

        private final Executor worker;
        /** When the next handshake can begin: each one that has begun takes up its pause. */
        private long paidAtMillis;

        public Fixed(long now, Executor worker) {
            this.paidAtMillis = now;
            this.worker = worker;
        }

        @Override
        public long waitMillis(long now, boolean isPeer) {
            return paidAtMillis - now - (isPeer ? PEERS_AT_ONCE * PAUSE_MILLIS : 0);
        }

        @Override
        public void begun(long now) {
            paidAtMillis = Math.max(paidAtMillis, now) + PAUSE_MILLIS;
        }

        @Override
        public Executor worker() {
            return worker;
        }

        @Override
        public boolean allowsWaiting() {
            return false;
        }
    }

    /**
     * For the port for followers, at which thousands may arrive at once. A handshake begins when the worker has room for it. It
     * holds no place while it waits for the other end, so silent clients delay nobody.
     * <p>
     * The worker may be busy all the time for ten seconds, and then half of the time. So a flood leaves the algorithm its share
     * of a single core.
     */
    final class ByWork implements HandshakePace {
        /** Enough to keep the worker busy between two turns of the loop. */
        private static final int TASKS_MAX = 3;
        /** Limits the memory of handshakes that begin and then stall: about a thousand until their deadlines. */
        private static final int PAUSE_MILLIS_MIN = 3;
        private static final long CREDIT_MICROS_MAX = TimeUnit.SECONDS.toMicros(5);
        private static final long CREDIT_MICROS_PER_MILLI = 500;

        private final Executor worker;
        private final LongSupplier nanoTime;
        private final AtomicInteger tasks = new AtomicInteger();
        private final AtomicLong unpaidMicros = new AtomicLong();
        private long creditMicros = CREDIT_MICROS_MAX;
        private long creditedAtMillis;
        private long nextAtMillis;

        public ByWork(long now, Executor worker, LongSupplier nanoTime) {
            this.creditedAtMillis = now;
            this.nextAtMillis = now;
            this.worker = worker;
            this.nanoTime = nanoTime;
        }

        @Override
        public long waitMillis(long now, boolean isPeer) {
            creditMicros = Math.min(CREDIT_MICROS_MAX,
                    creditMicros + (now - creditedAtMillis) * CREDIT_MICROS_PER_MILLI - unpaidMicros.getAndSet(0));
            creditedAtMillis = now;
            return tasks.get() >= TASKS_MAX ? PAUSE_MILLIS_MIN
                    : Math.max(nextAtMillis - now, -creditMicros / CREDIT_MICROS_PER_MILLI);
        }

        @Override
        public void begun(long now) {
            nextAtMillis = now + PAUSE_MILLIS_MIN;
        }

        @Override
        public Executor worker() {
            return task -> {
                tasks.incrementAndGet();
                worker.execute(() -> measure(task));
            };
        }

        private void measure(Runnable task) {
            long begunNanos = nanoTime.getAsLong();
            try {
                task.run();
            } finally {
                unpaidMicros.addAndGet(TimeUnit.NANOSECONDS.toMicros(nanoTime.getAsLong() - begunNanos));
                tasks.decrementAndGet();
            }
        }

        @Override
        public boolean allowsWaiting() {
            return true;
        }
    }
}
