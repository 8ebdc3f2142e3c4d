package io.quarkiverse.raftconfig.runtime.settings;

import java.net.InetAddress;
import java.net.UnknownHostException;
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
public record StatefulSetPods(String self, String set, String service, int port, int founders) {

    private static final Pattern POD = Pattern.compile("(.+)-(0|[1-9]\\d{0,8})");

    /** Null if {@code self} is not the name of such a pod. */
    static @Nullable StatefulSetPods of(String self, String service, int port, int founders) {
        Matcher name = POD.matcher(self);
        return name.matches() && NodeId.isValid(self) ? new StatefulSetPods(self, name.group(1), service, port, founders)
                : null;
    }

    /**
     * Kustomize adds a prefix or suffix to the name of the Service, but not to the variable that has this name. Kubernetes puts
     * the true name into the full name of the pod, such as {@code shop-green-0.shop-peers-green.prod.svc.cluster.local}.
     */
    StatefulSetPods withServiceIn(String fullName) {
        String[] labels = fullName.split("\\.", -1);
        boolean isRenamed = labels.length > 3 && labels[0].equals(self) && labels[1].contains(service)
                && labels[3].equals("svc");
        return isRenamed ? new StatefulSetPods(self, set, labels[1], port, founders) : this;
    }

    /** From {@code /etc/hosts}, which Kubernetes writes. */
    String fullName() {
        try {
            return InetAddress.getByName(self).getCanonicalHostName();
        } catch (UnknownHostException e) {
            return self;
        }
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

    public String ownHost() {
        return self + "." + service;
    }

    String ownAddress() {
        return address(self);
    }

    private String address(String pod) {
        return new HostAndPort(pod + "." + service, port).toString();
    }
}
