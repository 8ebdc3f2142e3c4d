package io.quarkiverse.raftconfig.openfeature;

import java.util.HashMap;
import java.util.Map;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.OpenFeatureAPI;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkus.arc.Arc;
import io.quarkus.arc.DefaultBean;
import io.quarkus.arc.ManagedContext;
import io.quarkus.runtime.BlockingOperationNotAllowedException;
import io.quarkus.runtime.Startup;
import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.quarkus.security.identity.SecurityIdentity;

/** Makes {@link FlagProvider} the default provider of OpenFeature while the application runs. */
@Singleton
@Startup(Interceptor.Priority.PLATFORM_BEFORE)
public class OpenFeatureBeans {
    private final OpenFeatureAPI api = OpenFeatureAPI.getInstance();
    private final FlagProvider provider;
    private boolean stopped;

    OpenFeatureBeans(Instance<CurrentIdentityAssociation> security) {
        CurrentIdentityAssociation identities = security.isResolvable() ? security.get() : null;
        ManagedContext request = Arc.container().requestContext();
        provider = new FlagProvider(() -> identities != null && request.isActive() ? user(identities) : null);
    }

    @PostConstruct
    void start() {
        Config config = ConfigProvider.getConfig();
        if (RaftConfigHolder.isRunning()) {
            RaftConfigHolder.liveValues().keepReading(FlagProvider.PREFIX, () -> read(config));
        } else {
            read(config);
        }
        api.setProviderAndWait(provider);
    }

    /** The node stops later, and may still see a change. */
    @PreDestroy
    synchronized void stop() {
        stopped = true;
        api.shutdown();
    }

    /** Has a proxy, so beans that are created before the node has started can inject it. */
    @Produces
    @DefaultBean
    @ApplicationScoped
    Client client() {
        return api.getClient();
    }

    private synchronized void read(Config config) {
        if (stopped) {
            return;
        }
        Map<String, String> texts = new HashMap<>();
        for (String name : config.getPropertyNames()) {
            String text = name.startsWith(FlagProvider.PREFIX) ? config.getConfigValue(name).getValue() : null;
            if (text != null && !text.isEmpty()) {
                texts.put(name.substring(FlagProvider.PREFIX.length()), text);
            }
        }
        provider.update(texts);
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
