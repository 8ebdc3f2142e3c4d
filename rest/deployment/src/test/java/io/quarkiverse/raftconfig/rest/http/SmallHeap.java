package io.quarkiverse.raftconfig.rest.http;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Gives large requests 75 MiB, whatever the heap of the test is. That is room for two responses of 9 to 12 MB. */
public class SmallHeap {
    @Produces
    @Singleton
    MemoryBudget budget() {
        return new MemoryBudget(300 << 20);
    }
}
