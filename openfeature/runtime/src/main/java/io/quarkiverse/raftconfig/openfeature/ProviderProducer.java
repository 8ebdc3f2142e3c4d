package io.quarkiverse.raftconfig.openfeature;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkus.arc.Arc;
import io.quarkus.arc.DefaultBean;
import io.quarkus.arc.ManagedContext;
import io.quarkus.runtime.BlockingOperationNotAllowedException;
import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.quarkus.security.identity.SecurityIdentity;

/** Creates the provider. That needs no node, so beans that are created before the node has started can inject it. */
public class ProviderProducer {

    @Produces
    @DefaultBean
    @Singleton
    FlagProvider provider(Instance<CurrentIdentityAssociation> security) {
        CurrentIdentityAssociation identities = security.isResolvable() ? security.get() : null;
        ManagedContext request = Arc.container().requestContext();
        return new FlagProvider(() -> identities != null && request.isActive() ? user(identities) : null);
    }

    private static @Nullable String user(CurrentIdentityAssociation identities) {
        try {
            SecurityIdentity identity = identities.getIdentity();
            return identity == null || identity.isAnonymous() ? null : identity.getPrincipal().getName();
        } catch (BlockingOperationNotAllowedException e) {
            // Without proactive authentication nobody has logged in yet, and an event loop can't wait for that.
            return null;
        }
    }
}
