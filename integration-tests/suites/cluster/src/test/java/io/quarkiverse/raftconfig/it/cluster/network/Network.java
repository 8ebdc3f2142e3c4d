package io.quarkiverse.raftconfig.it.cluster.network;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * Between the replicas of one cluster: a {@link Relay} from each to each, and a {@link Lane} for what each sends to each. All
 * replicas have one list of members, as they ought to; or they would learn addresses from each other that lead around a cut.
 */
public final class Network implements AutoCloseable {
    private static final String HOST = "%s.test";
    private static final String HOSTS_FILE = "hosts";

    private final Map<String, Lane> lanes = new TreeMap<>();
    private final List<Relay> relays = new ArrayList<>();

    /** What replicas need to find each other through a network. */
    static Map<String, String> settings(List<Integer> peerPorts) {
        return Map.of("quarkus.raft-config.members", Cluster.members(HOST, peerPorts),
                "jdk.net.hosts.file", HOSTS_FILE,
                // Vert.x's own resolver has one hosts file for the whole machine.
                "vertx.disableDnsResolver", "true");
    }

    /**
     * Opens a relay from each replica to each, and writes a hosts file for each replica, in which the names of the others stand
     * for its own relays.
     *
     * @param replicas with {@link #settings}, not started yet
     * @param peerPorts where they listen, in the same order
     */
    static Network between(List<Replica> replicas, List<Integer> peerPorts) {
        var network = new Network();
        for (Replica from : replicas) {
            var hosts = new StringBuilder("127.0.0.1 localhost\n");
            for (Replica to : replicas) {
                if (to != from) {
                    String address = network.relay(from.id(), to.id(), peerPorts.get(replicas.indexOf(to)));
                    hosts.append(address).append(' ').append(HOST.formatted(to.id())).append('\n');
                }
            }
            from.writeFile(HOSTS_FILE, hosts.toString());
        }
        return network;
    }

    private String relay(String from, String to, int peerPort) {
        String address = "127.1.0." + (relays.size() + 1);
        relays.add(new Relay(address, peerPort, lane(from, to), lane(to, from)));
        return address;
    }

    private Lane lane(String from, String to) {
        return lanes.computeIfAbsent(from + to, key -> new Lane(key.hashCode()));
    }

    /** What {@code from} sends to {@code to} does not arrive. */
    void cut(Replica from, Replica to) {
        lane(from.id(), to.id()).cut();
    }

    /** It hears no other, and is heard. */
    public void deafen(Replica replica, List<Replica> others) {
        others.forEach(other -> cut(other, replica));
    }

    /** Nobody hears it, and it hears all. */
    public void mute(Replica replica, List<Replica> others) {
        others.forEach(other -> cut(replica, other));
    }

    public void isolate(Replica replica, List<Replica> others) {
        deafen(replica, others);
        mute(replica, others);
    }

    /** On every way. */
    public void delay(Duration least, Duration most) {
        lanes.values().forEach(lane -> lane.delay(least, most));
    }

    /** To and from one replica. */
    public void slow(Replica replica, List<Replica> others, Duration delay, long bytesPerSecond) {
        for (Replica other : others) {
            for (Lane lane : List.of(lane(replica.id(), other.id()), lane(other.id(), replica.id()))) {
                lane.delay(delay, delay);
                lane.throttle(bytesPerSecond);
            }
        }
    }

    /** Every connection breaks; new ones are taken. */
    public void reset() {
        relays.forEach(Relay::reset);
    }

    /** What is on the connections of now arrives late, behind what goes over new ones. */
    public void hold() {
        relays.forEach(Relay::hold);
    }

    public void heal() {
        lanes.values().forEach(Lane::heal);
        relays.forEach(Relay::release);
    }

    @Override
    public void close() {
        heal();
        relays.forEach(Relay::close);
    }
}
