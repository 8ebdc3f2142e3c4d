package io.quarkiverse.raftconfig.cluster.node.membership;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Finds the wanted members of one request: the data directory of each node, and the address at which others reach it. For that
 * it connects to the address of each voter that is new or has moved: a node that has reached this one may still be unreachable
 * for others, and voters that can't reach each other elect no leader. If no node answers at the address in the membership, the
 * address in the settings replaces it. Lives on the loop.
 */
final class MemberResolver extends NodeComponent {
    private final SortedMap<NodeId, WantedMember> wanted;
    private final Predicate<NodeId> givesWay;
    private final Runnable onAnswer;

    /** As of the last {@link #proceed}. */
    private final SortedMap<NodeId, ReplicaId> replicas = new TreeMap<>();
    private final SortedSet<NodeId> missing = new TreeSet<>();
    private SortedMap<NodeId, String> addresses = new TreeMap<>();
    /** The attempts to reach each voter that is new or has moved. */
    private final SortedMap<NodeId, Attempts> dialled = new TreeMap<>();

    /**
     * @param givesWay which members may be replaced by the data directory with which their node is connected
     * @param onAnswer runs when {@link #proceed} may find more
     */
    MemberResolver(SharedNodeServices services, SortedMap<NodeId, WantedMember> wanted, Predicate<NodeId> givesWay,
            Runnable onAnswer) {
        super(services);
        this.wanted = wanted;
        this.givesWay = givesWay;
        this.onAnswer = onAnswer;
    }

    SortedMap<NodeId, String> addresses(Membership latest) {
        SortedMap<NodeId, String> known = new TreeMap<>();
        wanted.forEach((node, member) -> {
            String own = node.equals(self.node()) ? services.settings().membership().ownAddress() : null;
            String present = latest.addresses().getOrDefault(node, services.settings().members().getOrDefault(node, own));
            String address = member.address() == null ? present : member.address();
            if (address != null) {
                known.put(node, address);
            }
        });
        return known;
    }

    /** Returns whether the search is over: then there is a {@link #problem} or a {@link #target}. */
    boolean proceed(Membership latest) {
        addresses = addresses(latest);
        replicas.clear();
        missing.clear();
        wanted.forEach((node, member) -> {
            ReplicaId replica = replica(node, latest);
            if (replica == null || (member.voter() && !isVoter(node, latest) && !addresses.containsKey(node))) {
                missing.add(node);
            } else {
                replicas.put(node, replica);
            }
        });
        if (!missing.isEmpty()) {
            return false;
        }
        replicas.forEach((node, replica) -> {
            String address = addresses.get(node);
            boolean isNew = !latest.isVoter(replica) || moves(node, latest);
            if (wanted(node).voter() && isNew && address != null && !node.equals(self.node())) {
                dialled.computeIfAbsent(node, it -> new Attempts(addressesToTry(node, address, latest)));
            }
        });
        return dialled.values().stream().allMatch(Attempts::areOver);
    }

    /** The replica that is to be the member {@code node}; null while it is not known. */
    private @Nullable ReplicaId replica(NodeId node, Membership latest) {
        if (node.equals(self.node())) {
            return self;
        }
        ReplicaId member = memberOf(latest, node);
        ReplicaId connected = transport.connected().get(node);
        if (connected != null && (member == null || givesWay.test(node))) {
            return connected;
        }
        // At another address there may be another data directory.
        return member != null && moves(node, latest) && connected == null ? null : member;
    }

    private boolean isVoter(NodeId node, Membership latest) {
        ReplicaId member = memberOf(latest, node);
        return node.equals(self.node()) || (member != null && latest.isVoter(member));
    }

    /** A node id may have two members: one that is lost, and a learner that was to replace it. */
    private static @Nullable ReplicaId memberOf(Membership membership, NodeId node) {
        return membership.replicas().stream().filter(replica -> replica.node().equals(node))
                .max(Comparator.comparing(membership::isVoter)).orElse(null);
    }

    /** Whether the request gives {@code node} another address than the membership has. */
    private boolean moves(NodeId node, Membership latest) {
        String address = wanted(node).address();
        return address != null && !address.equals(latest.addresses().get(node));
    }

    private WantedMember wanted(NodeId node) {
        return Objects.requireNonNull(wanted.get(node));
    }

    /**
     * A node that has moved may have its new address in the settings alone, unless another member has that address now. An
     * address in the request is the only one.
     */
    private List<String> addressesToTry(NodeId node, String address, Membership latest) {
        String listed = services.settings().members().get(node);
        return moves(node, latest) || listed == null || latest.addresses().containsValue(listed) ? List.of(address)
                : List.of(address, listed);
    }

    /** What is not found, for people; empty if everything is. */
    String problem() {
        StringJoiner text = new StringJoiner("; ");
        SortedMap<NodeId, String> reasons = transport.notConnected();
        missing.forEach(node -> text.add(node + (addresses.containsKey(node)
                ? " can't be reached: " + reasons.getOrDefault(node, "there is no connection")
                : " has no address: request it with one at which all other members can reach it")));
        if (missing.isEmpty()) {
            dialled.forEach((node, attempts) -> {
                if (attempts.reached() == null) {
                    text.add(node + " can't be reached at its address: " + attempts.problem());
                }
            });
        }
        return text.toString();
    }

    /** The membership after {@code latest}, if there is no {@link #problem}. */
    Membership target(Membership latest) {
        dialled.forEach((node, attempts) -> addresses.put(node, Objects.requireNonNull(attempts.reached())));
        SortedSet<ReplicaId> voters = new TreeSet<>();
        SortedSet<ReplicaId> learners = new TreeSet<>();
        replicas.forEach((node, replica) -> (wanted(node).voter() ? voters : learners).add(replica));
        return new Membership(voters, Collections.emptySortedSet(), learners, addresses, latest.featureLevel());
    }

    /**
     * The attempts to reach one node, at all addresses that it may have at once. The first of the list that accepts connections
     * counts as its own, whichever process answers there.
     */
    private final class Attempts {
        /** By address, why the node can't be reached there; null if it can. */
        private final Map<String, CompletableFuture<@Nullable String>> byAddress = new LinkedHashMap<>();

        /** @param addresses at least one, the likeliest first */
        Attempts(List<String> addresses) {
            for (String address : addresses) {
                CompletableFuture<@Nullable String> attempt = transport.reach(address).toCompletableFuture();
                byAddress.put(address, attempt);
                if (!attempt.isDone()) {
                    availability.whenDone(attempt, (reason, failure) -> onAnswer.run());
                }
            }
        }

        private static boolean hasSucceeded(CompletableFuture<@Nullable String> attempt) {
            return attempt.isDone() && attempt.join() == null;
        }

        /** Whether attempts that are still in progress can't change {@link #reached}. */
        boolean areOver() {
            return byAddress.values().stream().takeWhile(attempt -> !hasSucceeded(attempt)).allMatch(CompletableFuture::isDone);
        }

        /** The address of the node; null while it is not found. */
        @Nullable
        String reached() {
            return byAddress.entrySet().stream().filter(attempt -> hasSucceeded(attempt.getValue())).map(Map.Entry::getKey)
                    .findFirst().orElse(null);
        }

        /** Why the node is not found, for people; contains no address. */
        String problem() {
            return String.valueOf(byAddress.values().iterator().next().getNow("it did not answer in time"));
        }
    }
}
