package io.quarkiverse.raftconfig.platform;

import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.cronutils.model.time.ExecutionTime;

import io.quarkiverse.raftconfig.schema.ExtensionStart;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.common.runtime.CronParser;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;

/** Gives the attributes of each {@code @Scheduled} to the parsers of the scheduler. */
public class SchedulerStart implements ExtensionStart {

    private static final String DURATION = "a duration such as 10s, 5m or PT1H";
    private static final int MONTHS_OF_LEAP_CYCLE = 48;

    private final SchedulerContext context;

    SchedulerStart(SchedulerContext context) {
        this.context = context;
    }

    @Override
    public List<Step> steps() {
        return context.getScheduledMethods().stream().flatMap(method -> method.getSchedules().stream()
                .flatMap(it -> steps(method.getMethodDescription(), it))).toList();
    }

    private Stream<Step> steps(String method, Scheduled schedule) {
        return Stream.of(
                step(method, "cron", schedule.cron(), cronExpected(context),
                        () -> tryCron(SchedulerUtils.lookUpPropertyValue(schedule.cron()), context)),
                step(method, "every", schedule.every(), DURATION + ", or off",
                        () -> SchedulerUtils.parseEveryAsMillis(schedule)),
                step(method, "delayed", schedule.delayed(), DURATION, () -> SchedulerUtils.parseDelayedAsMillis(schedule)),
                step(method, "timeZone", schedule.timeZone(), "a time zone such as Europe/Vienna",
                        () -> SchedulerUtils.parseCronTimeZone(schedule)),
                step(method, "overdueGracePeriod", schedule.overdueGracePeriod(), DURATION,
                        () -> SchedulerUtils.parseOverdueGracePeriod(schedule, Duration.ZERO)),
                step(method, "executionMaxDelay", schedule.executionMaxDelay(), DURATION,
                        () -> SchedulerUtils.parseExecutionMaxDelayAsMillis(schedule)),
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

    static String cronExpected(SchedulerContext context) {
        return "a cron expression in the syntax " + context.getCronType()
                + " that the scheduler can evaluate in every month, or off";
    }

    static ExecutionTime parseCron(String cron, SchedulerContext context) {
        return ExecutionTime.forCron(new CronParser(context.getCronType()).parse(cron));
    }

    /**
     * The parser accepts expressions for which a trigger throws in some months, such as {@code 0 0 0 31W * ?}.
     * The scheduler then stops all jobs until the next start.
     */
    static void tryCron(String cron, SchedulerContext context) {
        if (SchedulerUtils.isOff(cron)) {
            return;
        }
        ExecutionTime times = parseCron(cron, context);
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
