package io.quarkiverse.raftconfig.it.live;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.FailedExecution;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.SuccessfulExecution;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;

/** Most that follow are off until a test stores a schedule. */
@Singleton
public class Jobs {
    final Queue<ScheduledExecution> runs = new ConcurrentLinkedQueue<>();
    final Queue<SuccessfulExecution> successes = new ConcurrentLinkedQueue<>();
    final Queue<FailedExecution> failures = new ConcurrentLinkedQueue<>();
    final Queue<SkippedExecution> skips = new ConcurrentLinkedQueue<>();
    final Semaphore endsOfExports = new Semaphore(0);
    final AtomicBoolean ranOnEventLoop = new AtomicBoolean();

    @Scheduled(identity = "report", every = "${jobs.report:off}")
    void report(ScheduledExecution execution) {
        runs.add(execution);
    }

    @Scheduled(identity = "export", every = "${jobs.export:off}", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void export(ScheduledExecution execution) {
        runs.add(execution);
        endsOfExports.acquireUninterruptibly();
    }

    @Scheduled(identity = "tick", cron = "${jobs.tick:off}", timeZone = "${jobs.zone:Asia/Kathmandu}")
    @Scheduled(identity = "late", every = "${jobs.late:1s}", delayed = "1h")
    static void tick() {
    }

    /** An early observer of the start pauses the first. The second has no zone yet. */
    @Scheduled(identity = "paused", every = "${jobs.paused:1s}")
    @Scheduled(identity = "abroad", cron = "${jobs.abroad:off}", timeZone = "${jobs.abroad-zone}")
    @Scheduled(identity = "hourly", every = "${jobs.hourly:1h}")
    void others() {
    }

    /** Quarkus accepts this expression, though its trigger throws in some months. The delay keeps it from doing that. */
    @Scheduled(identity = "monthly", cron = "${jobs.monthly:0 0 0 31W * ?}", delayed = "24h")
    void monthly() {
    }

    void pauseEarly(@Observes @Priority(10) StartupEvent event, Scheduler scheduler) {
        scheduler.pause("paused");
    }

    /** The scheduler runs it without this extension. */
    @Scheduled(identity = "control", cron = "* * * * * ?", every = "${jobs.ignored:1h}")
    void control() {
    }

    @Scheduled(every = "${jobs.failing:off}")
    @Scheduled(every = "24h", skipExecutionIf = Always.class)
    Uni<Void> failing() {
        ranOnEventLoop.set(Context.isOnEventLoopThread());
        return Uni.createFrom().failure(new IllegalStateException("as the test wants"));
    }

    void succeeded(@Observes SuccessfulExecution event) {
        successes.add(event);
    }

    void failed(@Observes FailedExecution event) {
        failures.add(event);
    }

    void skipped(@Observes SkippedExecution event) {
        skips.add(event);
    }

    @Singleton
    static class Always implements Scheduled.SkipPredicate {
        @Override
        public boolean test(ScheduledExecution execution) {
            return true;
        }
    }
}
