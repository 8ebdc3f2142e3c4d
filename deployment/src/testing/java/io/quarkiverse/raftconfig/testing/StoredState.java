package io.quarkiverse.raftconfig.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbRaftStore;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.StorageId;

/** Creates data directories like those of an earlier run. */
public final class StoredState {
    private StoredState() {
    }

    /** The path of a new directory that does not exist yet. */
    public static Path newDirectory() {
        try {
            Files.createDirectories(Path.of("target"));
            return Files.createTempDirectory(Path.of("target"), "stored-").resolve("node").toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Writes the committed log of a node to {@code directory}.
     *
     * @param others the other voters of its cluster
     */
    public static void write(Path directory, String nodeId, List<String> others, Map<String, String> properties) {
        ExecutorService files = Executors.newSingleThreadExecutor();
        try (MapDbRaftStore store = MapDbRaftStore.open(directory, new NodeId(nodeId), () -> new NodeId(nodeId), files)) {
            TreeSet<ReplicaId> voters = new TreeSet<>();
            voters.add(store.identity().replica());
            others.forEach(other -> voters.add(new ReplicaId(new NodeId(other), new StorageId(7, other.hashCode()))));
            List<Entry> log = new ArrayList<>();
            log.add(new Entry(new Position(1, 1),
                    new Payload.MembershipChange(Membership.of(voters, new TreeMap<>()))));
            new TreeMap<>(properties).forEach((name, value) -> log.add(command(log.size() + 1, name, value)));
            store.persist(new StoreWrite(new HardState(1, null), log, log.size(), new ClusterId(1, 2), null));
        } finally {
            files.shutdown();
        }
    }

    private static Entry command(int index, String name, String value) {
        Transaction transaction = new Transaction(new Transaction.Stamp(index, 10, 1000), "test", null, null,
                List.of(new Transaction.Change(name, value, Expectation.none())));
        return new Entry(new Position(index, 1), new Payload.Command(Bytes.wrap(TransactionCodec.encode(transaction))));
    }
}
