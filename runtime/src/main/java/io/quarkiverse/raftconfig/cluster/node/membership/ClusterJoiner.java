package io.quarkiverse.raftconfig.cluster.node.membership;

import java.util.List;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.ReschedulableTimer;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.NodeIdentity;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Makes a blank node a member ({@code quarkus.raft-config.join}): it connects to the given addresses, and asks one member after
 * the other to add it, as a learner, until a committed membership contains it. After that it connects to these addresses only
 * if it has known no leader for long, because members may have moved. If leaders remove members that are gone, a node that was
 * removed asks again. Lives on the loop.
 */
final class ClusterJoiner extends NodeComponent {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int PAUSE_MILLIS = 1_000;
    private static final int LEADER_CHECK_MILLIS = 5_000;

    private final MembershipSettings settings;
    private final boolean isListed;
    private final boolean returns;
    private final ReschedulableTimer retry;
    private final ReschedulableTimer leaderCheck;
    private final ReschedulableTimer startCheck;
    private final Runnable onChange;
    private boolean active;
    private boolean asking;
    private boolean ended;
    private boolean seeking;
    /** Whether no leader was known at the last check. */
    private boolean leaderless;
    /** The same at the last two checks: no election takes that long. */
    private boolean lost;
    /** Whether no leader was known soon after the start, nor since. The application waits only a few seconds for its values. */
    private boolean startedAlone;
    /** The next request goes to another member: this one may have left the cluster, or not reach the leader. */
    private @Nullable NodeId lastAsked;
    private @Nullable String refusal;

    /** @param onChange runs when {@link #waitingFor} has changed */
    ClusterJoiner(SharedNodeServices services, Runnable onChange) {
        super(services);
        this.isListed = services.settings().members().containsKey(self.node());
        this.settings = services.settings().membership();
        this.returns = settings.removeGoneAfterMillis() > 0;
        this.onChange = onChange;
        this.retry = new ReschedulableTimer(loop, this::ask);
        this.leaderCheck = new ReschedulableTimer(loop, this::seekIfNoLeader);
        this.startCheck = new ReschedulableTimer(loop, () -> {
            startedAlone = true;
            update();
        });
    }

    /** Whether the node of {@code identity} asks to become a member, and does not found a cluster. */
    static boolean isFor(NodeIdentity identity, NodeSettings settings) {
        return identity.clusterId() == null && !settings.membership().join().isEmpty()
                && !settings.members().containsKey(identity.nodeId());
    }

    /** Also after a restart, if no committed membership has contained this node yet. */
    void begin() {
        update();
        if (asks()) {
            startCheck.setTo(loop.nowMillis() + PAUSE_MILLIS);
            leaderCheck.setTo(loop.nowMillis() + LEADER_CHECK_MILLIS);
        }
    }

    /**
     * A node that is not listed asks the nodes in {@code join}. If members are removed when they are gone, so do all that may
     * have been removed.
     */
    private boolean asks() {
        return (!isListed && !settings.join().isEmpty()) || (returns && (isListed || services.affiliation().hasBeenMember()));
    }

    private void seekIfNoLeader() {
        boolean leaderlessBefore = leaderless;
        leaderless = !host.knowsLeader() && !host.isRemoved();
        lost = leaderless && leaderlessBefore;
        update();
        // Not during an election: a second connection to a peer replaces the first.
        seek((active && !isListed) || lost);
        leaderCheck.setTo(loop.nowMillis() + LEADER_CHECK_MILLIS);
    }

    private void seek(boolean wanted) {
        if (wanted != seeking) {
            seeking = wanted;
            transport.seek(wanted ? settings.join() : List.of());
        }
    }

    /** To be called with every step. */
    void update() {
        // A node that was removed while it was away is not informed of that: it just knows no leader.
        startedAlone &= !host.knowsLeader();
        boolean mayBeRemoved = host.isRemoved() || startedAlone || (lost && !host.knowsLeader());
        boolean isWanted = !ended && asks() && (!services.affiliation().hasBeenMember() || (returns && mayBeRemoved));
        if (isWanted != active) {
            active = isWanted;
            // Listed nodes are connected anyway.
            seek(active && !isListed);
            if (active) {
                ask();
            } else {
                retry.cancel();
            }
        }
    }

    void end() {
        ended = true;
        active = false;
        retry.cancel();
        startCheck.cancel();
        leaderCheck.cancel();
        seek(false);
    }

    /** To be called when a peer has connected. */
    void ask() {
        if (!active || asking) {
            return;
        }
        NodeId peer = next();
        if (peer != null) {
            asking = true;
            lastAsked = peer;
            availability.whenDone(transport.request(peer, new PeerRequest.Join(TIMEOUT_MILLIS, self, settings.ownAddress()),
                    TIMEOUT_MILLIS), this::answered);
        }
    }

    private @Nullable NodeId next() {
        TreeSet<NodeId> members = new TreeSet<>(transport.connected().keySet());
        members.removeIf(services.affiliation()::isBlank);
        NodeId next = lastAsked == null ? null : members.higher(lastAsked);
        return next != null || members.isEmpty() ? next : members.first();
    }

    private void answered(@Nullable PeerResponse response, @Nullable Throwable failure) {
        asking = false;
        if (!active) {
            return;
        }
        if (response instanceof PeerResponse.Failed failed) {
            refusal = failed.reason();
        } else {
            refusal = response instanceof PeerResponse.Done ? null : RequestFailedException.describe(failure);
        }
        retry.setTo(loop.nowMillis() + PAUSE_MILLIS);
        onChange.run();
    }

    /** For people. Null if this node does not ask, or is listed: then it also waits for the founding of the cluster. */
    @Nullable
    String waitingFor() {
        if (!active || isListed) {
            return null;
        }
        String seeks = "one of " + String.join(", ", settings.join())
                + " (quarkus.raft-config.join) to add this node to its cluster";
        String text = transport.connected().isEmpty() ? seeks + "; not connected to any node"
                : seeks + "; connected to " + FoundingHost.names(transport.connected().keySet());
        return refusal == null ? text : text + "; the last answer: " + refusal;
    }
}
