package io.quarkiverse.raftconfig.runtime.extensions;

import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Instance;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

import com.cronutils.model.CronType;
import com.cronutils.model.time.ExecutionTime;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.common.runtime.CronParser;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;

/** Validates the attributes of each {@code @Scheduled} before a write, with the parsers of the scheduler. */
public class SchedulerConfigValidator implements ExtensionConfigValidator.OfMethods {

    static final String IN_EVERY_MONTH = "that the scheduler can evaluate in every month";
    static final String DURATION = "a duration such as 10s, 5m or PT1H";
    static final String ZONE = "a time zone such as Europe/Vienna";
    private static final int MONTHS_OF_LEAP_CYCLE = 48;

    private final Instance<SchedulerContext> started;

    SchedulerConfigValidator(Instance<SchedulerContext> started) {
        this.started = started;
    }

    @Override
    public List<Step> steps() {
        SchedulerContext context = started.get();
        return context.getScheduledMethods().stream()
                .flatMap(method -> method.getSchedules().stream().flatMap(it -> steps(method.getMethodDescription(), it,
                        context.getCronType(), context.matchesImplementation(it, Scheduled.SIMPLE))))
                .toList();
    }

    @Override
    public List<Step> stepsBeforeStart(Set<Class<?>> beanClasses) {
        Config config = ConfigProvider.getConfig();
        if (!config.getValue("quarkus.scheduler.enabled", boolean.class)) {
            return List.of();
        }
        CronType syntax = config.getValue("quarkus.scheduler.cron-type", CronType.class);
        boolean hasQuartz = beanClasses.stream().anyMatch(it -> it.getName().startsWith("io.quarkus.quartz."));
        return beanClasses.stream().flatMap(OfMethods::methodsOf).distinct()
                .flatMap(method -> Stream.of(method.getAnnotationsByType(Scheduled.class))
                        .flatMap(it -> steps(method.getDeclaringClass().getName() + "#" + method.getName(), it, syntax,
                                !hasQuartz || it.executeWith().equals(Scheduled.SIMPLE))))
                .toList();
    }

    /** Quarkus ignores {@code every} beside {@code cron}, and {@code timeZone} without it. */
    private static Stream<Step> steps(String method, Scheduled schedule, CronType syntax, boolean isSimple) {
        boolean hasCron = !schedule.cron().isEmpty();
        return Stream.of(
                step(method, "cron", schedule.cron(), "a cron expression in the syntax " + syntax + ", or off",
                        () -> parseCron(SchedulerUtils.lookUpPropertyValue(schedule.cron()), syntax)),
                step(method, "cron", isSimple ? schedule.cron() : "", "a cron expression " + IN_EVERY_MONTH,
                        () -> evaluateCron(schedule, syntax)).map(Step::failingAfterStart),
                step(method, "every", hasCron ? "" : schedule.every(), DURATION + ", or off",
                        () -> SchedulerUtils.parseEveryAsMillis(schedule)),
                step(method, "delayed", schedule.delayed(), DURATION, () -> SchedulerUtils.parseDelayedAsMillis(schedule)),
                step(method, "timeZone", hasCron ? schedule.timeZone() : "", ZONE,
                        unlessOff(schedule, isSimple, () -> SchedulerUtils.parseCronTimeZone(schedule))),
                step(method, "overdueGracePeriod", schedule.overdueGracePeriod(), DURATION,
                        unlessOff(schedule, isSimple, () -> SchedulerUtils.parseOverdueGracePeriod(schedule, Duration.ZERO))),
                step(method, "executionMaxDelay", schedule.executionMaxDelay(), DURATION,
                        unlessOff(schedule, isSimple, () -> SchedulerUtils.parseExecutionMaxDelayAsMillis(schedule))),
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
    private static Runnable unlessOff(Scheduled schedule, boolean isSimple, Runnable parse) {
        return () -> {
            // Both are always read, so that their names are recorded.
            boolean isNeeded = !isOff(schedule) || !isSimple;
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
    static @Nullable ExecutionTime parseCron(String cron, CronType syntax) {
        return SchedulerUtils.isOff(cron) ? null : ExecutionTime.forCron(new CronParser(syntax).parse(cron));
    }

    /** A step of its own: if a stored value fails it, new values are still parsed. Quartz has other triggers. */
    private static void evaluateCron(Scheduled schedule, CronType syntax) {
        String cron;
        ExecutionTime times;
        try {
            cron = SchedulerUtils.lookUpPropertyValue(schedule.cron());
            times = parseCron(cron, syntax);
        } catch (RuntimeException e) {
            return; // The step that parses reports it.
        }
        if (times != null) {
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
