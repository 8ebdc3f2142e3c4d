package io.quarkiverse.raftconfig.it.twins;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;

import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduler;

@Singleton
class Jobs implements Shapes {
    private final CountDownLatch ticks = new CountDownLatch(2);
    private final CountDownLatch firstReport = new CountDownLatch(1);
    private final AtomicInteger pausedRuns = new AtomicInteger();
    private final AtomicInteger reportRuns = new AtomicInteger();

    @Inject
    Scheduler scheduler;

    @Override
    public void behavior(Report report) {
        report.add("the scheduler runs", this::awaitFirstRuns);
        report.add("report.every", () -> hoursUntilNextRun("report"));
        report.add("the nightly job", () -> scheduler.getScheduledJob("nightly"));
        report.add("the description of a job", () -> scheduler.getScheduledJob("report").getMethodDescription());
    }

    @Override
    public void state(Report report) {
        report.add("the scheduler runs", this::awaitFirstRuns);
        report.add("a job is paused", () -> scheduler.isPaused("paused"));
        report.add("runs of the paused job", pausedRuns::get);
        report.add("runs of the report", reportRuns::get);
    }

    private boolean awaitFirstRuns() throws InterruptedException {
        return ticks.await(1, TimeUnit.MINUTES) && firstReport.await(1, TimeUnit.MINUTES);
    }

    private long hoursUntilNextRun(String job) {
        return Duration.between(Instant.now(), scheduler.getScheduledJob(job).getNextFireTime()).plusMinutes(30).toHours();
    }

    /** Runs before the observer that starts the scheduler. After that, the job could run at any moment. */
    void pause(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE - 1) StartupEvent start) {
        scheduler.pause("paused");
    }

    /** After its second run, the other jobs have had their chance. It then pauses: a run during the stop may log an error. */
    @Scheduled(identity = "tick", every = "1s")
    void tick() {
        ticks.countDown();
        if (ticks.getCount() == 0) {
            scheduler.pause("tick");
        }
    }

    @Scheduled(identity = "paused", every = "${paused.every:1s}")
    void paused() {
        pausedRuns.incrementAndGet();
    }

    @Scheduled(identity = "report", every = "${report.every:1h}")
    void report() {
        reportRuns.incrementAndGet();
        firstReport.countDown();
    }

    /** The zone has no value, which is fine while the job is off. */
    @Scheduled(identity = "nightly", cron = "${nightly.cron:off}", timeZone = "${nightly.zone}")
    void nightly() {
    }
}
