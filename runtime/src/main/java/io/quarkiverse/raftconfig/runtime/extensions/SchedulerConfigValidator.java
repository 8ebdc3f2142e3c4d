package io.quarkiverse.raftconfig.runtime.extensions;

import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import com.cronutils.model.time.ExecutionTime;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.common.runtime.CronParser;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;

/** Validates the attributes of each {@code @Scheduled} before a write, with the parsers of the scheduler. */
public class SchedulerConfigValidator implements ExtensionConfigValidator.NeedsStart {

    static final String IN_EVERY_MONTH = "that the scheduler can evaluate in every month";
    static final String DURATION = "a duration such as 10s, 5m or PT1H";
    static final String ZONE = "a time zone such as Europe/Vienna";
    private static final int MONTHS_OF_LEAP_CYCLE = 48;

    private final SchedulerContext context;

    SchedulerConfigValidator(SchedulerContext context) {
        this.context = context;
    }

    @Override
    public List<Step> steps() {
        return context.getScheduledMethods().stream().flatMap(method -> method.getSchedules().stream()
                .flatMap(it -> steps(method.getMethodDescription(), it))).toList();
    }

    /** Quarkus ignores {@code every} beside {@code cron}, and {@code timeZone} without it. */
    private Stream<Step> steps(String method, Scheduled schedule) {
        boolean hasCron = !schedule.cron().isEmpty();
        return Stream.of(
                step(method, "cron", schedule.cron(), "a cron expression in the syntax " + context.getCronType() + ", or off",
                        () -> parseCron(SchedulerUtils.lookUpPropertyValue(schedule.cron()), context)),
                step(method, "cron", schedule.cron(), "a cron expression " + IN_EVERY_MONTH, () -> evaluateCron(schedule)),
                step(method, "every", hasCron ? "" : schedule.every(), DURATION + ", or off",
                        () -> SchedulerUtils.parseEveryAsMillis(schedule)),
                step(method, "delayed", schedule.delayed(), DURATION, () -> SchedulerUtils.parseDelayedAsMillis(schedule)),
                step(method, "timeZone", hasCron ? schedule.timeZone() : "", ZONE,
                        unlessOff(schedule, () -> SchedulerUtils.parseCronTimeZone(schedule))),
                step(method, "overdueGracePeriod", schedule.overdueGracePeriod(), DURATION,
                        unlessOff(schedule, () -> SchedulerUtils.parseOverdueGracePeriod(schedule, Duration.ZERO))),
                step(method, "executionMaxDelay", schedule.executionMaxDelay(), DURATION,
                        unlessOff(schedule, () -> SchedulerUtils.parseExecutionMaxDelayAsMillis(schedule))),
                step(method, "identity", schedule.identity(), "a value",
                        () -> SchedulerUtils.lookUpPropertyValue(schedule.identity())))
                .flatMap(it -> it);
    }

    /** None if the attribute refers to no property. */
    private static Stream<Step> step(String method, String attribute, String text, String expected, Runnable parse) {
        return SchedulerUtils.isConfigValue(text)
                ? Stream.of(new Step("@Scheduled(" + attribute + ") of " + method, expected, parse, name -> false))
                : Stream.empty();
    }

    /** For an attribute that the simple scheduler does not read while the job is off. */
    private Runnable unlessOff(Scheduled schedule, Runnable parse) {
        return () -> {
            // Both are always read, so that their names are recorded.
            boolean isNeeded = !isOff(schedule) || !context.matchesImplementation(schedule, Scheduled.SIMPLE);
            try {
                parse.run();
            } catch (RuntimeException e) {
                if (isNeeded) {
                    throw e;
                }
            }
        };
    }

    private static boolean isOff(Scheduled schedule) {
        try {
            return SchedulerUtils
                    .isOff(SchedulerUtils.lookUpPropertyValue(schedule.cron().isEmpty() ? schedule.every() : schedule.cron()));
        } catch (RuntimeException e) {
            return false; // The step of that attribute reports it.
        }
    }

    /** Null if it is off. */
    static @Nullable ExecutionTime parseCron(String cron, SchedulerContext context) {
        return SchedulerUtils.isOff(cron) ? null : ExecutionTime.forCron(new CronParser(context.getCronType()).parse(cron));
    }

    /** A step of its own: if a stored value fails it, new values are still parsed. Quartz has other triggers. */
    private void evaluateCron(Scheduled schedule) {
        String cron;
        ExecutionTime times;
        try {
            cron = SchedulerUtils.lookUpPropertyValue(schedule.cron());
            times = parseCron(cron, context);
        } catch (RuntimeException e) {
            return; // The step that parses reports it.
        }
        if (times != null && context.matchesImplementation(schedule, Scheduled.SIMPLE)) {
            evaluateUnlessDeployed(schedule, cron, times);
        }
    }

    /**
     * The parser accepts expressions for which a trigger throws in some months, such as {@code 0 0 0 31W * ?}.
     * The scheduler then stops all jobs until the next start.
     */
    static void evaluateUnlessDeployed(Scheduled schedule, String cron, ExecutionTime times) {
        if (DeployedValueExemption.is(cron, () -> SchedulerUtils.lookUpPropertyValue(schedule.cron()))) {
            return;
        }
        ZonedDateTime first = YearMonth.now(ZoneOffset.UTC).atDay(1).atStartOfDay(ZoneOffset.UTC);
        for (int month = 0; month < MONTHS_OF_LEAP_CYCLE; month++) {
            Optional<ZonedDateTime> last = times.lastExecution(first.plusMonths(month));
            Optional<ZonedDateTime> next = times.nextExecution(first.plusMonths(month));
            if (last.isEmpty() && next.isEmpty()) {
                return; // It never runs, and each search for a run takes long.
            }
        }
    }
}
