package io.quarkiverse.raftconfig.server;

import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;

import io.quarkiverse.raftconfig.rest.access.PasswordSettings;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.identity.AuthenticationRequestContext;
import io.quarkus.security.identity.IdentityProvider;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.security.identity.request.UsernamePasswordAuthenticationRequest;
import io.smallrye.mutiny.Uni;

/**
 * Lets Quarkus check passwords on the event loop. Quarkus would change to a worker thread, because other realms ask a database.
 * The users of the store are in memory, so that change costs more than the check. Also rejects passwords that Java could not
 * decode.
 */
@Decorator
@Priority(0)
class PasswordLogin implements IdentityProvider<UsernamePasswordAuthenticationRequest> {
    private static final AuthenticationRequestContext ON_THIS_THREAD = check -> Uni.createFrom().item(check);

    private final IdentityProvider<UsernamePasswordAuthenticationRequest> users;

    @Inject
    PasswordLogin(@Delegate @Any IdentityProvider<UsernamePasswordAuthenticationRequest> users) {
        this.users = users;
    }

    @Override
    public Class<UsernamePasswordAuthenticationRequest> getRequestType() {
        return users.getRequestType();
    }

    @Override
    public Uni<SecurityIdentity> authenticate(UsernamePasswordAuthenticationRequest request,
            AuthenticationRequestContext context) {
        if (PasswordSettings.isUndecoded(new String(request.getPassword().getPassword()))) {
            return Uni.createFrom().failure(new AuthenticationFailedException());
        }
        return users.authenticate(request, ON_THIS_THREAD);
    }
}
