package io.quarkiverse.raftconfig.it.live.beans;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.function.IntSupplier;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import io.quarkiverse.raftconfig.ConfigScoped;

/** The beans that {@code ScopeBenchmark} calls. */
final class Measured {
    private Measured() {
    }

    @Named("application")
    @ApplicationScoped
    static class OfApplication implements IntSupplier {
        private int value = 1;

        @Override
        public int getAsInt() {
            return value;
        }
    }

    @Named("config")
    @ConfigScoped
    static class OfConfig implements IntSupplier {
        private int value = 1;

        @Override
        public int getAsInt() {
            return value;
        }
    }

    @Named("counted")
    @ConfigScoped
    static class Counted implements IntSupplier {
        private int value = 1;

        @Override
        public int getAsInt() {
            return value;
        }

        @PreDestroy
        void close() {
            value = 0;
        }
    }

    @Named("intercepted")
    @ApplicationScoped
    @Passes
    static class Intercepted implements IntSupplier {
        private int value = 1;

        @Override
        public int getAsInt() {
            return value;
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Passes {
    }

    /** Does nothing: it shows what any interceptor costs. */
    @Passes
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    static class Passing {
        @AroundInvoke
        Object pass(InvocationContext call) throws Exception {
            return call.proceed();
        }
    }
}
