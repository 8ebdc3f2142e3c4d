package io.quarkiverse.raftconfig.cluster.node;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.CoreHost;
import io.quarkiverse.raftconfig.cluster.node.host.LogAppender;
import io.quarkiverse.raftconfig.cluster.node.request.NodeRequests;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.raft.InFlightCounts;
import io.quarkiverse.raftconfig.raft.RaftSettings;

/** Looks into a node, on its loop: whether what waits there is bounded, and waits for something. */
public final class Insides {
    /** One of each may wait. */
    private static final int HANDOVER_AND_CHANGE = 2;

    private static final int KINDS_OF_REQUESTS = PeerRequest.class.getPermittedSubclasses().length;

    private Insides() {
    }

    /**
     * What waits within a node.
     *
     * @param calls requests of its own callers
     * @param readsForgotten of them those that nothing but a timeout will answer
     * @param requests that it works on as the leader, its own included
     * @param answers of the core that are awaited
     * @param readsInCore that the core has accepted and not answered: it does not know which are still awaited
     * @param proposed commands that go into the log at the end of the turn
     * @param awaitsOutcome whether the log has entries whose outcome is not known yet
     * @param claimsForNothing whether room in the store is claimed for none of them
     */
    private record Backlog(int calls, int readsForgotten, int requests, int answers, int readsInCore, int proposed,
            boolean awaitsOutcome, boolean claimsForNothing) {
    }

    private static Backlog backlog(RaftNode node) {
        NodeRequests requests = node.lifecycle().requests;
        CoreHost host = node.lifecycle().services.host();
        LogAppender appender = node.lifecycle().services.appender();
        return new Backlog(requests.openCalls(), requests.forgottenReads(), requests.openAsLeader(), host.awaitedAnswers(),
                host.core().pendingReads(), appender.proposed(), appender.awaitsOutcomeUpTo(host.core().lastLog().index()),
                appender.claimsForNothing());
    }

    /**
     * Returns a problem; null if there is none.
     *
     * @param callsMax how many requests of its own users may be in progress, on this node and on each other
     * @param nodes the number of nodes
     */
    public static @Nullable String fault(RaftNode node, RaftSettings settings, int callsMax, int nodes) {
        Backlog backlog = backlog(node);
        // A node reads once for itself.
        boolean bounded = backlog.calls() <= (KINDS_OF_REQUESTS * callsMax + 1) * nodes
                && backlog.requests() <= (KINDS_OF_REQUESTS * callsMax + 1) * nodes
                && backlog.answers() <= backlog.readsInCore() + backlog.proposed() + HANDOVER_AND_CHANGE
                && backlog.readsForgotten() == 0
                && !backlog.claimsForNothing();
        return bounded ? InFlightCounts.fault(node.lifecycle().services.host().core(), settings) : backlog.toString();
    }

    /** What waits, for people. */
    public static String describe(RaftNode node) {
        return backlog(node).toString();
    }

    /** How many of its users and of its peers wait for something; most of them for a write. */
    public static int waiting(RaftNode node) {
        Backlog backlog = backlog(node);
        return backlog.calls() + backlog.requests();
    }

    /** Whether the disk has answered all that was given to it. */
    public static boolean isDiskIdle(RaftNode node) {
        return node.lifecycle().services.writer().waitingSinceMillis() == Long.MAX_VALUE;
    }

    /** Whether no request waits, and nothing is left of earlier ones. */
    public static boolean areEmpty(RaftNode node) {
        Backlog backlog = backlog(node);
        return backlog.calls() == 0 && backlog.requests() == 0 && backlog.answers() == 0 && backlog.proposed() == 0
                && !backlog.awaitsOutcome();
    }
}
