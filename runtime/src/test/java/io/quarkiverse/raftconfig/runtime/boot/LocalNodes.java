package io.quarkiverse.raftconfig.runtime.boot;

import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkus.runtime.LaunchMode;

/** The members {@code a}, {@code b} and {@code c}, over real sockets and real directories; and who pretends to be one. */
final class LocalNodes implements AutoCloseable {
    static final String SECRET = "a secret that only the nodes of this test have";

    private static final List<String> MEMBERS = List.of("a", "b", "c");

    private final Path parent;
    private final String host;
    private final SortedMap<String, EmbeddedNode> nodes = new TreeMap<>();
    private final SortedMap<String, Integer> ports = new TreeMap<>();
    /** Short, because some tests wait for an election. So a stall of the machine may cause one at any time. */
    private String electionTimeout = "1s";

    /** @param others have a port and a directory too */
    LocalNodes(Path parent, String... others) {
        this("127.0.0.1", parent, others);
    }

    /** @param host the {@code peer.host} of all: 127.0.0.1, or ::1 with brackets or without */
    LocalNodes(String host, Path parent, String... others) {
        this.parent = parent;
        this.host = host;
        Stream.concat(MEMBERS.stream(), Stream.of(others)).forEach(name -> ports.put(name, Ports.free()));
    }

    /** Raises the election timeout, so that a stall of the machine causes no election. */
    LocalNodes toleratingStalls() {
        electionTimeout = "10s";
        return this;
    }

    /** All members at once: founding needs all. */
    void found() throws Exception {
        var starters = Executors.newFixedThreadPool(MEMBERS.size());
        try {
            Map<String, CompletableFuture<EmbeddedNode>> starts = new TreeMap<>();
            for (String name : MEMBERS) {
                starts.put(name, CompletableFuture.supplyAsync(() -> begin(name, name, members()), starters));
            }
            for (var start : starts.entrySet()) {
                nodes.put(start.getKey(), start.getValue().get(60, TimeUnit.SECONDS));
            }
        } finally {
            starters.shutdown();
        }
    }

    /**
     * Starts these members at once, as in production, and waits until each has started or failed.
     *
     * @param others the further settings of each
     * @return the message of each start that has failed
     */
    SortedMap<String, String> startInProduction(Map<String, Map<String, String>> others) {
        Map<String, CompletableFuture<EmbeddedNode>> starts = new TreeMap<>();
        others.forEach((name, own) -> {
            Map<String, String> settings = new HashMap<>(members());
            settings.put("peer.secret", SECRET);
            settings.putAll(own);
            starts.put(name, CompletableFuture.supplyAsync(() -> begin(LaunchMode.NORMAL, name, name, settings),
                    task -> new Thread(task).start()));
        });
        SortedMap<String, String> failures = new TreeMap<>();
        starts.forEach((name, start) -> {
            try {
                nodes.put(name, start.join());
            } catch (CompletionException e) {
                failures.put(name, String.valueOf(e.getMessage()));
            }
        });
        return failures;
    }

    void start(String name) {
        startAs(name, name, Map.of());
    }

    /** @param name of the process, its port and its directory */
    void startAs(String nodeId, String name, Map<String, String> others) {
        Map<String, String> settings = new HashMap<>(members());
        settings.putAll(others);
        nodes.put(name, begin(nodeId, name, settings));
    }

    /** As in production, on the data of an earlier start, and with other settings. */
    void startInProduction(String name, Map<String, String> others) {
        Map<String, String> settings = new HashMap<>(others);
        settings.put("peer.insecure", "true");
        nodes.put(name, begin(LaunchMode.NORMAL, name, name, settings));
    }

    /** On the data of an earlier start, and with other settings. */
    void start(String name, Map<String, String> others) {
        nodes.put(name, begin(name, name, others));
    }

    /** Without a list of members: a cluster of one. */
    void startAlone(String name) {
        nodes.put(name, begin(name, name, Map.of()));
    }

    /** Without a list of members; it asks {@code other} to take it in, and this waits until that is done. */
    void startJoiner(String name, String other) throws Exception {
        add(name, beginJoiner(name, other));
    }

    /** The same without waiting: {@link #add} does. */
    CompletableFuture<EmbeddedNode> beginJoiner(String name, String other) {
        return CompletableFuture.supplyAsync(() -> begin(name, name, Map.of("join", address(other))));
    }

    void add(String name, CompletableFuture<EmbeddedNode> starting) throws Exception {
        nodes.put(name, starting.get(60, TimeUnit.SECONDS));
    }

    String address(String name) {
        int port = Objects.requireNonNull(ports.get(name), name);
        return host.contains(":") ? "[::1]:" + port : host + ":" + port;
    }

    private Map<String, String> members() {
        return Map.of("members",
                MEMBERS.stream().map(member -> member + "=" + address(member)).collect(Collectors.joining(",")));
    }

    private EmbeddedNode begin(String nodeId, String name, Map<String, String> others) {
        return begin(LaunchMode.TEST, nodeId, name, others);
    }

    private EmbeddedNode begin(LaunchMode launchMode, String nodeId, String name, Map<String, String> others) {
        Map<String, String> settings = new HashMap<>(Map.of("node-id", nodeId, "data-dir", directory(name).toString(),
                "peer.host", host, "peer.port", String.valueOf(ports.get(name))));
        settings.put("election-timeout", electionTimeout);
        settings.putAll(others);
        return StartSequence.startNode(TestSettings.patient(launchMode, settings));
    }

    void stop(String name) {
        node(name).close();
        nodes.remove(name);
    }

    @Override
    public void close() {
        nodes.values().forEach(EmbeddedNode::close);
    }

    Path directory(String name) {
        return parent.resolve(name);
    }

    MemberStatus status(String name) {
        return member(name).status();
    }

    Node raft(String name) {
        return node(name).node();
    }

    MemberNode member(String name) {
        return (MemberNode) raft(name);
    }

    long revision(String name) {
        return node(name).node().state().revision();
    }

    /** Whether that node shows what was written last. */
    boolean shows(String name, String value) {
        var property = node(name).node().state().find("greeting");
        return property != null && property.value().equals(value);
    }

    /** Through any node, once there is a leader. The key lets it be applied once, however often it is sent. */
    void write(String through, String value) {
        Transaction transaction = new Transaction("test", null, UUID.randomUUID().toString(),
                List.of(new Transaction.Change("greeting", value, Expectation.none())));
        await().atMost(Duration.ofSeconds(60)).ignoreExceptionsMatching(LocalNodes::isRefusal)
                .until(() -> node(through).node().propose(transaction, 5000).toCompletableFuture().get(60,
                        TimeUnit.SECONDS) instanceof Outcome.Applied);
    }

    /** Asks again after an election, and while a new member has not connected. */
    void changeMembers(String through, SortedMap<NodeId, WantedMember> members) {
        await().atMost(ONE_MINUTE).ignoreExceptionsMatching(LocalNodes::isRefusal).until(() -> member(through)
                .askLeader(new PeerRequest.ChangeMembership(5_000,
                        new MembershipRequest(status(through).membershipIndex(), members)))
                .toCompletableFuture().get(60, TimeUnit.SECONDS) != null);
    }

    /** The leader that this node knows, once it knows one. */
    String leader(String name) {
        return Objects.requireNonNull(await().atMost(ONE_MINUTE).until(() -> status(name).leader(), Objects::nonNull)).value();
    }

    private static boolean isRefusal(Throwable failure) {
        return failure instanceof TimeoutException
                || (failure instanceof ExecutionException && failure.getCause() instanceof RequestFailedException);
    }

    EmbeddedNode node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }
}
