package io.quarkiverse.raftconfig.runtime.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * The pods of a Kubernetes StatefulSet, as one of them sees them. Kubernetes names them {@code shop-0}, {@code shop-1} and so
 * on, and each is reached by its name below the headless Service.
 *
 * @param self the name of this pod
 * @param set the name of the StatefulSet
 * @param founders how many pods found the cluster
 */
record StatefulSetPods(String self, String set, String service, int port, int founders) {

    private static final Pattern POD = Pattern.compile("(.+)-(0|[1-9]\\d{0,8})");

    /** Null if {@code self} is not the name of such a pod. */
    static @Nullable StatefulSetPods of(String self, String service, int port, int founders) {
        Matcher name = POD.matcher(self);
        return name.matches() && NodeId.isValid(self) ? new StatefulSetPods(self, name.group(1), service, port, founders)
                : null;
    }

    /** The pods that found the cluster, by node id. */
    SortedMap<NodeId, String> members() {
        SortedMap<NodeId, String> members = new TreeMap<>();
        for (int i = 0; i < founders; i++) {
            members.put(new NodeId(set + "-" + i), address(set + "-" + i));
        }
        return members;
    }

    /** Where this pod asks to become a member. */
    List<String> join() {
        List<String> others = new ArrayList<>(members().values());
        others.remove(ownAddress());
        return others;
    }

    String ownAddress() {
        return address(self);
    }

    private String address(String pod) {
        return new HostAndPort(pod + "." + service, port).toString();
    }
}
