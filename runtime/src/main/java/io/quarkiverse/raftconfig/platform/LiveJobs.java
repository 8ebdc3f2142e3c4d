package io.quarkiverse.raftconfig.platform;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;

import org.jspecify.annotations.Nullable;

import com.cronutils.model.CronType;
import com.cronutils.model.time.ExecutionTime;

import io.quarkiverse.raftconfig.live.LiveExtension;
import io.quarkiverse.raftconfig.live.LiveSetting;
import io.quarkus.arc.Arc;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import io.quarkus.scheduler.common.runtime.ScheduledMethod;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;

/**
 * The scheduler can't change a job that an annotation declares. So this hides the methods from it
 * whose {@code cron} or {@code every} refers to a property, and makes a {@link LiveJob} of each of their schedules.
 */
public class LiveJobs implements LiveExtension {

    private final SchedulerContext declared;
    private final ScheduledExecutorService timer;
    private final List<LiveJob> jobs = new CopyOnWriteArrayList<>();

    LiveJobs(BeanManager beans, ScheduledExecutorService timer) {
        // An injection point would get the alternative.
        Bean<?> ofScheduler = beans.getBeans(SchedulerContext.class).stream().filter(it -> !it.isAlternative()).findFirst()
                .orElseThrow();
        this.declared = (SchedulerContext) beans.getReference(ofScheduler, SchedulerContext.class,
                beans.createCreationalContext(ofScheduler));
        this.timer = timer;
    }

    /** Schedules the jobs too. As without this class, a wrong schedule makes the start fail. */
    @Override
    public List<LiveSetting<?>> start() {
        List<ScheduledMethod> methods = declared.getScheduledMethods().stream().filter(this::follows).toList();
        // Not injected: the scheduler needs this bean to be created.
        Scheduler scheduler = Arc.container().instance(Scheduler.class).get();
        if (methods.isEmpty() || !scheduler.isStarted()) {
            return List.of();
        }
        List<LiveSetting<?>> settings = new ArrayList<>();
        for (ScheduledMethod method : methods) {
            int number = 0;
            for (Scheduled schedule : method.getSchedules()) {
                LiveJob.Fixed fixed = fixed(++number + "_" + method.getMethodDescription(), schedule);
                LiveJob job = new LiveJob(scheduler, timer, fixed, task(method), cron -> runs(cron, fixed.timeZone()));
                LiveJob.Times first = times(schedule, null);
                job.use(first);
                jobs.add(job);
                settings.add(new LiveSetting<>("the job " + fixed.identity(), () -> times(schedule, first), job::use));
            }
        }
        return settings;
    }

    void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object event) {
        jobs.forEach(LiveJob::stop);
    }

    /** A method is hidden as a whole, so that its jobs have the same numbers in their identities. */
    private boolean follows(ScheduledMethod method) {
        return method.getSchedules().stream().allMatch(it -> declared.matchesImplementation(it, Scheduled.SIMPLE))
                && method.getSchedules().stream()
                        .anyMatch(it -> SchedulerUtils.isConfigValue(it.cron().isEmpty() ? it.every() : it.cron()));
    }

    /**
     * @param first the schedule of the start; null during the start. It is only parsed, as it is without this class
     */
    private LiveJob.Times times(Scheduled schedule, LiveJob.@Nullable Times first) {
        try {
            if (schedule.cron().isEmpty()) {
                OptionalLong every = SchedulerUtils.parseEveryAsMillis(schedule);
                return every.isEmpty() ? LiveJob.Times.OFF : new LiveJob.Times(null, Duration.ofMillis(every.getAsLong()));
            }
            String cron = SchedulerUtils.lookUpPropertyValue(schedule.cron());
            ExecutionTime times = SchedulerStart.parseCron(cron, declared);
            if (times == null) {
                return LiveJob.Times.OFF;
            } else if (first != null && !cron.equals(first.cron())) {
                SchedulerStart.evaluate(times);
            }
            return new LiveJob.Times(cron, null);
        } catch (RuntimeException e) {
            // Its message may contain the value.
            throw new IllegalArgumentException("@Scheduled with " + (schedule.cron().isEmpty()
                    ? "every = \"" + schedule.every() + "\" needs a duration such as 10s"
                    : "cron = \"" + schedule.cron() + "\" needs an expression in the syntax " + declared.getCronType() + " "
                            + SchedulerStart.IN_EVERY_MONTH)
                    + ", or off");
        }
    }

    private Handover.Runs runs(String cron, String timeZone) {
        ExecutionTime times = Objects.requireNonNull(SchedulerStart.parseCron(cron, declared));
        ZoneId zone = timeZone.equals(Scheduled.DEFAULT_TIMEZONE) ? ZoneId.systemDefault() : ZoneId.of(timeZone);
        return time -> times.nextExecution(time.atZone(zone)).map(ZonedDateTime::toInstant).orElse(null);
    }

    private static LiveJob.Fixed fixed(String defaultIdentity, Scheduled schedule) {
        String identity = SchedulerUtils.lookUpPropertyValue(schedule.identity());
        long delayMillis = schedule.delay() > 0 ? schedule.delayUnit().toMillis(schedule.delay())
                : schedule.delayed().isEmpty() ? 0 : SchedulerUtils.parseDelayedAsMillis(schedule);
        ZoneId zone = schedule.cron().isEmpty() ? null : SchedulerUtils.parseCronTimeZone(schedule);
        return new LiveJob.Fixed(identity.isEmpty() ? defaultIdentity : identity, Duration.ofMillis(delayMillis),
                zone == null ? Scheduled.DEFAULT_TIMEZONE : zone.getId(),
                SchedulerUtils.lookUpPropertyValue(schedule.overdueGracePeriod()),
                SchedulerUtils.lookUpPropertyValue(schedule.executionMaxDelay()), schedule.concurrentExecution(),
                schedule.skipExecutionIf() == Scheduled.Never.class ? null
                        : SchedulerUtils.instantiateBeanOrClass(schedule.skipExecutionIf()));
    }

    private LiveJob.Task task(ScheduledMethod method) {
        ScheduledInvoker invoker = declared.createInvoker(method.getInvokerClassName());
        return new LiveJob.Task(invoker::invoke, invoker.isBlocking(), invoker.isRunningOnVirtualThread());
    }

    /** What the scheduler gets in place of its own list of methods. */
    @Alternative
    @Priority(1)
    public static class OtherMethods implements SchedulerContext {
        private final LiveJobs jobs;
        private final SchedulerContext declared;

        OtherMethods(LiveJobs jobs) {
            this.jobs = jobs;
            this.declared = jobs.declared;
        }

        /** The scheduler creates its jobs from these. */
        @Override
        public List<ScheduledMethod> getScheduledMethods(String implementation) {
            return declared.getScheduledMethods(implementation).stream().filter(it -> !jobs.follows(it)).toList();
        }

        @Override
        public boolean forceSchedulerStart() {
            return declared.forceSchedulerStart() || declared.getScheduledMethods().stream().anyMatch(jobs::follows);
        }

        /** All, for the checks of writes and for the Dev UI. */
        @Override
        public List<ScheduledMethod> getScheduledMethods() {
            return declared.getScheduledMethods();
        }

        @Override
        public CronType getCronType() {
            return declared.getCronType();
        }

        @Override
        public boolean matchesImplementation(Scheduled scheduled, String implementation) {
            return declared.matchesImplementation(scheduled, implementation);
        }

        @Override
        public String autoImplementation() {
            return declared.autoImplementation();
        }
    }
}
