package io.quarkiverse.raftconfig.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

import org.junit.jupiter.api.Test;

import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.Trigger;

/** Moments that are too short to test with the real scheduler. */
class LiveJobTest {
    private final List<SkipPredicate> predicates = new ArrayList<>();
    private final List<Boolean> skipsBeforeThePause = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private final List<Runnable> retries = new ArrayList<>();

    @Test
    void aPausedJobSkipsOnlyTheRunsThatStartBeforeItsNewTriggerIsPaused() {
        LiveJob job = job(true);
        job.use(new LiveJob.Times(null, Duration.ofHours(1)));
        Instant beforeThePause = Instant.now();

        job.use(new LiveJob.Times(null, Duration.ofSeconds(1)));

        assertThat(skipsBeforeThePause).containsExactly(true);
        assertThat(predicates.get(0).test(firedAt(beforeThePause))).as("asked late").isTrue();
        assertThat(predicates.get(0).test(firedAt(Instant.now().plusMillis(1)))).as("after a resume").isFalse();
    }

    @Test
    void aReplacementThatStillWaitsAtTheStopLeavesTheSchedulerAlone() {
        // given a change that waits for a run that is due
        LiveJob job = job(false);
        job.use(new LiveJob.Times(null, Duration.ofHours(1)));
        job.use(LiveJob.Times.OFF);
        calls.clear();

        job.stop();
        retries.get(0).run();

        assertThat(calls).isEmpty();
    }

    /** Its triggers never run. */
    private LiveJob job(boolean isPaused) {
        Scheduler scheduler = fake(Scheduler.class, (self, method, arguments) -> {
            calls.add(method.getName());
            return switch (method.getName()) {
                case "isPaused" -> isPaused;
                case "isRunning" -> true;
                case "getScheduledJob" -> fake(Trigger.class, (trigger, any, none) -> null);
                case "newJob" -> definition();
                case "pause" -> skipsBeforeThePause.add(predicates.get(0).test(firedAt(Instant.now())));
                default -> null;
            };
        });
        ScheduledExecutorService timer = fake(ScheduledExecutorService.class, (self, schedule, arguments) -> {
            retries.add((Runnable) arguments[0]);
            return null;
        });
        return new LiveJob(scheduler, timer,
                new LiveJob.Fixed("report", Duration.ZERO, "", "", "", ConcurrentExecution.PROCEED, null),
                new LiveJob.Task(execution -> CompletableFuture.completedStage(null), false, false),
                cron -> Handover.Runs.NONE);
    }

    private Object definition() {
        return fake(Scheduler.JobDefinition.class, (self, method, arguments) -> {
            if (method.getName().equals("setSkipPredicate")) {
                predicates.add((SkipPredicate) arguments[0]);
            }
            return method.getName().equals("schedule") ? null : self;
        });
    }

    private static ScheduledExecution firedAt(Instant time) {
        return fake(ScheduledExecution.class, (execution, any, none) -> time);
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
    }
}
