package io.quarkiverse.raftconfig.runtime.extensions;

import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;

import com.cronutils.model.time.ExecutionTime;

import io.quarkiverse.raftconfig.runtime.live.LiveExtension;
import io.quarkiverse.raftconfig.runtime.live.LiveSetting;
import io.quarkus.arc.Arc;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.ScheduledJobPaused;
import io.quarkus.scheduler.ScheduledJobResumed;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import io.quarkus.scheduler.common.runtime.ScheduledMethod;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;
import io.smallrye.mutiny.Uni;

/** Makes a {@link LiveJob} of each {@code @Scheduled} whose times refer to a property. */
public class LiveJobs implements LiveExtension {

    private static final String CENTURY = "36500d";

    private final SchedulerContext declared;
    private final List<LiveJob> jobs = new CopyOnWriteArrayList<>();

    LiveJobs(SchedulerContext declared) {
        this.declared = declared;
    }

    @Override
    public List<LiveSetting<?>> start() {
        return Arc.container().select(Scheduler.class, Any.Literal.INSTANCE).stream()
                .flatMap(it -> SchedulerInternals.of(it).stream())
                .flatMap(scheduler -> declared.getScheduledMethods().stream().flatMap(it -> settings(scheduler, it).stream()))
                .toList();
    }

    void paused(@Observes ScheduledJobPaused event) {
        jobs.forEach(it -> it.pauseChanged(event.getTrigger(), true));
    }

    void resumed(@Observes ScheduledJobResumed event) {
        jobs.forEach(it -> it.pauseChanged(event.getTrigger(), false));
    }

    private List<LiveSetting<?>> settings(SchedulerInternals scheduler, ScheduledMethod method) {
        List<LiveSetting<?>> settings = new ArrayList<>();
        List<Scheduled> schedules = method.getSchedules().stream()
                .filter(it -> declared.matchesImplementation(it, Scheduled.SIMPLE)).toList();
        for (int i = 0; i < schedules.size(); i++) {
            Scheduled schedule = schedules.get(i);
            if (Stream.of(schedule.cron(), schedule.every(), schedule.timeZone(), schedule.overdueGracePeriod())
                    .anyMatch(SchedulerUtils::isConfigValue)) {
                String own = SchedulerUtils.lookUpPropertyValue(schedule.identity());
                String identity = own.isEmpty() ? (i + 1) + "_" + method.getMethodDescription() : own;
                String maxDelay = valueIfAny(schedule.executionMaxDelay());
                LiveJob job = new LiveJob(scheduler, identity, method.getMethodDescription(), schedule,
                        () -> newInvoker(scheduler, method, schedule, maxDelay));
                jobs.add(job);
                String firstCron = valueIfAny(schedule.cron());
                settings.add(new LiveSetting<>("the job " + identity, null, () -> times(schedule, firstCron), job::use));
            }
        }
        return settings;
    }

    /** A job that is off needs no value yet. Its expression then stays. */
    private static String valueIfAny(String attribute) {
        try {
            return SchedulerUtils.lookUpPropertyValue(attribute);
        } catch (NoSuchElementException e) {
            return attribute;
        }
    }

    /** As Quarkus does, this reads no other attribute of a job that is off. */
    private LiveJob.Times times(Scheduled schedule, String firstCron) {
        String cron = "";
        Duration every = null;
        ZoneId zone = null;
        if (schedule.cron().isEmpty()) {
            OptionalLong millis = read("every", schedule.every(), SchedulerConfigValidator.DURATION + ", or off",
                    () -> SchedulerUtils.parseEveryAsMillis(schedule));
            if (millis.isEmpty()) {
                return LiveJob.Times.OFF;
            }
            every = Duration.ofMillis(millis.getAsLong());
        } else {
            cron = read("cron", schedule.cron(),
                    "an expression in the syntax " + declared.getCronType() + " " + SchedulerConfigValidator.IN_EVERY_MONTH
                            + ", or off",
                    () -> checkedCron(schedule, firstCron));
            if (SchedulerUtils.isOff(cron)) {
                return LiveJob.Times.OFF;
            }
            zone = read("timeZone", schedule.timeZone(), SchedulerConfigValidator.ZONE,
                    () -> Optional.ofNullable(SchedulerUtils.parseCronTimeZone(schedule))).orElse(null);
        }
        String gracePeriod = read("overdueGracePeriod", schedule.overdueGracePeriod(), SchedulerConfigValidator.DURATION,
                () -> {
                    SchedulerUtils.parseOverdueGracePeriod(schedule, Duration.ZERO);
                    return SchedulerUtils.lookUpPropertyValue(schedule.overdueGracePeriod());
                });
        return new LiveJob.Times(cron, every, zone == null ? Scheduled.DEFAULT_TIMEZONE : zone.getId(), gracePeriod);
    }

    /** @param first the expression of the start, which Quarkus has accepted */
    private String checkedCron(Scheduled schedule, String first) {
        String cron = SchedulerUtils.lookUpPropertyValue(schedule.cron());
        ExecutionTime times = SchedulerConfigValidator.parseCron(cron, declared.getCronType());
        if (times != null && !cron.equals(first)) {
            SchedulerConfigValidator.evaluateUnlessDeployed(schedule, cron, times);
        }
        return cron;
    }

    private static <T> T read(String attribute, String text, String expected, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (RuntimeException e) {
            // Its message may contain the value.
            throw new IllegalArgumentException("@Scheduled with " + attribute + " = \"" + text + "\" needs " + expected);
        }
    }

    /** The scheduler only builds an invoker for a job. So this schedules one that never runs, and removes it at once. */
    private ScheduledInvoker newInvoker(SchedulerInternals scheduler, ScheduledMethod method, Scheduled schedule,
            String maxDelay) {
        String identity = LiveJobs.class.getName();
        Scheduler.JobDefinition<?> job = scheduler.api().newJob(identity).setInterval(CENTURY).setDelayed(CENTURY)
                .setExecutionMaxDelay(maxDelay).setConcurrentExecution(schedule.concurrentExecution());
        if (schedule.skipExecutionIf() != Scheduled.Never.class) {
            job.setSkipPredicate(SchedulerUtils.instantiateBeanOrClass(schedule.skipExecutionIf()));
        }
        ScheduledInvoker target = declared.createInvoker(method.getInvokerClassName());
        if (target.isBlocking()) {
            job.setTask(it -> invoke(target, it).toCompletableFuture().join(), target.isRunningOnVirtualThread());
        } else {
            job.setAsyncTask(it -> Uni.createFrom().completionStage(() -> invoke(target, it)));
        }
        job.schedule();
        try {
            return scheduler.invoker(identity);
        } finally {
            scheduler.remove(identity);
        }
    }

    private static CompletionStage<Void> invoke(ScheduledInvoker target, ScheduledExecution execution) {
        try {
            return target.invoke(execution);
        } catch (Exception e) {
            return CompletableFuture.failedStage(e);
        }
    }
}
