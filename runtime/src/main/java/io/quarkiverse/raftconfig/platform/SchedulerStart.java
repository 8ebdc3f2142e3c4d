package io.quarkiverse.raftconfig.platform;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.schema.ExtensionStart;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.common.runtime.CronParser;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;

/** Gives the attributes of each {@code @Scheduled} to the parsers of the scheduler. */
public class SchedulerStart implements ExtensionStart {

    private static final String DURATION = "a duration such as 10s, 5m or PT1H";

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
                step(method, "cron", schedule.cron(), "a cron expression in the syntax " + context.getCronType() + ", or off",
                        () -> parseCron(SchedulerUtils.lookUpPropertyValue(schedule.cron()), context)),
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

    static void parseCron(String cron, SchedulerContext context) {
        if (!SchedulerUtils.isOff(cron)) {
            new CronParser(context.getCronType()).parse(cron);
        }
    }
}
