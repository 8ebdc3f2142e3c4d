package io.quarkiverse.raftconfig.runtime.live;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.CreationException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.source.RecordedInputs;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.smallrye.config.SmallRyeConfig;

/**
 * Creates beans on one thread with values that are not stored, and discards them. Meanwhile it stands in for
 * {@link ConfigScopeContext} on that thread, so the scope neither gives out nor records anything.
 */
final class Rehearsal {

    private static final ScopedValue<Rehearsal> OF_THREAD = ScopedValue.newInstance();
    /** Usually no thread rehearses, and a call of a bean does not need {@link #OF_THREAD}. */
    private static final AtomicInteger THREADS = new AtomicInteger();

    private final ConfigScopeContext context;
    private final ReloadEnvironment environment;
    private final HypotheticalState state;
    private final boolean listsNames;
    private final Map<InjectableBean<?>, Mapping> mappings = new HashMap<>();
    /** Of the bean that is being created. */
    private final List<RecordedInputs> inputsOfMappings = new ArrayList<>();
    private @Nullable Set<String> names;
    private @Nullable SmallRyeConfig config;

    /**
     * @param reason why the creation has failed, without a value; null if it has succeeded
     * @param own what the bean has read itself
     * @param inputs the same, and what its mappings have read
     */
    record Result(@Nullable String reason, RecordedInputs own, List<RecordedInputs> inputs) {
    }

    private record Mapping(Object instance, RecordedInputs inputs) {
    }

    /** @param listsNames false to use the names that the configuration has cached, which is much quicker */
    Rehearsal(ConfigScopeContext context, ReloadEnvironment environment, HypotheticalState state, boolean listsNames) {
        this.context = context;
        this.environment = environment;
        this.state = state;
        this.listsNames = listsNames;
    }

    static @Nullable Rehearsal ofThisThread() {
        return THREADS.get() != 0 && OF_THREAD.isBound() ? OF_THREAD.get() : null;
    }

    Result create(InjectableBean<?> bean) {
        RecordedInputs own = newInputs();
        String reason = null;
        inputsOfMappings.clear();
        THREADS.incrementAndGet();
        try {
            ScopedValue.where(OF_THREAD, this).run(() -> own.rehearse(state, () -> createAndDestroy(bean)));
        } catch (Throwable e) {
            // Generated code also throws checked exceptions.
            reason = ReloadFailure.reason(e);
        } finally {
            THREADS.decrementAndGet();
        }
        List<RecordedInputs> inputs = new ArrayList<>(inputsOfMappings);
        inputs.add(own);
        return new Result(reason, own, inputs);
    }

    private RecordedInputs newInputs() {
        return new RecordedInputs(environment.source(), newest -> newest);
    }

    /** The bean has no {@code @PreDestroy} method, but a library may have given it a handle. */
    private static <T> T createAndDestroy(InjectableBean<T> bean) {
        CreationalContext<T> dependents = Arc.container().beanManager().createCreationalContext(bean);
        try {
            return bean.create(dependents);
        } finally {
            dependents.release();
        }
    }

    /** What the bean that is being created gets from the scope. Besides mappings, that is only the bean of a producer. */
    Object instanceOf(InjectableBean<?> bean) {
        if (BeanCreation.isMapping(bean)) {
            Mapping mapping = mappings.get(bean);
            if (mapping == null) {
                mapping = mappingOf(bean);
                mappings.put(bean, mapping);
            }
            if (!inputsOfMappings.contains(mapping.inputs)) {
                inputsOfMappings.add(mapping.inputs);
            }
            return mapping.instance;
        }
        Object present = context.nonReloadable().has(bean) ? context.nonReloadable().get(bean)
                : context.used(bean).map(BeanCreation::instance).orElse(null);
        if (present == null) {
            throw new CreationException(BeanCreation.describe(bean) + " has no instance, and a rehearsal creates none");
        }
        return present;
    }

    private Mapping mappingOf(InjectableBean<?> bean) {
        BeanCreation used = context.used(bean).orElse(null);
        if (used != null && used.inputs != null && !used.inputs.differFrom(state)) {
            return new Mapping(Objects.requireNonNull(used.instance()), used.inputs);
        }
        RecordedInputs inputs = newInputs();
        // Before the creation, which may fail.
        inputsOfMappings.add(inputs);
        return new Mapping(inputs.rehearse(state, () -> createAndDestroy(bean)), inputs);
    }

    /** As {@link ReloadEnvironment#mapped}. */
    Object mapped(Class<?> type, String prefix) {
        return listsNames ? environment.values().mapped(type, prefix, names()) : environment.values().mapped(type, prefix);
    }

    /** As {@link ConfigScopeContext#heldConfig}. A rehearsal holds no name, because a restart does not. */
    @Nullable
    SmallRyeConfig config() {
        if (listsNames && config == null) {
            config = environment.values().configWith(names(), null);
        }
        return config;
    }

    private Set<String> names() {
        if (names == null) {
            names = environment.held().namesIn(state);
        }
        return names;
    }
}
