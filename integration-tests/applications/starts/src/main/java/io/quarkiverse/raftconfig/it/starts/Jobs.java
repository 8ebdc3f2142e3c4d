package io.quarkiverse.raftconfig.it.starts;

import jakarta.enterprise.context.ApplicationScoped;

import io.quarkus.cache.CacheResult;
import io.quarkus.scheduler.Scheduled;

/** Has schedules and a cache. */
@ApplicationScoped
public class Jobs {

    @Scheduled(identity = "report", cron = "{report.cron}", timeZone = "${report.zone:UTC}")
    void report() {
        // Only its schedule matters.
    }

    @Scheduled(identity = "sweep", every = "${sweep.minutes:5}m", delayed = "${sweep.delay:1h}")
    void sweep() {
        // Only its schedule matters.
    }

    @CacheResult(cacheName = "totals")
    public int total(int items) {
        return items;
    }
}
