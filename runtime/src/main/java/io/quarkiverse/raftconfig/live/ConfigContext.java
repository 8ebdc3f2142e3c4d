package io.quarkiverse.raftconfig.live;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.CreationException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.source.Inputs;
import io.quarkiverse.raftconfig.state.SeenState;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InjectableContext;

/**
 * The instances of {@link ConfigScoped} beans. Each {@link Round} publishes all of its instances with one write. A caller of a
 * bean that has an instance never waits.
 */
public final class ConfigContext implements InjectableContext {
    /** How long a caller of a bean without an instance waits for another thread. */
    private static final int WAIT_SECONDS_MAX = 60;

    /** Not a lock, because another thread can continue a round. */
    private final Semaphore turn = new Semaphore(1);
    private final Replaced replaced = new Replaced();
    /** Never changed after it was published. */
    private volatile Map<Contextual<?>, Slot> slots = Map.of();
    private volatile @Nullable Round round;
    private volatile boolean isInBackground;
    
    private volatile @Nullable RunningConfig sources;
    /** Begins a round in the background. Null during the start: then rounds run on the threads of their callers. */
    private volatile @Nullable Supplier<CompletableFuture<Void>> background;
    /** Beans without an instance, which the next round in the background tries to create. */
    private final Set<InjectableBean<?>> wanted = ConcurrentHashMap.newKeySet();

    public static ConfigContext ofApplication() {
        return (ConfigContext) Arc.container().getActiveContext(ConfigScoped.class);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> @Nullable T get(Contextual<T> bean) {
        Round running = round;
        if (running != null && running.isOnThisThread()) {
            return (T) running.instanceOf((InjectableBean<?>) bean);
        }
        Slot slot = slots.get(bean);
        return slot == null ? null : (T) slot.instance();
    }

    /** As with another scope, a call of a bean without an instance waits for an attempt to create one. */
    @Override
    public <T> T get(Contextual<T> bean, CreationalContext<T> unused) {
        if (get(bean) == null) {
            create(List.of((InjectableBean<?>) bean), WAIT_SECONDS_MAX);
        }
        T instance = get(bean);
        if (instance == null) {
            throw slots.getOrDefault(bean, Slot.EMPTY).missing();
        }
        return instance;
    }

    /** The bean that this thread creates now; null if there is none. */
    public @Nullable InjectableBean<?> beanInCreation() {
        Creation creation = creation();
        return creation == null ? null : creation.bean;
    }

    @Nullable
    Creation creation() {
        Round running = round;
        return running != null && running.isOnThisThread() ? running.creation() : null;
    }

    /** From now on, what a creation reads is recorded. */
    void useSources(RunningConfig its) {
        sources = its;
    }

    /** Null until the configuration is complete. */
    public @Nullable RunningConfig sources() {
        return sources;
    }

    /**
     * Tries to create those of {@code beans} that have no instance.
     *
     * @param seconds how long to wait for another thread
     */
    void create(Collection<InjectableBean<?>> beans, int seconds) {
        Supplier<CompletableFuture<Void>> catchUp = background;
        if (catchUp != null) {
            wanted.addAll(beans);
            catchUp.get().copy().completeOnTimeout(null, seconds, TimeUnit.SECONDS).join();
            return;
        } else if (!takeTurn(seconds)) {
            throw new CreationException("A @ConfigScoped bean was not created within " + seconds + " seconds, because another "
                    + "thread is still creating " + creating() + ". Check whether that constructor waits for this thread.");
        }
        try {
            Round now = new Round(slots, sources, beans);
            round = now;
            publish(now.run(), now.state());
        } finally {
            endTurn();
        }
    }

    private boolean takeTurn(int seconds) {
        try {
            return turn.tryAcquire() || turn.tryAcquire(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void endTurn() {
        round = null;
        isInBackground = false;
        turn.release();
    }

    /**
     * Ends the start. From now on, all rounds run in the background.
     *
     * @param catchUp begins such a round, and completes when it has ended
     * @throws RuntimeException of the first of {@code required} that could not be created
     */
    void start(Collection<InjectableBean<?>> required, Supplier<CompletableFuture<Void>> catchUp) {
        create(required, WAIT_SECONDS_MAX);
        for (InjectableBean<?> bean : required) {
            if (get(bean) == null) {
                throw slots.getOrDefault(bean, Slot.EMPTY).missing();
            }
        }
        background = catchUp;
    }

    /**
     * Replaces the instances that the newest state has outdated.
     *
     * @param begun the round to continue, from {@link #giveUpSlowRound}; null for a new one
     * @return false if the round was given up
     */
    boolean follow(@Nullable Round begun) {
        RunningConfig from = Objects.requireNonNull(sources);
        if (begun == null) {
            turn.acquireUninterruptibly();
        }
        boolean hasTurn = true;
        try {
            for (Round now = begun;; now = null) {
                now = now != null ? now : new Round(slots, from, List.copyOf(wanted));
                round = now;
                isInBackground = true;
                Map<Contextual<?>, Slot> result = now.run();
                if (!now.isSpoiledBy(from.state().get())) {
                    now.wanted().forEach(wanted::remove);
                    publish(result, now.state());
                    return true;
                }
                now.created().forEach(replaced::add);
            }
        } catch (CancellationException e) {
            hasTurn = false;
            return false;
        } finally {
            if (hasTurn) {
                endTurn();
            }
        }
    }

    private void publish(Map<Contextual<?>, Slot> after, @Nullable SeenState state) {
        Map<Contextual<?>, Slot> before = slots;
        slots = after;
        before.forEach((bean, old) -> {
            Slot slot = Objects.requireNonNull(after.get(bean));
            Stale stale = slot.stale();
            if (old.used() != null && old.used() != slot.used()) {
                replaced.add(old.used());
            } else if (stale != null && stale != old.stale() && state != null) {
                stale.log(state);
            }
        });
    }

    /** Called once a second. See {@link Round#giveUp}. */
    @Nullable
    Round giveUpSlowRound() {
        Round running = round;
        Round next = running == null || !isInBackground ? null : running.giveUp(Objects.requireNonNull(sources).state().get());
        if (next != null) {
            round = next;
        }
        return next;
    }

    /** Called once a second. Returns whether it is time to repeat a creation that has failed. */
    boolean countDownToRetries() {
        return slots.values().stream().filter(it -> it.stale() != null).map(it -> Objects.requireNonNull(it.failed()))
                .filter(it -> it.secondsLeft().updateAndGet(left -> Math.max(0, left - 1)) == 0 && it.isDue(false)).count() > 0;
    }

    /** Called once a second. Returns the replaced instances that can be destroyed now. */
    List<Creation> takeUnused() {
        return replaced.takeUnused(used());
    }

    /** Whether one of the methods that are called once a second may have something to do. */
    boolean hasWork() {
        return round != null || !replaced.isEmpty() || stale().findAny().isPresent();
    }

    private Stream<Creation> used() {
        return slots.values().stream().flatMap(it -> Stream.ofNullable(it.used()));
    }

    Stream<Inputs> inputs() {
        return used().flatMap(it -> Stream.ofNullable(it.inputs));
    }

    Stream<Stale> stale() {
        return slots.values().stream().flatMap(it -> Stream.ofNullable(it.stale()));
    }

    /** Describes the bean that is being created now, by any thread. */
    public String creating() {
        Round running = round;
        Creation creation = running == null ? null : running.creation();
        return creation == null ? "beans" : Creation.describe(creation.bean);
    }

    /** Destroys each instance before those that it was made from. */
    @Override
    public void destroy() {
        Stream.concat(used(), replaced.take(it -> true).stream()).sorted(Comparator.comparing(Creation::order).reversed())
                .forEach(Creation::destroy);
    }

    /** Returns when the bean has a new instance, or has failed to get one. The old one is destroyed as after a change. */
    @Override
    public void destroy(Contextual<?> bean) {
        Creation used = slots.getOrDefault(bean, Slot.EMPTY).used();
        if (used != null) {
            used.isDiscarded = true;
            if (creation() == null) {
                create(List.of(used.bean), WAIT_SECONDS_MAX);
            }
        }
    }

    @Override
    public Class<? extends Annotation> getScope() {
        return ConfigScoped.class;
    }

    @Override
    public boolean isActive() {
        return true;
    }

    @Override
    public ContextState getState() {
        Map<InjectableBean<?>, Object> instances = new HashMap<>();
        used().forEach(it -> instances.put(it.bean, Objects.requireNonNull(it.instance())));
        return () -> instances;
    }
}
