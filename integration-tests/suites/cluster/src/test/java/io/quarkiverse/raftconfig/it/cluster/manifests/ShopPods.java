package io.quarkiverse.raftconfig.it.cluster.manifests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * The pods of the StatefulSet that {@code quarkus-kubernetes} has generated for the shop: real processes that find each other
 * by the names that Kubernetes gives.
 */
final class ShopPods implements AutoCloseable {
    /** Has the addresses of all pods. */
    static final String SERVICE = "shop-peers";

    private final Path directory;
    private final List<String> jvm;
    private final int peerPort = Ports.free();
    private final String secret = Cluster.secret();
    private final StatefulSet set = Manifests.generated();
    private final Map<String, String> settings = new TreeMap<>();
    /** By name, also those that are scaled away: their volumes stay. */
    private final Map<String, Replica> pods = new TreeMap<>();

    /** @param most how many pods there can be */
    ShopPods(Path directory, int most, List<String> jvm) throws IOException {
        this.directory = directory;
        this.jvm = jvm;
        list(most, SERVICE);
    }

    /** From now on, the DNS has the first {@code count} pods below {@code service}, and no other name. */
    void list(int count, String service) throws IOException {
        Files.writeString(hosts(), IntStream.range(0, count)
                .mapToObj(i -> "%s shop-%s.%s.default.svc.cluster.local shop-%2$s shop-%2$s.%3$s %3$s".formatted(address(i), i,
                        service))
                .collect(Collectors.joining("\n", "127.0.0.1 localhost\n", "\n")));
    }

    /** All pods that are made from now on have this setting beside those of the manifest. */
    ShopPods with(String name, String value) {
        settings.put(name, value);
        return this;
    }

    /** Starts the pods {@code from} to {@code to}, on the volumes that they have. */
    List<Replica> scale(int from, int to) {
        List<Replica> started = new ArrayList<>();
        for (int i = from; i < to; i++) {
            int pod = i;
            Replica replica = pods.computeIfAbsent("shop-" + i, name -> pod(name, pod));
            replica.start();
            started.add(replica);
        }
        return started;
    }

    private Replica pod(String name, int pod) {
        // Only the addresses are those of this machine.
        Map<String, String> environment = Manifests.environment(set, name, secret);
        environment.putAll(settings);
        environment.put("quarkus.raft-config.peer.host", address(pod));
        environment.put("quarkus.raft-config.peer.port", String.valueOf(peerPort));
        environment.put("quarkus.raft-config.followers.host", address(pod));
        return new Replica(name, Ports.free(), directory.resolve(name), ThreeReplicas.app(), jvmOptions(), environment);
    }

    private static String address(int pod) {
        return "127.0.0." + (11 + pod);
    }

    /** For a process that knows the names of the pods. */
    List<String> jvmOptions() {
        List<String> options = new ArrayList<>(jvm);
        options.add("-Djdk.net.hosts.file=" + hosts());
        options.add("-Dvertx.disableDnsResolver=true");
        options.add("-Dsun.net.inetaddr.ttl=0");
        options.add("-Dsun.net.inetaddr.negative.ttl=0");
        return options;
    }

    private Path hosts() {
        return directory.resolve("hosts");
    }

    /** Which the pods share. */
    String secret() {
        return secret;
    }

    /** Leaves no process behind. */
    @Override
    public void close() {
        pods.values().forEach(Replica::close);
    }
}
