package io.quarkiverse.raftconfig.runtime.live;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import org.jspecify.annotations.Nullable;

/** The build adds it to {@code @ConfigScoped} classes with {@code @PreDestroy}, which must wait for calls in progress. */
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
public @interface CountsCalls {
    /** Each instance of a bean has its own, which is created with it. It runs outside of retries and transactions. */
    @CountsCalls
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    class Counter {
        private final CallsInProgress calls;

        Counter() {
            BeanCreation creation = ConfigScopeContext.ofApplication().creation();
            calls = creation == null ? new CallsInProgress(null) : creation.calls;
            calls.markCounted();
        }

        @AroundInvoke
        @Nullable
        Object count(InvocationContext call) throws Exception {
            return calls.count(call);
        }
    }
}
