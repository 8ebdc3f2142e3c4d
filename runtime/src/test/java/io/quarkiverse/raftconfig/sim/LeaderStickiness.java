package io.quarkiverse.raftconfig.sim;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.Role;

/**
 * Thesis §9.6 and §4.2.3: a PreVote changes no term, and a leader supports no other candidate. The sender's status is that
 * before the step that sends the message.
 */
final class LeaderStickiness extends Invariant {
    @Override
    void sent(SimNode from, Message message) {
        if (message instanceof Message.PreVoteResponse response) {
            MemberStatus before = from.requireLife().status;
            require(response.term() == before.term(), () -> from + " answers a PreVote and goes from term " + before.term()
                    + " to " + response.term());
            require(!response.granted() || before.role() != Role.LEADER,
                    () -> from + " leads in term " + before.term() + " and grants " + message);
        }
    }
}
