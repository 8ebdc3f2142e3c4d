package io.quarkiverse.raftconfig.rest.http;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.cluster.node.Node;

/** Gives large requests 75 MiB, whatever the heap of the test is. That is room for two responses of 9 to 12 MB. */
public class SmallHeap {
    @Produces
    @Singleton
    MemoryBudget budget(Node node) {
        return new MemoryBudget(300 << 20, node.workers());
    }
}
