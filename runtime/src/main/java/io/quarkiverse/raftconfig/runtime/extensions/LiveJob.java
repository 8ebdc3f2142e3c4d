package io.quarkiverse.raftconfig.runtime.extensions;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Trigger;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;

/**
 * One declared job whose schedule can change. Until it does, the job is as Quarkus has created it. Then it gets another
 * trigger, and keeps its pause, its runs in progress and its rhythm. That happens on the scheduler's thread, so no run is lost
 * or repeated. Thread-safe.
 */
final class LiveJob {

    /** The scheduler looks for due jobs once a second, and ignores smaller units. */
    private static final Duration TICK = Duration.ofSeconds(1);
    /** After that, the job is reported as one that can't use the new values. */
    private static final int CHANGE_SECONDS_MAX = 10;

    /** The live attributes, without expressions. A job that is off has neither {@code cron} nor {@code every}. */
    record Times(String cron, @Nullable Duration every, String timeZone, String overdueGracePeriod) {

        static final Times OFF = new Times("", null, "", "");

        private @Nullable Duration interval() {
            return every == null || every.compareTo(TICK) > 0 ? every : TICK;
        }
    }

    private final SchedulerInternals scheduler;
    private final String identity;
    private final String method;
    private final Scheduled schedule;
    private final Supplier<ScheduledInvoker> newInvoker;
    private final Instant notBefore;
    private final JobInterval jobInterval;
    private boolean hasBegun;
    /** Null while the job is off. */
    private volatile @Nullable Trigger trigger;
    private @Nullable ScheduledInvoker invoker;
    private boolean isPaused;
    private @Nullable Instant previousRun;
    /** The previous fire time that the trigger was given. While it reports that, it has not started a run. */
    private @Nullable Instant given;

    /** @param newInvoker for a job that was off at the start, because Quarkus has created nothing for it */
    LiveJob(SchedulerInternals scheduler, String identity, String method, Scheduled schedule,
            Supplier<ScheduledInvoker> newInvoker) {
        this.scheduler = scheduler;
        this.identity = identity;
        this.method = method;
        this.schedule = schedule;
        this.newInvoker = newInvoker;
        this.notBefore = thisSecond().plusMillis(schedule.delay() > 0 ? schedule.delayUnit().toMillis(schedule.delay())
                : schedule.delayed().isEmpty() ? 0 : SchedulerUtils.parseDelayedAsMillis(schedule));
        this.jobInterval = new JobInterval(notBefore);
        Trigger declared = scheduler.api().getScheduledJob(identity);
        if (declared != null && method.equals(declared.getMethodDescription())) {
            this.trigger = declared;
            this.invoker = scheduler.invoker(identity);
        }
    }

    /** Waits a moment for the scheduler's thread, which only hands runs to other threads. */
    void use(Times times) {
        Trigger wanted = newTrigger(times);
        // A value can change between the starts of the scheduler and of this job. The text of a trigger has its schedule.
        if (!begin(times) || !String.valueOf(wanted).equals(String.valueOf(trigger))) {
            CompletableFuture.runAsync(() -> change(times, wanted), scheduler.thread())
                    .orTimeout(CHANGE_SECONDS_MAX, TimeUnit.SECONDS).join();
        }
    }

    /** True for the first call. */
    private synchronized boolean begin(Times times) {
        if (hasBegun) {
            return false;
        }
        hasBegun = true;
        jobInterval.change(times.interval(), thisSecond());
        return true;
    }

    private @Nullable Trigger newTrigger(Times times) {
        if (times.equals(Times.OFF)) {
            return null;
        }
        Duration delay = Duration.between(thisSecond(), notBefore);
        return scheduler.newTrigger(identity, method, schedule,
                Map.of("cron", times.cron, "every", Objects.toString(times.every, ""), "timeZone", times.timeZone,
                        "overdueGracePeriod", times.overdueGracePeriod, "delay", 0L,
                        "delayed", delay.isNegative() ? "" : delay.toString()));
    }

    private void change(Times times, @Nullable Trigger wanted) {
        Instant now = Instant.now();
        Trigger old = trigger;
        if (old == null && wanted != null && scheduler.api().getScheduledJob(identity) != null) {
            throw new IllegalStateException("The application has scheduled another job with this identity");
        }
        // Before its first run, the trigger of an interval reports the time of its second run.
        if (old != null && (old.getPreviousFireTime() == null || isDue(old, now))) {
            scheduler.startDueRuns();
        }
        replace(times, wanted, now);
    }

    private synchronized void replace(Times times, @Nullable Trigger wanted, Instant now) {
        Trigger old = trigger;
        if (old != null) {
            isPaused = scheduler.api().isPaused(identity);
            if (!Objects.equals(old.getPreviousFireTime(), given)) {
                previousRun = old.getPreviousFireTime();
                jobInterval.ran(previousRun);
            }
        }
        jobInterval.change(times.interval(), now.truncatedTo(ChronoUnit.SECONDS));
        if (wanted != null) {
            if (!notBefore.isAfter(now)) {
                continueRuns(wanted, times.interval(), now);
            }
            given = wanted.getPreviousFireTime();
            invoker = invoker == null ? newInvoker.get() : invoker;
            scheduler.setPaused(wanted, isPaused);
            scheduler.put(wanted, invoker);
        } else if (old != null) {
            scheduler.remove(identity);
        }
        trigger = wanted;
    }

    /** A trigger computes its next run from its previous one. So it gets the real one, unless it would run at once then. */
    private void continueRuns(Trigger wanted, @Nullable Duration interval, Instant now) {
        if (interval != null) {
            scheduler.setPreviousFireTime(wanted, Objects.requireNonNull(jobInterval.next()).minus(interval));
            return;
        }
        Instant previous = Objects.requireNonNullElse(previousRun, now);
        scheduler.setPreviousFireTime(wanted, previous);
        if (previous.isBefore(now) && isDue(wanted, now)) {
            scheduler.setPreviousFireTime(wanted, now);
        }
    }

    /** After a run at 51.9, a cron trigger announces that of second 52 for 52.9. */
    private static boolean isDue(Trigger trigger, Instant now) {
        try {
            Instant next = trigger.getNextFireTime();
            return next != null && !next.truncatedTo(ChronoUnit.SECONDS).isAfter(now);
        } catch (RuntimeException e) {
            // A deployed expression may fail in some months. It must still be possible to replace it.
            return false;
        }
    }

    /** The application has paused or resumed {@code reached}. At the moment of a change, that can be the replaced trigger. */
    @SuppressWarnings("ReferenceEquality")
    synchronized void pauseChanged(Trigger reached, boolean paused) {
        Trigger present = trigger;
        if (reached != present && identity.equals(reached.getId()) && method.equals(reached.getMethodDescription())) {
            isPaused = paused;
            if (present != null) {
                scheduler.setPaused(present, paused);
            }
        }
    }

    private static Instant thisSecond() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }
}
