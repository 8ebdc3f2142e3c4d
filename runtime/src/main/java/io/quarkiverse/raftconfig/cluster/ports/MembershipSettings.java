package io.quarkiverse.raftconfig.cluster.ports;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * How a node takes care of the membership.
 *
 * @param peersAllowed whether a cluster may have more than one node: the settings say how nodes connect
 * @param join members, each {@code host:port}, that a blank node asks to add it; empty for none
 * @param ownAddress at which others reach this node, sent with that request; null if it is not known
 * @param voters the leader promotes learners until there are so many voters; 0 for never
 * @param replaceLostAfterMillis for how long a member must be unseen before the leader replaces it by the node that is
 *        connected under the same id with another data directory; 0 for never
 * @param removeGoneAfterMillis for how long a member must be unseen before the leader removes it; then a node that was removed
 *        asks to be added again when it comes back; 0 for never
 */
public record MembershipSettings(boolean peersAllowed, List<String> join, @Nullable String ownAddress, int voters,
        long replaceLostAfterMillis, long removeGoneAfterMillis) {

    public MembershipSettings {
        join = List.copyOf(join);
    }
}
