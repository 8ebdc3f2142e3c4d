package io.quarkiverse.raftconfig.runtime.live;

import java.util.HashMap;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;

/**
 * Detects whether the current thread is creating a non-reloadable bean. Such a bean must not get the values of a trial, because
 * it would keep them after the trial has failed.
 * <p>
 * Interceptors would miss injections, private producers, and all beans of an application without the setting {@code live}. So
 * this looks at the call stack. That is slow, but it happens only for reads of tried values. Thread-safe.
 */
public final class NonReloadableCreationDetector {
    /**
     * By the class with which ArC creates it, whether a bean is non-reloadable. For a {@code @Dependent} one, its owner
     * decides.
     */
    private volatile @Nullable Map<Class<?>, Boolean> nonReloadable;

    /** Also true for other {@link KeptValueTracker}, such as a method with a cached result. */
    public boolean isOnThisThread() {
        ArcContainer container = Arc.container();
        if (container == null) {
            return false;
        }
        ConfigScopeContext scope = (ConfigScopeContext) container.getActiveContext(ConfigScoped.class);
        return (scope != null && scope.keptValueTracker().isOnThisThread()) || isOnStack(container, scope);
    }

    boolean isOnStack(ArcContainer container, @Nullable ConfigScopeContext scope) {
        Map<Class<?>, Boolean> known = nonReloadable;
        Map<Class<?>, Boolean> beans = known != null ? known : beansOf(container, scope);
        nonReloadable = beans;
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames
                        .filter(it -> beans.containsKey(it.getDeclaringClass()) && it.getMethodName().equals("create"))
                        .findFirst().map(it -> beans.get(it.getDeclaringClass())).orElse(false));
    }

    private static Map<Class<?>, Boolean> beansOf(ArcContainer container, @Nullable ConfigScopeContext scope) {
        Map<Class<?>, Boolean> beans = new HashMap<>();
        for (Bean<?> bean : container.beanManager().getBeans(Object.class, Any.Literal.INSTANCE)) {
            if (bean.getScope() != Dependent.class) {
                beans.put(bean.getClass(), bean.getScope() == ApplicationScoped.class || bean.getScope() == Singleton.class
                        || (scope != null && scope.nonReloadable().has(bean)));
            }
        }
        return beans;
    }
}
