package io.quarkiverse.raftconfig.rest.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import io.quarkiverse.raftconfig.rest.access.AdminLogin;
import io.quarkus.security.identity.SecurityIdentity;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;

/**
 * Exempts a request with the password of {@code admin} from the login of the application, which may fail each request that
 * lacks its own credentials.
 */
@Interceptor
@AdminLoginExemption.Exempt
@Priority(Interceptor.Priority.LIBRARY_BEFORE)
public class AdminLoginExemption {
    /** Marks the method with which Quarkus asks the mechanisms of the application. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ ElementType.TYPE, ElementType.METHOD })
    public @interface Exempt {
    }

    @AroundInvoke
    Object authenticate(InvocationContext invocation) throws Exception {
        SecurityIdentity admin = AdminLogin.identityOf((RoutingContext) invocation.getParameters()[0]);
        return admin == null ? invocation.proceed() : Uni.createFrom().item(admin);
    }
}
