package io.quarkiverse.raftconfig.benchmarks;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbRaftStore;
import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.cluster.wire.http2.HttpPeerTransport;
import io.quarkiverse.raftconfig.cluster.wire.http2.PeerKeys;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftSettings;
import io.quarkiverse.raftconfig.raft.Role;

/**
 * Three nodes in this process, each with its own threads, its own directory on disk, and HTTP/2 to the others: what replicas
 * do for a write, without the application's HTTP around it.
 */
final class InProcessCluster implements AutoCloseable {
    private static final int SIZE = 3;
    private static final long TIMEOUT_MILLIS = 30_000;
    private static final String SECRET = "a secret that only these benchmarks have";

    private final List<Node> nodes = new ArrayList<>();

    private InProcessCluster() {
    }

    /**
     * @param directory empty, or not there yet
     * @param tls whether the nodes talk over TLS
     */
    static InProcessCluster start(Path directory, boolean tls) {
        return start(directory, tls, RaftSettings.DEFAULTS);
    }

    static InProcessCluster start(Path directory, boolean tls, RaftSettings raft) {
        SortedMap<NodeId, Integer> ports = new TreeMap<>();
        SortedMap<NodeId, String> members = new TreeMap<>();
        for (int port : Ports.free(SIZE)) {
            var id = new NodeId(Character.toString('a' + ports.size()));
            ports.put(id, port);
            members.put(id, "127.0.0.1:" + port);
        }
        var settings = new NodeSettings(raft, members, 10_000, 16 << 20, 1024, 10_000, 600_000,
                HistoryLimits.DEFAULTS, StoreLimits.DEFAULTS, new MembershipSettings(true, List.of(), null, 0, 0, 0),
                NodeSettings.SNAPSHOT_CHUNK_BYTES, NodeSettings.CHECK_MILLIS, true);
        var cluster = new InProcessCluster();
        try {
            ports.forEach((id, port) -> cluster.nodes.add(Node.start(id, port, directory, settings, tls)));
            for (Node node : cluster.nodes) {
                await(node.raft.caughtUp());
            }
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Writes through all nodes in turn. */
    CompletionStage<?> write(int writer, String name, String value) {
        return write(nodes.get(writer % SIZE), name, value);
    }

    Writers.Write throughLeader() {
        Node leader = node(Role.LEADER);
        return (writer, name, value) -> write(leader, name, value);
    }

    Writers.Write throughFollower() {
        Node follower = node(Role.FOLLOWER);
        return (writer, name, value) -> write(follower, name, value);
    }

    private Node node(Role role) {
        return nodes.stream().filter(node -> node.raft.status().role() == role).findFirst().orElseThrow();
    }

    private static CompletionStage<?> write(Node node, String name, String value) {
        var change = new Transaction.Change(name, value, Expectation.none());
        return node.raft.propose(new Transaction("", null, null, List.of(change)), TIMEOUT_MILLIS)
                .thenApply(outcome -> {
                    if (outcome instanceof Outcome.Applied applied) {
                        return applied;
                    }
                    throw new IllegalStateException("a write was refused: " + outcome);
                });
    }

    @Override
    public void close() {
        for (Node node : nodes) {
            await(node.raft.stop(TIMEOUT_MILLIS));
            node.loop.close();
        }
    }

    private static void await(CompletionStage<?> stage) {
        try {
            stage.toCompletableFuture().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the nodes started or stopped", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the nodes did not start or stop", e);
        }
    }

    private record Node(VertxLoop loop, RaftNode raft) {
        static Node start(NodeId id, int port, Path directory, NodeSettings settings, boolean tls) {
            var threads = new NodeThreads();
            var store = MapDbRaftStore.open(directory.resolve(id.value()), id, () -> id, threads.executors().files());
            var loop = new VertxLoop();
            var security = tls ? new PeerSecurity(SecretCredentials.of(SECRET, null, id), false) : PeerSecurity.NONE;
            var times = new WorkTimeMetrics();
            var transport = new HttpPeerTransport(loop,
                    WireSettings.of("127.0.0.1", port, settings.raft().heartbeatIntervalMillis(),
                            settings.raft().electionTimeoutMillis(), TimeLimits.PRODUCTION),
                    security, new PeerKeys(List.of()), times);
            return new Node(loop,
                    MemberFleet.start(settings, new RaftNode.Ports(loop, threads.executors(), store, transport, times),
                            new SecureRandom()).node());
        }
    }
}
