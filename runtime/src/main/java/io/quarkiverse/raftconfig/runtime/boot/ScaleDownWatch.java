package io.quarkiverse.raftconfig.runtime.boot;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.runtime.settings.StatefulSetPods;

/**
 * Finds out whether a pod waits in vain to catch up, because its StatefulSet has too few pods for a majority. The headless
 * Service lists all pods, also those that are not ready. A name that does not resolve shows nothing: it may be wrong, or the
 * DNS may be down. Lives on the loop.
 *
 * @param dns completes on the loop, with no address if the name does not resolve
 * @param onScaledDown runs at most once
 */
record ScaleDownWatch(StatefulSetPods pods, RaftNode node, NodeEventLoop loop,
        Function<String, CompletionStage<List<InetAddress>>> dns, Runnable onScaledDown) {

    private static final int PAUSE_MILLIS = 1_000;
    /**
     * If all pods start at once, one of them may be listed alone for a moment, and CoreDNS repeats that answer for 30 seconds.
     * So many answers take five seconds longer.
     */
    private static final int ANSWERS = 36;

    /** Asks until the node has caught up. */
    void start() {
        askLater(0);
    }

    /** @param signs how many answers have listed too few pods, since the last one that has listed enough */
    private void askLater(int signs) {
        if (!node.caughtUp().toCompletableFuture().isDone()) {
            NodeEventLoop.unlessStopped(() -> loop.schedule(PAUSE_MILLIS, () -> ask(signs)));
        }
    }

    private void ask(int signs) {
        dns.apply(pods.ownHost()).thenAcceptBoth(dns.apply(pods.service()), (own, all) -> answered(own, all, signs));
    }

    private void answered(List<InetAddress> own, List<InetAddress> all, int signs) {
        MemberStatus status = node.status();
        InetAddress self = own.stream().filter(all::contains).findFirst().orElse(null);
        // A pod may have an address of IPv4 and one of IPv6.
        long listed = all.stream().filter(it -> self != null && it.getClass() == self.getClass()).count();
        int needed = status.voters() / 2 + 1;
        if (own.isEmpty() || all.isEmpty()) {
            askLater(signs);
        } else if (self == null || listed >= needed || !hasValuesToServe(status)) {
            askLater(0);
        } else if (signs + 1 < ANSWERS) {
            askLater(signs + 1);
        } else {
            RaftConfigLog.LOG.scaledDown(status.nodeName(), pods.service(), listed, needed, status.revision());
            onScaledDown.run();
        }
    }

    private static boolean hasValuesToServe(MemberStatus status) {
        MembershipStatus role = status.membershipStatus();
        boolean isMember = role == MembershipStatus.VOTER || role == MembershipStatus.LEARNER;
        return isMember && status.hasState() && status.degraded() == null && !status.caughtUp();
    }
}
