package io.quarkiverse.raftconfig.rest.runtime;

import java.security.KeyStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.rest.webhooks.AllowedHosts;
import io.quarkiverse.raftconfig.rest.webhooks.HttpWebhookSender;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookOperations;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookSender;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookSettings;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;

/** Starts and stops the sending of webhooks with the application. A store without webhooks gets no thread for them. */
@Singleton
public class WebhookLifecycle {

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, task -> {
        Thread created = new Thread(task, "raft-config-webhooks");
        created.setDaemon(true);
        return created;
    }, new ThreadPoolExecutor.DiscardPolicy());

    /** The warm-up may create the operations before Quarkus has loaded its TLS configurations. Events wait for the start. */
    private final CompletableFuture<WebhookSender> sender = new CompletableFuture<>();

    @Produces
    @Singleton
    WebhookOperations operations(Node node, ConfigClient client) {
        return WebhookOperations.start(node, client, settings(),
                (webhook, event, timeout) -> sender.thenCompose(it -> it.send(webhook, event, timeout)),
                (delay, task) -> node.retrying(once -> {
                    var _ = thread.schedule(once, delay.toMillis(), TimeUnit.MILLISECONDS);
                }).execute(task));
    }

    private static WebhookSettings settings() {
        RaftConfigSettings.Webhooks webhooks = RaftConfigHolder.webhooks();
        try {
            return new WebhookSettings(new AllowedHosts(webhooks.hosts().orElse(List.of())), webhooks.consoleUrl().orElse(null),
                    RaftConfigHolder.storeName().orElse(null));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(e.getMessage());
        }
    }

    /** Like the clients of Quarkus, webhooks use the default TLS configuration unless their setting names another one. */
    private static Supplier<@Nullable KeyStore> privateAuthorities(TlsConfigurationRegistry tls) {
        String name = RaftConfigHolder.webhooks().tlsConfigurationName().orElse(null);
        Supplier<@Nullable KeyStore> authorities = () -> (name == null ? tls.getDefault() : tls.get(name))
                .map(TlsConfiguration::getTrustStore).orElse(null);
        if (name != null && authorities.get() == null) {
            throw new ConfigurationException("quarkus.raft-config.webhooks.tls-configuration-name is " + name
                    + ", but no TLS configuration of that name has a trust store. Set quarkus.tls." + name
                    + ".trust-store.pem.certs to the file of your certificate authority.");
        }
        return authorities;
    }

    void start(@Observes StartupEvent started, Instance<WebhookOperations> operations, Instance<ConfigClient> client,
            TlsConfigurationRegistry tls) {
        RaftConfigHolder.ifMember(member -> {
            sender.complete(new HttpWebhookSender(settings().hosts(), client.get().validator().encryption(), System.getenv(),
                    privateAuthorities(tls)));
            var _ = operations.get();
        });
    }

    void stop(@Observes ShutdownEvent stopping) {
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        thread.shutdown();
    }
}
