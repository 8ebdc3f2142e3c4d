package io.quarkiverse.raftconfig.cluster.node.membership;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.raft.Membership;

/**
 * Everything that a node does about the members of a cluster that exists: {@link MemberConnector} keeps it connected to them,
 * {@link ClusterJoiner} asks them to add this node, {@link MembershipRequests} adds and removes members on the leader, and
 * {@link AutomaticMembershipChanges} does so without a request. Lives on the loop.
 */
public final class NodeMembership extends NodeComponent {
    private final MemberConnector connector;
    private final MembershipRequests requests;
    private final LastSeenTracker lastSeen;
    private final AutomaticMembershipChanges automatic;
    private final ClusterJoiner joiner;

    /** @param onChange runs when this node waits for something else */
    public NodeMembership(SharedNodeServices services, Runnable onChange) {
        super(services);
        this.connector = new MemberConnector(services);
        this.lastSeen = new LastSeenTracker(services);
        this.requests = new MembershipRequests(services, connector, lastSeen);
        this.automatic = new AutomaticMembershipChanges(services, requests, lastSeen);
        this.joiner = new ClusterJoiner(services, onChange);
    }

    /** To be called once, before the transport is started. */
    public void begin() {
        Membership stored = host.core().membership();
        connector.warnOfStrangers(stored);
        connector.connectTo(stored);
        joiner.begin();
    }

    /** To be called with every step. */
    public void stepped() {
        Membership latest = host.core().membership();
        connector.connectTo(latest);
        joiner.update();
        lastSeen.noteConnectedNowAndThen(latest);
        requests.proceed();
        automatic.changeIfDue();
    }

    public void peersChanged() {
        lastSeen.noteConnected(host.core().membership());
        requests.proceed();
        joiner.ask();
    }

    /** This node does not take part any more: it neither asks to become a member, nor changes the members. */
    public void halt() {
        joiner.end();
        requests.end();
        connector.end();
    }

    /** What a node waits for that asks to become a member; null for any other. */
    public @Nullable String waitingFor() {
        return joiner.waitingFor();
    }

    /** On the leader. */
    public MembershipRequests requests() {
        return requests;
    }
}
