package io.quarkiverse.raftconfig.sim;

import java.util.List;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** Messages from members of another cluster, or for another incarnation, change nothing and are not answered. */
final class NoStrangers extends Invariant {
    static final NodeId STRANGER = new NodeId("stranger");
    /** No cluster reaches this term by itself. */
    private static final long THEIR_TERM = 1L << 40;

    /** Messages that would change any node that accepts them. */
    static List<Message> messages(ReplicaId from, ReplicaId to) {
        Position end = new Position(THEIR_TERM, THEIR_TERM);
        Entry entry = new Entry(new Position(1, THEIR_TERM), Payload.NoOp.INSTANCE);
        return List.of(
                new Message.PreVote(from, to, THEIR_TERM, end),
                new Message.RequestVote(from, to, THEIR_TERM, end, false),
                new Message.RequestVote(from, to, THEIR_TERM, end, true),
                new Message.AppendEntries(from, to, THEIR_TERM, Position.ZERO, List.of(entry), 1, 1),
                new Message.Heartbeat(from, to, THEIR_TERM, 1, 1), new Message.TimeoutNow(from, to, THEIR_TERM));
    }

    @Override
    void sent(SimNode from, Message message) {
        require(message.term() < THEIR_TERM && !message.to().node().equals(STRANGER), () -> from + " answers a stranger: "
                + message);
    }

    @Override
    void stepped(SimNode node, MemberStatus before, MemberStatus now) {
        require(now.term() < THEIR_TERM, () -> node + " has the term of a stranger");
    }
}
