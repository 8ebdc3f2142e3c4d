package io.quarkiverse.raftconfig.platform;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.Trigger;
import io.smallrye.mutiny.Uni;

/**
 * One job whose schedule can change. It replaces the job under the same identity, through the API of the scheduler. A pause,
 * the runs in progress and the rhythm outlast that. Thread-safe.
 */
final class LiveJob {

    /** The scheduler looks for due jobs once a second, and ignores smaller units. */
    private static final Duration TICK = Duration.ofSeconds(1);

    /** At most one of them; none if the job is off. */
    record Times(@Nullable String cron, @Nullable Duration every) {
        static final Times OFF = new Times(null, null);
    }

    /** The other attributes of the annotation, with the values of the start. */
    record Fixed(String identity, Duration delay, String timeZone, String overdueGracePeriod, String executionMaxDelay,
            ConcurrentExecution concurrency, @Nullable SkipPredicate skip) {
    }

    record Task(Method method, boolean blocks, boolean onVirtualThread) {
    }

    interface Method {
        CompletionStage<Void> invoke(ScheduledExecution execution) throws Exception;
    }

    private final Scheduler scheduler;
    private final ScheduledExecutorService timer;
    private final Fixed fixed;
    private final Task task;
    private final Function<String, Handover.Runs> runsOfCron;
    private final Instant notBefore;
    private final AtomicInteger running = new AtomicInteger();
    private final Rhythm rhythm;
    private Times wanted = Times.OFF;
    /** Null before the first {@link #use}. */
    private @Nullable Times used;
    private Handover handover = new Handover(Instant.now(), Handover.Runs.NONE);
    private boolean isPaused;
    private boolean isRetryPlanned;
    private boolean isStopped;
    /** Runs that start at or before this time are skipped. {@code MAX} while a new trigger waits for its pause. */
    private volatile Instant skipsUntil = Instant.MIN;

    LiveJob(Scheduler scheduler, ScheduledExecutorService timer, Fixed fixed, Task task,
            Function<String, Handover.Runs> runsOfCron) {
        this.scheduler = scheduler;
        this.timer = timer;
        this.fixed = fixed;
        this.task = task;
        this.runsOfCron = runsOfCron;
        this.notBefore = thisSecond().plus(fixed.delay);
        this.rhythm = new Rhythm(notBefore);
    }

    /** Never blocks. If a run is due, the scheduler starts that first, so the change may take a moment longer. */
    synchronized void use(Times times) {
        wanted = times;
        handover = new Handover(Instant.now(), times.cron == null ? Handover.Runs.NONE : runsOfCron.apply(times.cron));
        if (!isRetryPlanned) {
            replace();
        }
    }

    /** Gives up a replacement that still waits, because the scheduler is about to be destroyed. */
    synchronized void stop() {
        isStopped = true;
    }

    private void replace() {
        if (isStopped || wanted.equals(used)) {
            return;
        }
        Trigger old = scheduler.getScheduledJob(fixed.identity);
        if (old != null && used != null) {
            isPaused = scheduler.isPaused(fixed.identity);
            if (!isPaused && scheduler.isRunning() && handover.mustWait(nextRun(old), Instant.now())) {
                var unused = timer.schedule(this::retry, Handover.RETRY.toMillis(), TimeUnit.MILLISECONDS);
                isRetryPlanned = true;
                return;
            }
            scheduler.unscheduleJob(fixed.identity);
            used = Times.OFF;
            rhythm.ran(old.getPreviousFireTime());
        }
        schedule(wanted);
        used = wanted;
    }

    private synchronized void retry() {
        isRetryPlanned = false;
        try {
            replace();
        } catch (RuntimeException e) {
            RaftConfigLog.LOG.notScheduled(fixed.identity, e.getClass().getName());
        }
    }

    private @Nullable Instant nextRun(Trigger trigger) {
        Instant previous = trigger.getPreviousFireTime();
        // Before its first run, the trigger of an interval reports the time of its second run.
        return previous == null ? rhythm.next() : Handover.nextRun(previous, trigger.getNextFireTime());
    }

    private void schedule(Times times) {
        Instant now = thisSecond();
        Duration every = times.every;
        String cron = times.cron;
        rhythm.change(every == null || every.compareTo(TICK) > 0 ? every : TICK, now);
        if (every == null && cron == null) {
            return;
        }
        Scheduler.JobDefinition<?> job = scheduler.newJob(fixed.identity).setTimeZone(fixed.timeZone)
                .setOverdueGracePeriod(fixed.overdueGracePeriod).setExecutionMaxDelay(fixed.executionMaxDelay)
                .setConcurrentExecution(fixed.concurrency);
        if (every != null) {
            job.setInterval(every.toString());
        } else {
            job.setCron(cron);
        }
        Instant next = rhythm.next();
        Duration delay = Duration.between(now, next == null ? notBefore : next);
        job.setDelayed((delay.isNegative() ? Duration.ZERO : delay).toString());
        SkipPredicate skip = isPaused || (used != null && skipsConcurrentRuns()) ? new Skip() : fixed.skip;
        if (skip != null) {
            job.setSkipPredicate(skip);
        }
        if (task.blocks) {
            job.setTask(it -> invoke(it).toCompletableFuture().join(), task.onVirtualThread);
        } else {
            job.setAsyncTask(it -> Uni.createFrom().completionStage(() -> invoke(it)));
        }
        if (isPaused) {
            scheduleAndPause(job);
        } else {
            job.schedule();
        }
    }

    /** The scheduler can't create a paused job, so {@link Skip} rejects a run that starts before the pause. */
    private void scheduleAndPause(Scheduler.JobDefinition<?> job) {
        skipsUntil = Instant.MAX;
        try {
            job.schedule();
            scheduler.pause(fixed.identity);
        } finally {
            skipsUntil = Instant.now();
        }
    }

    private boolean skipsConcurrentRuns() {
        return fixed.concurrency == ConcurrentExecution.SKIP;
    }

    private CompletionStage<Void> invoke(ScheduledExecution execution) {
        running.incrementAndGet();
        CompletionStage<Void> result;
        try {
            result = task.method.invoke(execution);
        } catch (Exception e) {
            result = CompletableFuture.failedStage(e);
        }
        return result.whenComplete((nothing, failure) -> running.decrementAndGet());
    }

    private static Instant thisSecond() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }

    /** Adds what the scheduler forgets at a replacement: the pause, and the runs that an earlier schedule has started. */
    private final class Skip implements SkipPredicate {
        @Override
        public boolean test(ScheduledExecution execution) {
            SkipPredicate own = fixed.skip;
            return !execution.getFireTime().isAfter(skipsUntil) || (own != null && own.test(execution))
                    || (skipsConcurrentRuns() && running.get() > 0);
        }
    }
}
