package io.quarkiverse.raftconfig.server;

import java.util.NoSuchElementException;
import java.util.regex.Pattern;

import jakarta.annotation.Priority;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.runtime.source.LiteralPasswords;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;

/**
 * Makes the passwords of the users and the secret of the OpenID client {@linkplain LiteralPasswords literal}. Also replaces the
 * error for a password that has an expression without a value. That of SmallRye Config names the expression, which may be a
 * part of the password.
 */
@Priority(Priorities.APPLICATION)
public final class StorePasswords implements ConfigSourceInterceptor {
    static final String USERS = "quarkus.security.users.embedded.users.";
    static final String CLIENT_SECRET = "quarkus.oidc.credentials.secret";

    private static final long serialVersionUID = 1L;
    private static final Pattern OF_USER = LiteralPasswords.spellings(USERS);
    private static final Pattern OF_CLIENT = LiteralPasswords.spellings(CLIENT_SECRET);

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        if (OF_CLIENT.matcher(name).matches()) {
            return LiteralPasswords.read(context, name);
        } else if (!OF_USER.matcher(name).lookingAt()) {
            return context.proceed(name);
        }
        ConfigValue password;
        try {
            password = LiteralPasswords.read(context, name);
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
                + "set. Set that variable. If the password itself has ${ in it, put it into a variable.");
    }
}
