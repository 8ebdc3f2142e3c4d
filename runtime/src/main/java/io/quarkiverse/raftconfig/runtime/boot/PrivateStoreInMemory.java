package io.quarkiverse.raftconfig.runtime.boot;

import java.security.SecureRandom;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.MemoryRaftStore;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.StorageId;
import io.quarkus.runtime.LaunchMode;

/** Opens the private store of an application without MapDB. Each test start gets an empty one, and dev mode keeps its own. */
final class PrivateStoreInMemory {
    /** This class outlives a reload of the application. */
    private static @Nullable MemoryRaftStore ofDevMode;

    private PrivateStoreInMemory() {
    }

    /** @param name of the node, if the store is new */
    static synchronized MemoryRaftStore open(LaunchMode launchMode, Supplier<NodeId> name) {
        if (launchMode != LaunchMode.DEVELOPMENT) {
            return empty(name.get());
        }
        ofDevMode = ofDevMode == null ? empty(name.get()) : ofDevMode.reopen();
        return ofDevMode;
    }

    private static MemoryRaftStore empty(NodeId name) {
        SecureRandom random = new SecureRandom();
        return new MemoryRaftStore(name, new StorageId(random.nextLong(), random.nextLong()));
    }
}
