package io.quarkiverse.raftconfig.rest.runtime;

import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.rest.webhooks.AllowedHosts;
import io.quarkiverse.raftconfig.rest.webhooks.HttpWebhookSender;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookOperations;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookSettings;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;

/** Starts and stops the sending of webhooks with the application. A store without webhooks gets no thread for them. */
@Singleton
public class WebhookLifecycle {

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, task -> {
        Thread created = new Thread(task, "raft-config-webhooks");
        created.setDaemon(true);
        return created;
    }, new ThreadPoolExecutor.DiscardPolicy());

    @Produces
    @Singleton
    WebhookOperations operations(Node node, ConfigClient client) {
        WebhookSettings settings = settings();
        return WebhookOperations.start(node, client, settings,
                () -> new HttpWebhookSender(settings.hosts(), client.validator().encryption(), System.getenv()),
                (delay, task) -> {
                    var unused = thread.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
                });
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

    void start(@Observes StartupEvent started, Instance<WebhookOperations> operations) {
        RaftConfigHolder.ifMember(member -> {
            var unused = operations.get();
        });
    }

    void stop(@Observes ShutdownEvent stopping) {
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        thread.shutdown();
    }
}
