package io.quarkiverse.raftconfig.it.console;

import io.quarkus.scheduler.Scheduled;

/** Gives the application a schedule, which the console shows. */
public class Inventory {
    @Scheduled(every = "${warehouse.count-every:12h}")
    void count() {
        // Only the schedule matters.
    }
}
