package io.quarkiverse.raftconfig.runtime.live;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.enterprise.inject.spi.Bean;

import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.RecordedInputs;
import io.quarkiverse.raftconfig.runtime.usage.KeptValues;
import io.quarkus.arc.ClientProxy;
import io.quarkus.arc.InjectableBean;
import io.quarkus.runtime.Application;

/**
 * Detects code that may keep a live value until a restart: the start of the application, and methods with
 * {@link MayKeepValues}. Each call from such code to a live mapping or bean is recorded as {@link KeptValues}, so that a write
 * can report who still has the old value. Thread-safe.
 * <p>
 * The build knows which code that is, and which methods of mappings it calls directly. These names are held from the start, on
 * all instances alike. Other calls count when they happen, such as those in lambdas. {@link CallSites} knows what a call can
 * keep.
 */
final class KeptValueTracker {
    /** Not a scoped value, because a creation begins in one call of an interceptor and ends in another. */
    private static final ThreadLocal<@Nullable Keeper> OF_THREAD = new ThreadLocal<>();

    private final RunningCycles cycles;
    private final Supplier<BeanFindings> findings;
    /** The number of threads in such code, plus one during the start. While it is 0, a call checks nothing else. */
    private final AtomicInteger keepers = new AtomicInteger(1);
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private volatile boolean isStarting = true;
    /** Null before the first observer of the start: until then, the application has no threads of its own. */
    private volatile @Nullable Thread starter;
    /** Null until the beans have instances whose inputs are known. */
    private volatile @Nullable ReloadEnvironment begunWith;

    /**
     * @param during the live creation in progress when the code began. Calls by a later one are its inputs, not kept values
     * @param creator null unless the code is the creation of a bean: then the class with which ArC creates it
     * @param outer the code that has called this one
     */
    private record Keeper(String place, @Nullable BeanCreation during, @Nullable Class<?> creator, @Nullable Keeper outer) {
    }

    /**
     * @param prefixes as {@link CallSites#keptPrefixes}
     * @param isEarly as {@link BeanCreation#isEarly}, for the instance that was called
     */
    private record Call(String place, InjectableBean<?> bean, List<String> prefixes, boolean isEarly) {
    }

    KeptValueTracker(RunningCycles cycles, Supplier<BeanFindings> findings) {
        this.cycles = cycles;
        this.findings = findings;
    }

    /**
     * Called by the thread of the start, before its first observer.
     *
     * @param allReads whether such code also keeps what it reads from the configuration itself
     */
    void startsOnThisThread(ReloadEnvironment environment, boolean allReads) {
        starter = Thread.currentThread();
        Map<String, String> lookedUp = environment.schema().placesOfUnknownLifetime();
        environment.reads().onRead(name -> {
            String place = lookedUp.containsKey(name) ? lookedUp.get(name) : allReads && isRunning() ? place() : null;
            if (place != null && !environment.readers().isKeptByRead(name) && !isCreatingProxy()) {
                StateWithTrial now = environment.state().get();
                StateWithTrial seen = now.hasTrial() && environment.source().runsKeepingCode() ? now.committed().seen() : now;
                environment.readers().addRead(name, kept(place, name::equals, seen.hypothetical(), environment));
            }
        });
    }

    /**
     * Hands over the calls so far, and from now on each new one.
     *
     * @param instances returns the instance that a bean has now
     */
    void begin(ReloadEnvironment environment, Function<InjectableBean<?>, Optional<BeanCreation>> instances) {
        begunWith = environment;
        HypotheticalState atStart = environment.held().atStart();
        Map<String, List<String>> knownCalls = new TreeMap<>(findings.get().heldFromTheStart());
        // Such code has run already, and has not seen the stored values.
        calls.stream().filter(Call::isEarly).map(Call::place).forEach(knownCalls::remove);
        knownCalls.forEach((place, prefixes) -> environment.readers().addCall(new KeptValues(place,
                name -> prefixes.contains(name) || (isBelow(prefixes, name)
                        && environment.schema().declarationsOf(name).stream()
                                .anyMatch(it -> it.mapped() || prefixes.contains(Schema.withoutWildcards(it.name())))),
                atStart, atStart, true)));
        calls.forEach(call -> instances.apply(call.bean).ifPresent(used -> add(call, used, true, environment)));
    }

    void startHasEnded() {
        isStarting = false;
        keepers.decrementAndGet();
    }

    /** Runs {@code code}, and records each live value that it gets as kept by {@code place}. */
    <T extends @Nullable Object> T runAs(String place, Callable<T> code) throws Exception {
        Keeper outer = OF_THREAD.get();
        enter(new Keeper(place, cycles.creation(), null, outer));
        try {
            return code.call();
        } finally {
            enter(outer);
        }
    }

    /**
     * This thread begins to create {@code bean}. Until {@link #creationEnds}, the values that it gets count as kept by that
     * bean.
     */
    void creationBegins(Bean<?> bean) {
        enter(new Keeper(bean.getBeanClass().getName(), cycles.creation(), bean.getClass(), OF_THREAD.get()));
    }

    void creationEnds(Bean<?> bean) {
        for (Keeper keeper = OF_THREAD.get(); keeper != null; keeper = keeper.outer) {
            if (keeper.creator == bean.getClass()) {
                enter(keeper.outer);
                return;
            }
        }
    }

    private void enter(@Nullable Keeper next) {
        boolean wasKeeping = OF_THREAD.get() != null;
        if (next == null) {
            OF_THREAD.remove();
        } else {
            OF_THREAD.set(next);
        }
        keepers.addAndGet((next == null ? 0 : 1) - (wasKeeping ? 1 : 0));
    }

    /** ArC calls no interceptor if an injection fails. Only the stack shows that such a creation has ended. */
    private @Nullable Keeper current() {
        Keeper keeper = OF_THREAD.get();
        while (keeper != null && keeper.creator != null && !isOnStack(keeper.creator)) {
            keeper = keeper.outer;
        }
        enter(keeper);
        return keeper;
    }

    private static boolean isOnStack(Class<?> type) {
        return stack().walk(frames -> frames.anyMatch(it -> it.getDeclaringClass() == type));
    }

    /** Whether this thread creates a live bean, and no code that keeps values has begun since. */
    boolean isInLiveCreation() {
        return cycles.creation() != null && place() == null;
    }

    /** False if no thread runs such code. */
    boolean isRunning() {
        return keepers.get() > 0;
    }

    boolean isOnThisThread() {
        return isRunning() && place() != null;
    }

    /**
     * This thread is about to call the instance of {@code used}.
     *
     * @return whether the call has handed over further kept values
     */
    boolean called(BeanCreation used) {
        String place = used.canBeKept() ? place() : null;
        List<String> prefixes = place == null ? List.of() : CallSites.keptPrefixes(used, findings.get().narrowCalls());
        if (place == null || prefixes.isEmpty()) {
            return false;
        }
        Call call = new Call(place, used.bean, prefixes, used.isEarly);
        ReloadEnvironment environment = calls.add(call) ? begunWith : null;
        if (environment != null) {
            add(call, used, false, environment);
        }
        return environment != null;
    }

    private @Nullable String place() {
        BeanCreation during = cycles.creation();
        Keeper current = current();
        if (current != null && current.during == during) {
            return current.place;
        }
        return during == null && isOfStart() ? caller() + " during the start" : null;
    }

    private boolean isOfStart() {
        Thread thread = starter;
        return isStarting && (thread == null || thread == Thread.currentThread());
    }

    /** The innermost method of the application. If only libraries are at work, the method that has asked for the value. */
    private String caller() {
        // Only the classes of the JDK have a module.
        return firstCaller(type -> findings.get().applicationPackages().contains(type.getPackageName()))
                .or(() -> firstCaller(type -> !type.getModule().isNamed())).orElse("a call");
    }

    /** Among the methods between the start of Quarkus and the proxy or configuration that was called. */
    private static Optional<String> firstCaller(Predicate<Class<?>> which) {
        return stack().walk(frames -> frames.dropWhile(it -> !givesValues(it))
                .takeWhile(it -> it.getDeclaringClass() != Application.class)
                .filter(it -> !givesValues(it) && which.test(it.getDeclaringClass()))
                .map(it -> it.getClassName() + "#" + it.getMethodName() + "()").findFirst());
    }

    private static boolean givesValues(StackFrame frame) {
        return isOfProxy(frame) || Config.class.isAssignableFrom(frame.getDeclaringClass());
    }

    private static boolean isBelow(List<String> prefixes, String name) {
        return prefixes.stream().anyMatch(it -> ParsedName.isBelow(it, name));
    }

    /** A proxy runs the constructor of its bean, and never uses the result. That of a REST client creates its filters. */
    static boolean isCreatingProxy() {
        return stack().walk(frames -> frames.anyMatch(KeptValueTracker::constructsProxy));
    }

    static boolean constructsProxy(StackFrame frame) {
        return isOfProxy(frame) && frame.getMethodName().equals("<init>");
    }

    private static StackWalker stack() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    }

    private static boolean isOfProxy(StackFrame frame) {
        return ClientProxy.class.isAssignableFrom(frame.getDeclaringClass());
    }

    /** @param hadValuesOfStart whether the call went to an earlier instance, which had the values of the start */
    private void add(Call call, BeanCreation used, boolean hadValuesOfStart, ReloadEnvironment environment) {
        List<RecordedInputs> inputs = madeFrom(used).flatMap(it -> Stream.ofNullable(it.inputs)).toList();
        HypotheticalState seen = hadValuesOfStart || used.inputs == null ? environment.held().atStart() : used.inputs.state();
        String place = BeanCreation.isMapping(call.bean) ? call.place
                : call.place + ", which has called " + BeanCreation.describe(call.bean);
        Predicate<String> names = name -> isBelow(call.prefixes, name) && inputs.stream()
                .anyMatch(it -> it.include(name) || (it.lists(name) && environment.schema().mayBeElement(name)));
        if (call.isEarly) {
            environment.readers().addEarlyCall(place, names);
        } else {
            environment.readers().addCall(kept(place, names, seen, environment));
        }
    }

    private static Stream<BeanCreation> madeFrom(BeanCreation creation) {
        return Stream.concat(Stream.of(creation), creation.dependencies()
                .filter(BeanCreation::canBeKept).flatMap(KeptValueTracker::madeFrom));
    }

    private KeptValues kept(String place, Predicate<String> names, HypotheticalState seen, ReloadEnvironment environment) {
        StateWithTrial now = environment.state().get();
        // Other beans must not keep a tried value.
        return new KeptValues(place, names, seen, now.hasTrial() ? now.committed().after(List.of()) : seen, isOfStart());
    }
}
