package io.quarkiverse.raftconfig.server;

import java.util.NoSuchElementException;

import jakarta.annotation.Priority;

import org.jspecify.annotations.Nullable;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;

/**
 * Replaces the error for a password that has an expression without a value. That of SmallRye Config names the expression,
 * which is a part of the password.
 */
@Priority(Priorities.APPLICATION)
public final class PasswordErrors implements ConfigSourceInterceptor {
    static final String USERS = "quarkus.security.users.embedded.users.";

    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        if (!name.startsWith(USERS)) {
            return context.proceed(name);
        }
        ConfigValue password;
        try {
            password = context.proceed(name);
        } catch (NoSuchElementException | IllegalArgumentException e) {
            // Without the cause, whose message has that part too.
            throw unreadable(name);
        }
        if (password != null && password.hasProblems()) {
            throw unreadable(name);
        }
        return password;
    }

    private static ConfigurationException unreadable(String name) {
        return new ConfigurationException("The store does not start, because " + name + " refers to a variable that is not "
                + "set. Set that variable. If the password itself has ${ in it, write $${ there, or choose another password.");
    }
}
