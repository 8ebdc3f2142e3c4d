package io.quarkiverse.raftconfig.runtime;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkus.runtime.StartupEvent;

/** Lets planned changes begin once the application can check them. Only the leader executes them. */
@Singleton
public class PlannedChangeLifecycle {
    private final Instance<ConfigClient> client;

    @Inject
    public PlannedChangeLifecycle(Instance<ConfigClient> client) {
        this.client = client;
    }

    void begin(@Observes StartupEvent started) {
        RaftConfigHolder.ifMember(_ -> RaftConfigHolder.running().letPlansBegin(() -> client.get().writer()));
    }
}
