package io.quarkiverse.raftconfig.runtime.extensions;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.Trigger;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;

/**
 * Accesses the private members of Quarkus' simple scheduler, to give a job another trigger. The scheduler's API can't change a
 * job that an annotation declares, and a job that the API creates has no description, no pause and no previous run.
 */
public final class SchedulerInternals {
    private static final String SCHEDULER = "io.quarkus.scheduler.runtime.SimpleScheduler";
    private static final String BASE = "io.quarkus.scheduler.common.runtime.BaseScheduler";
    private static final String TASK = SCHEDULER + "$ScheduledTask";
    private static final String TRIGGER = SCHEDULER + "$SimpleTrigger";

    private final Scheduler scheduler;
    private final Members members;

    private SchedulerInternals(Scheduler scheduler, Members members) {
        this.scheduler = scheduler;
        this.members = members;
    }

    private static final class Members {
        final Field tasks = field(SCHEDULER, "scheduledTasks", Map.class);
        final Field thread = field(SCHEDULER, "scheduledExecutor", Executor.class);
        final Field gracePeriod = field(BASE, "defaultOverdueGracePeriod", Duration.class);
        final Field invoker = field(TASK, "invoker", ScheduledInvoker.class);
        final Field lastFireTime = field(TRIGGER, "lastFireTime", ZonedDateTime.class);
        final Method createTrigger = method(SCHEDULER, "createTrigger", String.class, String.class, Scheduled.class,
                Duration.class);
        final Method checkTriggers = method(SCHEDULER, "checkTriggers");
        final Method setRunning = method(TRIGGER, "setRunning", boolean.class);
        final Constructor<?> newTask = accessible(
                call(() -> type(TASK).getDeclaredConstructor(type(TRIGGER), ScheduledInvoker.class, boolean.class)));
    }

    /** The classes whose members a native executable must keep. */
    public static List<String> classes() {
        return List.of(SCHEDULER, BASE, TASK, TRIGGER, Scheduled.class.getName());
    }

    /** Whether this version of Quarkus has these members. If not, the build makes no job live. */
    public static boolean areKnown() {
        try {
            var _ = new Members();
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Empty for another implementation, and for a scheduler that is disabled. */
    static Optional<SchedulerInternals> of(Scheduler scheduler) {
        return call(() -> type(SCHEDULER)).isInstance(scheduler) && scheduler.isStarted()
                ? Optional.of(new SchedulerInternals(scheduler, new Members()))
                : Optional.empty();
    }

    Scheduler api() {
        return scheduler;
    }

    /** The one thread that evaluates triggers. */
    Executor thread() {
        return (Executor) call(() -> members.thread.get(scheduler));
    }

    /** Starts the runs that are due, as the scheduler does once a second. Only for its {@link #thread}. */
    void startDueRuns() {
        call(() -> Optional.ofNullable(members.checkTriggers.invoke(scheduler)));
    }

    /**
     * A trigger that no job has yet; null if the schedule is off.
     *
     * @param attributes replace those of {@code schedule}. That takes a proxy, because versions of Quarkus add attributes
     */
    @Nullable
    Trigger newTrigger(String identity, String methodDescription, Scheduled schedule, Map<String, Object> attributes) {
        Object changed = Proxy.newProxyInstance(Scheduled.class.getClassLoader(), new Class<?>[] { Scheduled.class },
                (proxy, method, arguments) -> attributes.containsKey(method.getName()) ? attributes.get(method.getName())
                        : method.invoke(schedule, arguments));
        Optional<?> trigger = (Optional<?>) call(() -> members.createTrigger.invoke(scheduler, identity, methodDescription,
                changed, members.gracePeriod.get(scheduler)));
        return (Trigger) trigger.orElse(null);
    }

    /** The next run of {@code trigger} is the first one after {@code time}. */
    void setPreviousFireTime(Trigger trigger, Instant time) {
        call(() -> {
            // A cron trigger evaluates its expression in the zone of this field.
            ZonedDateTime last = (ZonedDateTime) members.lastFireTime.get(trigger);
            members.lastFireTime.set(trigger, time.atZone(last == null ? ZoneId.systemDefault() : last.getZone()));
            return trigger;
        });
    }

    /** Fires no event, unlike the API. */
    void setPaused(Trigger trigger, boolean isPaused) {
        call(() -> Optional.ofNullable(members.setRunning.invoke(trigger, !isPaused)));
    }

    /** What runs the job, with its events, its predicate and its runs in progress. */
    ScheduledInvoker invoker(String identity) {
        return (ScheduledInvoker) call(() -> members.invoker.get(Objects.requireNonNull(tasks().get(identity))));
    }

    /** Adds or replaces a job in one step. As with any declared job, the API can't remove it. */
    void put(Trigger trigger, ScheduledInvoker invoker) {
        tasks().put(trigger.getId(), call(() -> members.newTask.newInstance(trigger, invoker, false)));
    }

    void remove(String identity) {
        tasks().remove(identity);
    }

    @SuppressWarnings("unchecked")
    private Map<String, Object> tasks() {
        return (Map<String, Object>) call(() -> members.tasks.get(scheduler));
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
    }

    private static Field field(String owner, String name, Class<?> expected) {
        Field field = call(() -> type(owner).getDeclaredField(name));
        if (!expected.isAssignableFrom(field.getType())) {
            throw new IllegalStateException(field + " is not a " + expected.getName());
        }
        return accessible(field);
    }

    private static Method method(String owner, String name, Class<?>... parameters) {
        return accessible(call(() -> type(owner).getDeclaredMethod(name, parameters)));
    }

    private static <T extends AccessibleObject> T accessible(T member) {
        member.setAccessible(true);
        return member;
    }

    private interface Reflection<T> {
        T get() throws ReflectiveOperationException;
    }

    private static <T> T call(Reflection<T> reflection) {
        try {
            return reflection.get();
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("The scheduler has failed", e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of the scheduler is not supported", e);
        }
    }
}
