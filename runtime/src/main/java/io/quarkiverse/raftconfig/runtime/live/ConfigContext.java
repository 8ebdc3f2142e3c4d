package io.quarkiverse.raftconfig.runtime.live;

import java.lang.annotation.Annotation;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;

import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.SeenState;
import io.quarkiverse.raftconfig.runtime.source.Inputs;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InjectableContext;
import io.smallrye.config.SmallRyeConfig;

/**
 * The instances of {@link ConfigScoped} beans. One {@link Round} at a time replaces them in the background, and publishes all
 * of its instances with one write. So a caller of a bean that has an instance never waits.
 * <p>
 * The first instance of a bean is created as in any other scope, by its first caller. That does not wait for other beans: a
 * constructor may be waiting for this very thread.
 */
public final class ConfigContext implements InjectableContext {
    private static final ThreadLocal<@Nullable Round> OF_THREAD = new ThreadLocal<>();

    private final Replaced replaced = new Replaced();
    private final StayingBeans staying = new StayingBeans();
    private final LastingCode lastingCode = new LastingCode(this);
    private final LastingCreations lastingCreations = new LastingCreations();
    private final Map<Contextual<?>, Lock> firstCreations = new ConcurrentHashMap<>();
    /** How many threads run a round. Usually none does, and a call does not need {@link #OF_THREAD}. */
    private final AtomicInteger rounds = new AtomicInteger();
    /** Never changed after it was published. */
    private volatile Map<Contextual<?>, Slot> slots = Map.of();
    /** The round that replaces instances now. */
    private volatile @Nullable Round replacing;
    private volatile @Nullable LiveConfig config;
    private volatile Supplier<CompletableFuture<Void>> catchUp = () -> CompletableFuture.completedFuture(null);
    private volatile Set<String> listingBeans = Set.of();
    /** Guarded by this. */
    private boolean isDestroyed;

    public static ConfigContext ofApplication() {
        return (ConfigContext) Arc.container().getActiveContext(ConfigScoped.class);
    }

    /**
     * From now on, what a creation reads is recorded.
     *
     * @param rounds begins a round in the background, and completes when it has ended
     */
    void use(LiveConfig config, Supplier<CompletableFuture<Void>> rounds) {
        this.config = config;
        catchUp = rounds;
    }

    /** @param identifiers of the beans whose creation lists the names of the configuration */
    public void listNames(Set<String> identifiers) {
        listingBeans = identifiers;
    }

    /** @param packages of the application's own classes. {@code keptBy} names those rather than a library */
    public void setApplicationPackages(Set<String> packages) {
        lastingCode.setApplicationPackages(packages);
    }

    /** See {@link LastingCode#holdFromTheStart}. */
    public void holdFromTheStart(Map<String, List<String>> prefixesByPlace) {
        lastingCode.holdFromTheStart(prefixesByPlace);
    }

    /** Called while {@code bean} is created. SmallRye Config lists names from a cache, so only the build can find that out. */
    void recordListing(InjectableBean<?> bean) {
        if (listingBeans.contains(bean.getIdentifier())) {
            Objects.requireNonNull(config).values().dependOnNamesBelow("");
        }
    }

    public StayingBeans staying() {
        return staying;
    }

    /** Null until the configuration is complete. */
    public @Nullable LiveConfig config() {
        return config;
    }

    LastingCode lastingCode() {
        return lastingCode;
    }

    /**
     * Calls code whose result may keep the values that it sees. See {@link LastingCode}.
     *
     * @param isDependent whether the result belongs to the bean that injects it
     */
    <T extends @Nullable Object> T copying(String place, boolean isDependent, Callable<T> code) throws Exception {
        return isDependent && lastingCode.isInLiveCreation() ? code.call() : lastingCode.runAs(place, code);
    }

    /**
     * The configuration for an injection that must get the held values.
     *
     * @param into the member that gets the value
     * @return null if the application's configuration has the right values for it
     */
    public @Nullable SmallRyeConfig heldConfig(Member into) {
        LiveConfig complete = config;
        return complete == null ? null : complete.heldConfig(into, creation());
    }

    void updateSoon() {
        var unused = catchUp.get();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> @Nullable T get(Contextual<T> bean) {
        if (staying.has(bean)) {
            return staying.get(bean);
        }
        Round round = round();
        Slot slot = round == null ? slots.get(bean) : round.slotOf((InjectableBean<?>) bean);
        LiveConfig complete = config;
        if (slot != null && slot.used() != null && complete != null && slot.used().hasTriedValues(complete.state())
                && wouldBeKept(slot.used())) {
            slot = untried(slot.used(), complete);
        }
        if (slot != null && lastingCode.isRunning() && slot.used() != null) {
            lastingCode.called(slot.used());
        }
        return slot == null ? null : (T) slot.handOut();
    }

    /** A cached method keeps only what counts as a copy. Its calls of a REST client, for instance, are part of the trial. */
    private boolean wouldBeKept(Creation called) {
        return (called.canBeCopied() && lastingCode.isOnThisThread()) || lastingCreations.isOnStack(Arc.container(), this);
    }

    /** An instance with the stored values. It is destroyed like one that was replaced. */
    private Slot untried(Creation tried, LiveConfig from) {
        Slot slot = tried.untried;
        if (slot == null || slot.used() == null || slot.used().calls.isDestroyed()
                || slot.used().differsIn(from.state().get().committed().seen())) {
            Round round = Round.ofUntriedInstance(tried.bean, slots, from);
            slot = Objects.requireNonNull(run(round).get(tried.bean));
            round.created().forEach(replaced::add);
            tried.untried = slot;
            updateSoon();
        }
        if (slot.used() == null) {
            throw slot.missing();
        }
        return slot;
    }

    @Override
    public <T> T get(Contextual<T> bean, CreationalContext<T> unused) {
        return staying.has(bean) ? staying.require(bean) : require(bean);
    }

    /** @throws RuntimeException of its creation, if the bean has no instance and can't get one */
    <T> T require(Contextual<T> bean) {
        createFirst((InjectableBean<?>) bean);
        T instance = get(bean);
        if (instance == null) {
            throw slots.getOrDefault(bean, Slot.EMPTY).missing();
        }
        return instance;
    }

    /** Tries to create an instance on this thread, unless the bean has one. */
    void createFirst(InjectableBean<?> bean) {
        Lock lock = firstCreations.computeIfAbsent(bean, it -> new ReentrantLock());
        lock.lock();
        try {
            if (round() != null ? get(bean) == null : used(bean).isEmpty()) {
                Round round = Round.ofFirstInstance(bean, slots, config);
                publish(round, run(round));
                // A change may have come while the bean had no slot.
                updateSoon();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Replaces the instances that the newest state has outdated. Called by one thread at a time.
     *
     * @param begun the round to continue, from {@link #giveUpSlowRound}; null for a new one
     * @return false if the round was given up
     */
    boolean update(@Nullable Round begun) {
        LiveConfig from = Objects.requireNonNull(config);
        for (Round round = begun != null ? begun : Round.ofChange(slots, from);; round = Round.ofChange(slots, from)) {
            replacing = round;
            Map<Contextual<?>, Slot> result;
            try {
                result = run(round);
            } catch (CancellationException e) {
                return false;
            }
            replacing = null;
            if (!round.isSpoiledBy(from.state().get())) {
                publish(round, result);
                return true;
            }
            round.created().forEach(replaced::add);
        }
    }

    private Map<Contextual<?>, Slot> run(Round round) {
        Round outer = OF_THREAD.get();
        OF_THREAD.set(round);
        rounds.incrementAndGet();
        try {
            return round.run();
        } finally {
            rounds.decrementAndGet();
            if (outer == null) {
                OF_THREAD.remove();
            } else {
                OF_THREAD.set(outer);
            }
        }
    }

    private @Nullable Round round() {
        return rounds.get() == 0 ? null : OF_THREAD.get();
    }

    private void publish(Round round, Map<Contextual<?>, Slot> result) {
        if (!merge(round, result)) {
            round.created().forEach(Creation::destroy);
        }
    }

    /** False if the application has stopped, and no caller waits for the result. */
    private synchronized boolean merge(Round round, Map<Contextual<?>, Slot> result) {
        if (isDestroyed && !round.isOfFirstInstance()) {
            return false;
        }
        Map<Contextual<?>, Slot> before = slots;
        Map<Contextual<?>, Slot> after = new HashMap<>(before);
        List<Creation> unused = new ArrayList<>(round.created());
        result.forEach((bean, slot) -> {
            Slot old = before.getOrDefault(bean, Slot.EMPTY);
            // If another thread has given the bean an instance meanwhile, that one stays.
            if (old.used() == round.slotBefore(bean).used()) {
                after.put(bean, slot);
                unused.remove(slot.used());
                if (old.used() != null && old.used() != slot.used()) {
                    unused.add(old.used());
                }
                if (old.used() != null && slot.used() == null) {
                    RaftConfigLog.LOG.instanceLost(Objects.requireNonNull(slot.failed()).failure().toString());
                }
            }
        });
        slots = after;
        unused.forEach(replaced::add);
        SeenState state = round.state();
        after.forEach((bean, slot) -> {
            Failure failure = slot.failure();
            if (failure != null && state != null && failure != before.getOrDefault(bean, Slot.EMPTY).failure()) {
                failure.log(state);
            }
        });
        return true;
    }

    /** Called once a second. See {@link Round#giveUp}. */
    @Nullable
    Round giveUpSlowRound() {
        Round round = replacing;
        return round == null ? null : round.giveUp(Objects.requireNonNull(config).state().get());
    }

    /** Called once a second. Returns whether it is time to repeat a creation that has failed. */
    boolean countDownToRetries() {
        List<Slot.Failed> failures = slots.values().stream().filter(it -> it.failure() != null)
                .map(it -> Objects.requireNonNull(it.failed())).toList();
        failures.forEach(it -> it.secondsLeft().updateAndGet(left -> Math.max(0, left - 1)));
        return failures.stream().anyMatch(Slot.Failed::isDue);
    }

    /** Called once a second. Returns the replaced instances that can be destroyed now. */
    List<Creation> takeUnused() {
        return replaced.takeUnused(used());
    }

    /** Whether one of the methods that are called once a second may have something to do. */
    boolean hasWork() {
        return !replaced.isEmpty() || failures().findAny().isPresent();
    }

    private Stream<Creation> used() {
        return slots.values().stream().flatMap(it -> Stream.ofNullable(it.used()));
    }

    Optional<Creation> used(Contextual<?> bean) {
        return Optional.ofNullable(slots.getOrDefault(bean, Slot.EMPTY).used());
    }

    Stream<Inputs> inputs(Predicate<Creation> which) {
        return used().filter(which).flatMap(it -> Stream.ofNullable(it.inputs));
    }

    Stream<Failure> failures() {
        return slots.values().stream().flatMap(it -> Stream.ofNullable(it.failure()));
    }

    Stream<RejectedValues> rejections(SeenState state) {
        return slots.values().stream().flatMap(it -> Stream.ofNullable(it.rejection(state)));
    }

    /** The bean that this thread creates now; null if there is none. */
    public @Nullable InjectableBean<?> beanInCreation() {
        Creation creation = creation();
        return creation == null ? null : creation.bean;
    }

    @Nullable
    Creation creation() {
        Round round = round();
        return round == null ? null : round.creation();
    }

    /** Describes the bean whose instance is being replaced now. */
    public String creating() {
        Round round = replacing;
        Creation creation = round == null ? null : round.creation();
        return creation == null ? "beans" : Creation.describe(creation.bean);
    }

    /**
     * Destroys each instance before those that it was made from. REST clients come last, because a {@code @PreDestroy} method
     * may call one.
     * <p>
     * ArC destroys the {@code @Singleton} beans after that. As with {@code @ApplicationScoped}, a bean that they call then gets
     * a new instance, which is never destroyed.
     */
    @Override
    public void destroy() {
        synchronized (this) {
            isDestroyed = true;
        }
        staying.destroy();
        List<Creation> all = Stream.concat(used(), replaced.take(it -> true).stream())
                .sorted(Comparator.comparing((Creation it) -> !Creation.isRestClient(it.bean)).thenComparing(Creation::order)
                        .reversed())
                .toList();
        all.forEach(Creation::destroy);
        synchronized (this) {
            Map<Contextual<?>, Slot> left = new HashMap<>(slots);
            // A mapping has nothing to close, and a new one might fail with the present values.
            all.stream().filter(it -> !Creation.isMapping(it.bean)).forEach(it -> left.remove(it.bean));
            slots = left;
        }
    }

    /** Returns when the bean has a new instance, or has failed to get one. The old one is destroyed as after a change. */
    @Override
    public void destroy(Contextual<?> bean) {
        if (staying.has(bean)) {
            staying.destroy(bean);
            return;
        }
        Creation used = slots.getOrDefault(bean, Slot.EMPTY).used();
        if (used != null) {
            used.isDiscarded = true;
            CompletableFuture<Void> done = catchUp.get();
            if (round() == null) {
                done.join();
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
        Map<InjectableBean<?>, Object> instances = staying.instances();
        used().forEach(it -> instances.put(it.bean, Objects.requireNonNull(it.instance())));
        return () -> instances;
    }
}
