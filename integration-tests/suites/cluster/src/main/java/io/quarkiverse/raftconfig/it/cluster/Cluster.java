package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.http.Reply;

/** Replicas that name each other as members. */
public final class Cluster implements AutoCloseable {
    /** Generous: several JVMs start at once on the few cores of a build machine. */
    public static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    /**
     * Several of these fit on a build machine beside a test. Without the size of the metaspace, the first requests for members
     * load so many classes that the whole heap is collected.
     */
    public static final List<String> SMALL_JVM = List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-XX:MetaspaceSize=128m");

    private final List<Replica> replicas;

    private Cluster(List<Replica> replicas) {
        this.replicas = List.copyOf(replicas);
    }

    /**
     * A cluster that is not started yet.
     *
     * @param app the jar of the packaged application, or its native executable
     * @param directory for data and logs; emptied first
     * @param jvmOptions of each replica
     * @param httpPorts one for each replica, which are called {@code a}, {@code b}, and so on
     * @param settings of each replica; they take the place of those which this method would set
     */
    public static Cluster of(Path app, Path directory, List<String> jvmOptions, List<Integer> httpPorts,
            List<Integer> peerPorts, Map<String, String> settings) {
        if (!Files.isRegularFile(app)) {
            throw new IllegalStateException("no packaged application at " + app + ": build it first, with ./mvnw package");
        }
        delete(directory);
        String members = members("127.0.0.1", peerPorts);
        String secret = secret();
        var replicas = new ArrayList<Replica>();
        for (Integer peerPort : peerPorts) {
            var own = new LinkedHashMap<String, String>();
            own.put("quarkus.raft-config.members", members);
            own.put("quarkus.raft-config.peer.host", "127.0.0.1");
            own.put("quarkus.raft-config.peer.port", Integer.toString(peerPort));
            own.put("quarkus.raft-config.peer.secret", secret);
            own.put("quarkus.raft-config.startup.timeout", START_TIMEOUT.toSeconds() + "s");
            own.putAll(settings);
            String id = id(replicas.size());
            replicas.add(new Replica(id, httpPorts.get(replicas.size()), directory.resolve(id), app, jvmOptions, own));
        }
        return new Cluster(replicas);
    }

    /** The list of members that {@link #of} gives to each, but with other hosts: {@code %s} stands for the node's id. */
    public static String members(String host, List<Integer> peerPorts) {
        return IntStream.range(0, peerPorts.size())
                .mapToObj(i -> id(i) + "=" + host.formatted(id(i)) + ":" + peerPorts.get(i))
                .collect(Collectors.joining(","));
    }

    /** As {@code openssl rand -base64 32} makes one. */
    public static String secret() {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static String id(int position) {
        return Character.toString('a' + position);
    }

    /** A cluster on free ports, with the defaults of every setting. */
    public static Cluster of(Path app, Path directory, List<String> jvmOptions, int size) {
        List<Integer> ports = Ports.free(2 * size);
        return of(app, directory, jvmOptions, ports.subList(0, size), ports.subList(size, 2 * size), Map.of());
    }

    public static void delete(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> found = Files.walk(directory)) {
            for (Path path : found.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("could not empty " + directory, e);
        }
    }

    public List<Replica> replicas() {
        return replicas;
    }

    public List<Replica> alive() {
        return replicas.stream().filter(Replica::isAlive).toList();
    }

    public List<Replica> allBut(Replica replica) {
        return replicas.stream().filter(other -> other != replica).toList();
    }

    /** Starts each replica that does not run, and waits until all are ready. */
    public void start() {
        for (Replica replica : replicas) {
            if (!replica.isAlive()) {
                replica.start();
            }
        }
        replicas.forEach(replica -> replica.awaitReady(START_TIMEOUT));
    }

    /** Waits until all living replicas name the same living one as leader. */
    public Replica awaitLeader(Duration timeout) {
        try {
            return Awaitility.await()
                    .pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5))
                    .atMost(timeout)
                    .until(this::leader, Optional::isPresent)
                    .orElseThrow();
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException("no leader known to all within " + timeout + "\n" + logTails(40), e);
        }
    }

    private Optional<Replica> leader() {
        List<Replica> alive = alive();
        try {
            Map<String, JsonNode> statuses = new TreeMap<>();
            for (Replica replica : alive) {
                statuses.put(replica.id(), replica.status().json());
            }
            return alive.stream()
                    .filter(candidate -> role(statuses, candidate).equals("LEADER"))
                    .filter(leader -> statuses.values().stream()
                            .allMatch(status -> status.path("leader").asText("").equals(leader.id())))
                    .findFirst();
        } catch (UncheckedIOException notYet) {
            return Optional.empty();
        }
    }

    private static String role(Map<String, JsonNode> statuses, Replica replica) {
        JsonNode status = statuses.get(replica.id());
        return status == null ? "" : status.path("role").asText("");
    }

    /**
     * Kills {@code victim} and writes through the others, in turn, until one acknowledges. The tries carry one idempotency
     * key: however many of them get through, the write is done once.
     */
    public Takeover killAndWrite(Replica victim, String name, String value) {
        List<Replica> others = alive().stream().filter(other -> other != victim).toList();
        String key = UUID.randomUUID().toString();
        long killed = System.nanoTime();
        victim.kill();
        long deadline = killed + Duration.ofSeconds(30).toNanos();
        for (int tries = 1; System.nanoTime() < deadline; tries++) {
            Replica through = others.get(tries % others.size());
            try {
                Reply reply = through.putWithin(Duration.ofSeconds(1), name, value, "Idempotency-Key", key);
                if (reply.isSuccess()) {
                    return new Takeover(Duration.ofNanos(System.nanoTime() - killed), through, reply, tries);
                }
                if (reply.status() < 500) {
                    throw new IllegalStateException("a write was refused with " + reply.status() + ": " + reply.body());
                }
            } catch (UncheckedIOException retry) {
                // As a client would: the key makes it safe.
            }
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
        throw new IllegalStateException("no write was acknowledged within 30 s of the kill of " + victim + "\n" + logTails(40));
    }

    /**
     * @param firstAck from the kill to the first acknowledged write
     * @param through the replica that acknowledged it
     * @param tries it took, this one included
     */
    public record Takeover(Duration firstAck, Replica through, Reply reply, int tries) {
    }

    /** The last lines of every replica's log. */
    public String logTails(int lines) {
        return replicas.stream().map(replica -> replica.logTail(lines)).collect(Collectors.joining("\n"));
    }

    /** Leaves no process behind. The data stays. */
    @Override
    public void close() {
        replicas.forEach(Replica::close);
    }
}
