package io.quarkiverse.raftconfig.rest.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rest.RequestFilter;
import io.vertx.ext.web.RoutingContext;

/**
 * Exempts requests to this API from the filter of {@code quarkus-rest-csrf}: programs have no CSRF token, and
 * {@link RequestFilter} already rejects changes from pages of other sites.
 */
@Interceptor
@CsrfFilterExemption.Exempt
@Priority(Interceptor.Priority.LIBRARY_BEFORE)
public class CsrfFilterExemption {
    /** Marks that filter. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    public @interface Exempt {
    }

    @AroundInvoke
    @Nullable
    Object filter(InvocationContext invocation) throws Exception {
        boolean passed = Stream.of(invocation.getParameters())
                .anyMatch(it -> it instanceof RoutingContext request && RequestFilter.hasPassed(request));
        return passed ? null : invocation.proceed();
    }
}
