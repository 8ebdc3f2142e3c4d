package io.quarkiverse.raftconfig.runtime.live;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.CreationException;
import jakarta.enterprise.inject.Intercepted;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundConstruct;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import org.jspecify.annotations.Nullable;

/**
 * Marks code that may keep the values it reads until a restart: producers, and methods with {@code @CacheResult}. The build
 * adds it, so that {@link KeptValueTracker} sees when such code runs.
 */
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
public @interface MayKeepValues {
    /** The code, for people. */
    @Nonbinding
    String place() default "";

    /** Whether the result belongs to the bean that injects it. If that bean is live, so is the result. */
    @Nonbinding
    boolean dependent() default false;

    /** The same for the creation of a bean. It needs no subclass. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface WhenCreated {
    }

    /** It runs last, so that it only sees the calls that a cache passes on. */
    @MayKeepValues
    @Interceptor
    @Priority(Integer.MAX_VALUE)
    class OfMethod {
        @AroundInvoke
        @Nullable
        Object note(InvocationContext call) throws Exception {
            MayKeepValues binding = call.getInterceptorBinding(MayKeepValues.class);
            return ConfigScopeContext.ofApplication().runKeeping(binding.place(), binding.dependent(), call::proceed);
        }
    }

    @WhenCreated
    @Interceptor
    @Priority(Integer.MAX_VALUE)
    class OfCreation {
        private final Bean<?> bean;

        OfCreation(@Intercepted Bean<?> bean) {
            this.bean = bean;
        }

        @AroundConstruct
        void construct(InvocationContext call) {
            if (isShared()) {
                // Its injections and initializers come after the constructor, and can't be intercepted.
                ConfigScopeContext.ofApplication().keptValueTracker().creationBegins(bean);
            }
            try {
                proceed(call);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                // As ArC does for a constructor without an interceptor.
                throw new CreationException(e);
            }
        }

        @PostConstruct
        void initialize(InvocationContext call) throws Exception {
            try {
                proceed(call);
            } finally {
                if (isShared()) {
                    ConfigScopeContext.ofApplication().keptValueTracker().creationEnds(bean);
                }
            }
        }

        private boolean isShared() {
            return bean.getScope() == ApplicationScoped.class || bean.getScope() == Singleton.class;
        }

        private void proceed(InvocationContext call) throws Exception {
            if (bean.getScope() == Dependent.class) {
                ConfigScopeContext.ofApplication().runKeeping(bean.getBeanClass().getName(), true, call::proceed);
            } else {
                call.proceed();
            }
        }
    }
}
