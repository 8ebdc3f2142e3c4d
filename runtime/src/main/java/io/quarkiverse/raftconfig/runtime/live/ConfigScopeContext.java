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
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.RecordedInputs;
import io.quarkiverse.raftconfig.runtime.usage.ReadTogether;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InjectableContext;
import io.smallrye.config.SmallRyeConfig;

/**
 * The CDI context of {@link ConfigScoped} beans. One {@link ReloadCycle} at a time replaces their instances in the background,
 * and publishes all new instances at once. So a caller of a bean that has an instance never waits.
 * <p>
 * The first instance of a bean is created as in any other scope, by its first caller. That does not wait for other beans: a
 * constructor may be waiting for this very thread.
 */
public final class ConfigScopeContext implements InjectableContext {
    private final ReplacedInstances replaced = new ReplacedInstances();
    private final NonReloadableBeans nonReloadable = new NonReloadableBeans();
    private final RunningCycles cycles = new RunningCycles();
    private volatile BeanFindings findings = BeanFindings.NONE;
    private final KeptValueTracker keptValueTracker = new KeptValueTracker(cycles, () -> findings);
    private final NonReloadableCreationDetector creationDetector = new NonReloadableCreationDetector();
    private final Map<Contextual<?>, Lock> firstCreations = new ConcurrentHashMap<>();
    /** Never changed after it was published. */
    private volatile Map<Contextual<?>, BeanSlot> slots = Map.of();
    /** The cycle that replaces instances now. */
    private volatile @Nullable ReloadCycle replacing;
    private volatile @Nullable ReloadEnvironment environment;
    private volatile Supplier<CompletableFuture<Void>> catchUp = () -> CompletableFuture.completedFuture(null);
    /** Guarded by this. */
    private boolean isDestroyed;

    public static ConfigScopeContext ofApplication() {
        return (ConfigScopeContext) Arc.container().getActiveContext(ConfigScoped.class);
    }

    /**
     * From now on, what a creation reads is recorded.
     *
     * @param catchUp begins a cycle in the background, and completes when it has ended
     */
    void use(ReloadEnvironment environment, Supplier<CompletableFuture<Void>> catchUp) {
        this.environment = environment;
        this.catchUp = catchUp;
    }

    /** ArC creates a context without arguments, and before the build knows these. So static initialization hands them over. */
    public void use(BeanFindings ofBuild) {
        findings = ofBuild;
    }

    boolean isOwned(Class<?> type) {
        return findings.ownedClasses().contains(type.getName());
    }

    /** What the build has found, and then what the live beans have looked up during their creation. */
    public Stream<ReadTogether> readTogether(Schema schema) {
        Stream<ReadTogether> declared = findings.readTogether().entrySet().stream().sorted(Map.Entry.comparingByKey())
                .map(place -> new ReadTogether(place.getKey(), name -> place.getValue().stream().anyMatch(
                        it -> it.equals(name) || (ParsedName.isBelow(it, name) && !schema.declarationsOf(name).isEmpty()))));
        Stream<ReadTogether> recorded = used().flatMap(
                it -> Stream.ofNullable(it.inputs)
                        .map(inputs -> new ReadTogether(BeanCreation.describe(it.bean), inputs::include)));
        return Stream.concat(declared, recorded.sorted(Comparator.comparing(ReadTogether::place)));
    }

    /** Called while {@code bean} is created. SmallRye Config lists names from a cache, so only the build can find that out. */
    void recordListing(InjectableBean<?> bean) {
        if (findings.listingBeans().contains(bean.getIdentifier())) {
            Objects.requireNonNull(environment).values().dependOnNamesBelow("");
        }
    }

    public NonReloadableBeans nonReloadable() {
        return nonReloadable;
    }

    /** Null until the configuration is complete. */
    public @Nullable ReloadEnvironment environment() {
        return environment;
    }

    KeptValueTracker keptValueTracker() {
        return keptValueTracker;
    }

    /**
     * Calls code whose result may keep the values that it sees. See {@link KeptValueTracker}.
     *
     * @param isDependent whether the result belongs to the bean that injects it
     */
    <T extends @Nullable Object> T runKeeping(String place, boolean isDependent, Callable<T> code) throws Exception {
        return Rehearsal.ofThisThread() != null || (isDependent && keptValueTracker.isInLiveCreation()) ? code.call()
                : keptValueTracker.runAs(place, code);
    }

    /**
     * The configuration for an injection that must get the held values.
     *
     * @param into the member that gets the value
     * @return null if the application's configuration has the right values for it
     */
    public @Nullable SmallRyeConfig heldConfig(Member into) {
        Rehearsal rehearsal = Rehearsal.ofThisThread();
        if (rehearsal != null) {
            return rehearsal.config();
        }
        ReloadEnvironment complete = environment;
        return complete == null ? null : complete.heldConfig(into, creation());
    }

    private void updateSoon() {
        var _ = catchUp.get();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> @Nullable T get(Contextual<T> bean) {
        Rehearsal rehearsal = Rehearsal.ofThisThread();
        if (rehearsal != null) {
            return (T) rehearsal.instanceOf((InjectableBean<?>) bean);
        } else if (nonReloadable.has(bean)) {
            return nonReloadable.get(bean);
        }
        ReloadCycle cycle = cycles.ofThisThread();
        BeanSlot slot = cycle == null ? slots.get(bean) : cycle.slotOf((InjectableBean<?>) bean);
        ReloadEnvironment complete = environment;
        if (slot != null && slot.used() != null && complete != null && slot.used().hasTriedValues(complete.state())
                && wouldBeKept(slot.used())) {
            slot = untried(slot.used(), complete);
        }
        if (slot != null && keptValueTracker.isRunning() && slot.used() != null && keptValueTracker.called(slot.used())) {
            // The names are held now, and a reload may have replaced that instance meanwhile.
            updateSoon();
        }
        return slot == null ? null : (T) slot.handOut();
    }

    /**
     * A cached method keeps only the values of beans that {@link BeanCreation#canBeKept}. Its calls of a REST client, for
     * instance, are part of the trial.
     */
    private boolean wouldBeKept(BeanCreation called) {
        return (called.canBeKept() && keptValueTracker.isOnThisThread()) || creationDetector.isOnStack(Arc.container(), this);
    }

    /** An instance with the stored values. It is destroyed like one that was replaced. */
    private BeanSlot untried(BeanCreation tried, ReloadEnvironment from) {
        BeanSlot slot = tried.untried;
        if (slot == null || slot.used() == null || slot.used().calls.isDestroyed()
                || slot.used().differsIn(from.state().get().committed().seen())) {
            ReloadCycle cycle = ReloadCycle.ofUntriedInstance(tried.bean, slots, from);
            slot = Objects.requireNonNull(cycles.run(cycle).get(tried.bean));
            Stream.ofNullable(slot.used()).forEach(it -> it.takeOverChanges(tried, cycle.state()));
            cycle.created().forEach(replaced::add);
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
        return nonReloadable.has(bean) ? nonReloadable.require(bean) : require(bean);
    }

    /** @throws RuntimeException of its creation, if the bean has no instance and can't get one */
    <T> T require(Contextual<T> bean) {
        createFirst((InjectableBean<?>) bean);
        T instance = get(bean);
        if (instance == null) {
            throw slots.getOrDefault(bean, BeanSlot.EMPTY).missing();
        }
        return instance;
    }

    /** Tries to create an instance on this thread, unless the bean has one. */
    void createFirst(InjectableBean<?> bean) {
        Lock lock = firstCreations.computeIfAbsent(bean, it -> new ReentrantLock());
        lock.lock();
        try {
            if (cycles.ofThisThread() != null ? get(bean) == null : used(bean).isEmpty()) {
                ReloadCycle cycle = ReloadCycle.ofFirstInstance(bean, slots, environment);
                publish(cycle, cycles.run(cycle));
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
     * @param begun the cycle to continue, from {@link #giveUpSlowCycle}; null for a new one
     * @return false if the cycle was given up
     */
    boolean update(@Nullable ReloadCycle begun) {
        ReloadEnvironment from = Objects.requireNonNull(environment);
        for (ReloadCycle cycle = begun != null ? begun : ReloadCycle.ofChange(slots, from);; cycle = ReloadCycle.ofChange(slots,
                from)) {
            replacing = cycle;
            Map<Contextual<?>, BeanSlot> result;
            try {
                result = cycles.run(cycle);
            } catch (CancellationException e) {
                return false;
            }
            replacing = null;
            if (!cycle.isSpoiledBy(from.state().get())) {
                publish(cycle, result);
                return true;
            }
            cycle.created().forEach(replaced::add);
        }
    }

    private void publish(ReloadCycle cycle, Map<Contextual<?>, BeanSlot> result) {
        if (!merge(cycle, result)) {
            cycle.created().forEach(BeanCreation::destroy);
        }
    }

    /** False if the application has stopped, and no caller waits for the result. */
    private synchronized boolean merge(ReloadCycle cycle, Map<Contextual<?>, BeanSlot> result) {
        if (isDestroyed && !cycle.isOfFirstInstance()) {
            return false;
        }
        Map<Contextual<?>, BeanSlot> before = slots;
        Map<Contextual<?>, BeanSlot> after = new HashMap<>(before);
        List<BeanCreation> unused = new ArrayList<>(cycle.created());
        result.forEach((bean, slot) -> {
            BeanSlot old = before.getOrDefault(bean, BeanSlot.EMPTY);
            // If another thread has given the bean an instance meanwhile, that one stays.
            if (old.used() == cycle.slotBefore(bean).used()) {
                after.put(bean, slot);
                unused.remove(slot.used());
                if (old.used() != null && old.used() != slot.used()) {
                    unused.add(old.used());
                    old.used().replaceWith(slot.used());
                }
                if (old.used() != null && slot.used() == null) {
                    RaftConfigLog.LOG.instanceLost(Objects.requireNonNull(slot.failed()).failure().toString());
                }
            }
        });
        slots = after;
        unused.forEach(replaced::add);
        StateWithTrial state = cycle.state();
        after.forEach((bean, slot) -> {
            ReloadFailure failure = slot.failure();
            if (failure != null && state != null && failure != before.getOrDefault(bean, BeanSlot.EMPTY).failure()) {
                failure.log(state);
            }
        });
        return true;
    }

    /** Called once a second. See {@link ReloadCycle#giveUp}. */
    @Nullable
    ReloadCycle giveUpSlowCycle() {
        ReloadCycle cycle = replacing;
        return cycle == null ? null : cycle.giveUp(Objects.requireNonNull(environment).state().get());
    }

    /** Called once a second. Returns whether it is time to repeat a creation that has failed. */
    boolean countDownToRetries() {
        List<BeanSlot.Failed> failures = slots.values().stream().filter(it -> it.failure() != null)
                .map(it -> Objects.requireNonNull(it.failed())).toList();
        failures.forEach(it -> it.secondsLeft().updateAndGet(left -> Math.max(0, left - 1)));
        return failures.stream().anyMatch(BeanSlot.Failed::isDue);
    }

    /** Called once a second. Returns the replaced instances that can be destroyed now. */
    List<BeanCreation> takeUnused() {
        return replaced.takeUnused(used());
    }

    /** Whether one of the methods that are called once a second may have something to do. */
    boolean hasWork() {
        return !replaced.isEmpty() || failures().findAny().isPresent();
    }

    private Stream<BeanCreation> used() {
        return slots.values().stream().flatMap(it -> Stream.ofNullable(it.used()));
    }

    Optional<BeanCreation> used(Contextual<?> bean) {
        return Optional.ofNullable(slots.getOrDefault(bean, BeanSlot.EMPTY).used());
    }

    Stream<RecordedInputs> inputs(Predicate<BeanCreation> which) {
        return used().filter(which).flatMap(it -> Stream.ofNullable(it.inputs));
    }

    Stream<ReloadFailure> failures() {
        return slots.values().stream().flatMap(it -> Stream.ofNullable(it.failure()));
    }

    Stream<RejectedValues> rejections(StateWithTrial state) {
        return slots.values().stream().flatMap(it -> Stream.ofNullable(it.rejection(state)));
    }

    Stream<RejectedValues> withoutInstance(StateWithTrial state) {
        return slots.values().stream().filter(it -> it.used() == null).flatMap(it -> Stream.ofNullable(it.rejection(state)));
    }

    /** The bean that this thread creates now; null if there is none. */
    public @Nullable InjectableBean<?> beanInCreation() {
        BeanCreation creation = creation();
        return creation == null ? null : creation.bean;
    }

    @Nullable
    BeanCreation creation() {
        return cycles.creation();
    }

    /** Describes the bean whose instance is being replaced now. */
    public String creating() {
        ReloadCycle cycle = replacing;
        BeanCreation creation = cycle == null ? null : cycle.creation();
        return creation == null ? "beans" : BeanCreation.describe(creation.bean);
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
        nonReloadable.destroy();
        List<BeanCreation> all = Stream.concat(used(), replaced.take(it -> true).stream())
                .sorted(Comparator.comparing((BeanCreation it) -> !BeanCreation.isRestClient(it.bean))
                        .thenComparingLong(BeanCreation::order)
                        .reversed())
                .toList();
        all.forEach(BeanCreation::destroy);
        synchronized (this) {
            Map<Contextual<?>, BeanSlot> left = new HashMap<>(slots);
            // A mapping has nothing to close, and a new one might fail with the present values.
            all.stream().filter(it -> !BeanCreation.isMapping(it.bean)).forEach(it -> left.remove(it.bean));
            slots = left;
        }
    }

    /** Returns when the bean has a new instance, or has failed to get one. The old one is destroyed as after a change. */
    @Override
    public void destroy(Contextual<?> bean) {
        if (nonReloadable.has(bean)) {
            nonReloadable.destroy(bean);
            return;
        }
        BeanCreation used = slots.getOrDefault(bean, BeanSlot.EMPTY).used();
        if (used != null) {
            used.isDiscarded = true;
            CompletableFuture<Void> done = catchUp.get();
            if (cycles.ofThisThread() == null) {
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
        Map<InjectableBean<?>, Object> instances = nonReloadable.instances();
        used().forEach(it -> instances.put(it.bean, Objects.requireNonNull(it.instance())));
        return () -> instances;
    }
}
