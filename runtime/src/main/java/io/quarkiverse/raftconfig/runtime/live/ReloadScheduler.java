package io.quarkiverse.raftconfig.runtime.live;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Any;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.source.LiveComponent;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.ManagedContext;

/**
 * Schedules the work that brings settings and {@link ConfigScoped} beans to the newest state. It has threads of its own, which
 * exist only while there is work: if a bad timeout has used up the workers of the application, the change that corrects it must
 * still arrive.
 */
@Singleton
public class ReloadScheduler implements LiveComponent {
    private static final long THREAD_SECONDS = 5;
    /** How long the start waits for beans that the application would have started without. */
    private static final int START_SECONDS_MAX = 10;

    private final ConfigScopeContext context = ConfigScopeContext.ofApplication();
    private final List<LiveSetting<?>> settings = new CopyOnWriteArrayList<>();
    /** For the settings and for {@link #eachSecond}. A setting may block it briefly. */
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> thread("live", task));
    /** For constructors and disposers, which may block. */
    private final ExecutorService workers = new ThreadPoolExecutor(0, Integer.MAX_VALUE, THREAD_SECONDS, TimeUnit.SECONDS,
            new SynchronousQueue<>(), task -> thread("beans", task));
    /** Guarded by this, like the next three. */
    private boolean isUpdating;
    private boolean isTicking;
    /** Completed by the cycle that runs now. */
    private @Nullable CompletableFuture<Void> running;
    /** Completed by the cycle after it. */
    private @Nullable CompletableFuture<Void> waiting;

    ReloadScheduler() {
        timer.setKeepAliveTime(THREAD_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private Thread thread(String name, Runnable task) {
        Thread thread = new Thread(task, "raft-config-" + name);
        thread.setDaemon(true);
        thread.setContextClassLoader(environment().application());
        return thread;
    }

    private Executor retrying(Executor threads) {
        return environment().retrying().apply(threads);
    }

    private ReloadEnvironment environment() {
        return Objects.requireNonNull(context.environment());
    }

    /**
     * Called before all other observers of the start.
     *
     * @param hasSetting whether the application has the setting {@code live}
     */
    public void startsOnThisThread(ReloadEnvironment environment, boolean hasSetting) {
        context.keptValueTracker().startsOnThisThread(environment, hasSetting);
    }

    /**
     * Called before the application's own observers of the start.
     *
     * @param allMappings whether each injected mapping is live, and not only those of {@link ConfigScoped} beans
     */
    public void begin(ReloadEnvironment environment, boolean allMappings) {
        context.use(environment, this::catchUp);
        Arc.container().select(LiveExtension.class)
                .forEach(part -> settings.addAll(part.start()));
        updateSettings();
        // Replaces what was created before the configuration was complete.
        inRequest(() -> context.update(null));
        beans(it -> allMappings && BeanCreation.isMapping(it) && BeanCreation.isMadeLive(it)).forEach(context::createFirst);
        context.keptValueTracker().begin(environment, context::used);
    }

    /**
     * Creates all other beans. Called after the application's own observers of the start, on which a constructor may rely.
     *
     * @param all false to leave the beans without the annotation to their first callers
     * @throws RuntimeException if a bean with the annotation can't be created
     */
    public void complete(boolean all) {
        context.keptValueTracker().startHasEnded();
        inRequest(() -> beans(BeanCreation::isAnnotated).forEach(context::require));
        synchronized (this) {
            isUpdating = true;
        }
        List<InjectableBean<?>> others = beans(it -> all && !BeanCreation.isMapping(it) && !BeanCreation.isAnnotated(it));
        CompletableFuture.runAsync(() -> inRequest(() -> others.forEach(context::createFirst)), retrying(workers))
                .thenCompose(created -> catchUp()).completeOnTimeout(null, START_SECONDS_MAX, TimeUnit.SECONDS).join();
    }

    private List<InjectableBean<?>> beans(Predicate<InjectableBean<?>> which) {
        return Arc.container().beanManager().getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .filter(it -> it.getScope() == ConfigScoped.class).<InjectableBean<?>> map(it -> (InjectableBean<?>) it)
                .filter(it -> !it.isSuppressed() && !context.nonReloadable().has(it) && which.test(it)).toList();
    }

    /** A bean of another scope is usually created during a request, so its constructor may need one. */
    private static void inRequest(Runnable work) {
        ManagedContext request = Arc.container().requestContext();
        if (request.isActive()) {
            work.run();
            return;
        }
        request.activate();
        try {
            work.run();
        } finally {
            request.terminate();
        }
    }

    /** Completes when everything uses the state that is the newest now, or has failed to. Never blocks. */
    public synchronized CompletableFuture<Void> catchUp() {
        if (!isUpdating) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> beans = waiting == null ? new CompletableFuture<>() : waiting;
        waiting = beans;
        if (running == null) {
            beginRound();
        }
        return settings.isEmpty() ? beans
                : CompletableFuture.allOf(beans, CompletableFuture.runAsync(this::updateSettings, retrying(timer)));
    }

    private void updateSettings() {
        StateWithTrial state = environment().newest();
        settings.forEach(it -> it.update(environment(), state));
    }

    private synchronized void beginRound() {
        running = waiting;
        waiting = null;
        if (running != null) {
            inBackground(() -> runRound(null));
        }
        keepTicking();
    }

    private void runRound(@Nullable ReloadCycle begun) {
        AtomicBoolean hasEnded = new AtomicBoolean(true);
        try {
            inRequest(() -> hasEnded.set(context.update(begun)));
        } finally {
            if (hasEnded.get()) {
                endRound().complete(null);
            }
        }
    }

    private synchronized CompletableFuture<Void> endRound() {
        CompletableFuture<Void> ended = Objects.requireNonNull(running);
        beginRound();
        return ended;
    }

    private synchronized void inBackground(Runnable work) {
        if (isUpdating) {
            retrying(workers).execute(work);
        }
    }

    private synchronized void keepTicking() {
        if (isUpdating && !isTicking && (running != null || context.hasWork())) {
            isTicking = true;
            retrying(task -> {
                var _ = timer.schedule(task, 1, TimeUnit.SECONDS);
            }).execute(this::tick);
        }
    }

    private void tick() {
        try {
            eachSecond();
        } finally {
            synchronized (this) {
                isTicking = false;
                keepTicking();
            }
        }
    }

    /** Ends creations that hang, repeats those that have failed, and destroys replaced instances. Tests skip time with it. */
    public void eachSecond() {
        ReloadCycle continued = context.giveUpSlowCycle();
        if (continued != null) {
            inBackground(() -> runRound(continued));
        }
        if (context.countDownToRetries()) {
            var _ = catchUp();
        }
        destroyUnused();
    }

    /** After {@link #stop}, they stay for {@link #destroyBeans}. */
    private synchronized void destroyUnused() {
        List<BeanCreation> unused = isUpdating ? context.takeUnused() : List.of();
        if (!unused.isEmpty()) {
            retrying(workers).execute(() -> unused.forEach(BeanCreation::destroy));
        }
    }

    @Override
    public CompletableFuture<Void> update(StateWithTrial state) {
        return catchUp();
    }

    @Override
    public boolean rereads(String name) {
        return Stream.concat(context.inputs(it -> true), settings.stream().flatMap(it -> Stream.ofNullable(it.inputs())))
                .anyMatch(it -> it.include(name));
    }

    @Override
    public boolean asksFor(String name) {
        return context.inputs(it -> !it.isMadeLive).anyMatch(it -> it.include(name));
    }

    @Override
    public Stream<RejectedValues> rejections() {
        StateWithTrial state = environment().state().get();
        return Stream.concat(context.rejections(state),
                settings.stream().flatMap(it -> Stream.ofNullable(it.rejection(state))));
    }

    @Override
    public Stream<String> unusablePlaces() {
        return context.withoutInstance(environment().state().get()).map(RejectedValues::place);
    }

    @Override
    public boolean needsThisThread() {
        return context.creation() != null;
    }

    Set<ReloadFailure> failures() {
        return Stream.concat(context.failures(), settings.stream().flatMap(it -> Stream.ofNullable(it.failure())))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** From now on, nothing changes. */
    public synchronized void stop() {
        isUpdating = false;
        timer.shutdown();
        workers.shutdown();
        Stream.of(running, waiting).filter(Objects::nonNull).forEach(it -> it.complete(null));
    }

    public void destroyBeans() {
        stop();
        context.destroy();
    }
}
