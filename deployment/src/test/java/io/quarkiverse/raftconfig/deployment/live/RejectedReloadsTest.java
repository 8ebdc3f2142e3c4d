package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.cluster.ports.RetryingExecutor;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.ReloadEnvironment;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkus.test.QuarkusUnitTest;

/** For a while, the threads that reload beans reject tasks. No reload may be lost. */
class RejectedReloadsTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication();

    @Inject
    ConfigStore store;
    @Inject
    ReloadScheduler updates;
    @Inject
    Fees fees;

    /** The tasks that were accepted, and those that wait for their next attempt. Only the test's thread runs them. */
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();
    private volatile double chance;
    private int rejected;

    @ParameterizedTest
    @ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
    void afterwardsTheBeanHasTheNewestValue(long seed) throws ReflectiveOperationException {
        // given threads in virtual time
        Random random = new Random(seed);
        ReloadEnvironment real = environment();
        use(real, threads -> new RetryingExecutor(task -> rejectOrQueue(task, random), due::add));
        try {
            // when values are written while most tasks are rejected, and then all
            chance = 0.6;
            for (int fee = 1; fee <= 12; fee++) {
                store.put("fee", "" + fee);
                var _ = updates.catchUp();
                runTasks(random.nextInt(5));
            }
            chance = 1;
            runTasks(50);
            store.put("fee", "" + (100 + seed));
            CompletableFuture<Void> reloaded = updates.catchUp();
            runTasks(50);
            assertThat(reloaded).isNotDone();
            chance = 0;
            runTasks(50);

            // then
            assertThat(rejected).isGreaterThan(12);
            assertThat(reloaded).isCompleted();
            assertThat(fees.fee()).isEqualTo(100 + seed);
        } finally {
            use(real, real.retrying());
            runTasks(50);
        }
    }

    @Test
    void theLoopOfTheNodeRepeatsWhatRealThreadsReject() throws ReflectiveOperationException {
        ReloadEnvironment real = environment();
        AtomicInteger toReject = new AtomicInteger();
        use(real, threads -> real.retrying().apply(task -> {
            if (toReject.getAndDecrement() > 0) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            threads.execute(task);
        }));

        for (int rejections = 1; rejections <= 5; rejections++) {
            toReject.set(rejections);
            store.put("fee", "" + rejections);
            updates.catchUp().join();
            assertThat(fees.fee()).isEqualTo(rejections);
        }
        use(real, real.retrying());
    }

    private synchronized void rejectOrQueue(Runnable task, Random random) {
        if (random.nextDouble() < chance) {
            if (++rejected % 2 == 0) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            throw new RejectedExecutionException();
        }
        due.add(task);
    }

    private void runTasks(int count) {
        for (int i = 0; i < count && !due.isEmpty(); i++) {
            due.remove().run();
        }
    }

    private ReloadEnvironment environment() {
        return Objects.requireNonNull(ConfigScopeContext.ofApplication().environment());
    }

    private void use(ReloadEnvironment real, UnaryOperator<Executor> retrying) throws ReflectiveOperationException {
        Field environment = ConfigScopeContext.class.getDeclaredField("environment");
        environment.setAccessible(true);
        environment.set(ConfigScopeContext.ofApplication(),
                new ReloadEnvironment(real.source(), real.state(), real.values(), real.schema(), real.reads(),
                        real.readers(), real.held(), real.application(), retrying));
    }

    @ConfigScoped
    public static class Fees {
        @ConfigProperty(name = "fee", defaultValue = "0")
        int fee;

        public int fee() {
            return fee;
        }
    }
}
