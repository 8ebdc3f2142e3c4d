package io.quarkiverse.raftconfig.runtime;

import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Destroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig.Live;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;

/**
 * Starts and stops {@link ReloadScheduler}. Only an application with {@code @ConfigScoped} or the setting {@code live} has it.
 */
@Singleton
public class LiveLifecycle {
    private final ReloadScheduler updates;

    LiveLifecycle(ReloadScheduler updates) {
        this.updates = updates;
    }

    void watchStart(@Observes @Priority(Integer.MIN_VALUE) StartupEvent event, RaftConfigBuildTimeConfig config) {
        RaftConfigHolder.ifRunning(start -> updates.startsOnThisThread(start.reloadEnvironment(), config.live().isPresent()));
    }

    /** After the scheduler has started. */
    void begin(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) StartupEvent event, RaftConfigBuildTimeConfig config,
            Provider<LiveComponentRegistry> components) {
        RaftConfigHolder.ifRunning(start -> {
            updates.begin(start.reloadEnvironment(), config.makesLive(Live.MAPPINGS));
            components.get().add(updates);
        });
    }

    /** Before {@link ConfigEvents}: if this fails, the start counts as failed. The live filters are called in between. */
    void complete(@Observes @Priority(Integer.MAX_VALUE - 2) StartupEvent event) {
        RaftConfigHolder.ifRunning(start -> updates.complete(!hasRandomPort()));
    }

    /** Such a port is not known yet. A client may have it in its address, and has always been created later. */
    private static boolean hasRandomPort() {
        String prefix = LaunchMode.current() == LaunchMode.TEST ? "test-" : "";
        return Stream.of("http.%sport", "http.%sssl-port", "management.%sport").map(it -> "quarkus." + it.formatted(prefix))
                .anyMatch(it -> ConfigProvider.getConfig().getOptionalValue(it, Integer.class).orElse(1) <= 0);
    }

    void stop(@Observes @Priority(1) ShutdownEvent event) {
        updates.stop();
    }

    /** What these beans own may still call {@code @ApplicationScoped} beans when it is destroyed. */
    void destroyNonReloadable(@Observes @Priority(Integer.MAX_VALUE) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        ConfigScopeContext.ofApplication().nonReloadable().destroyInstances();
    }

    /** ArC does not destroy the contexts of extensions. This comes late, because other beans may use these until their end. */
    void destroy(@Observes @Destroyed(ApplicationScoped.class) Object event) {
        updates.destroyBeans();
    }
}
