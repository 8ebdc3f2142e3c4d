package io.quarkiverse.raftconfig.sim;

import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.Message;

/** Messages and writes in words short enough for a trace. */
final class Words {
    private Words() {
    }

    static String of(Message message) {
        String kind = message.getClass().getSimpleName() + " term " + message.term();
        return switch (message) {
            case Message.AppendEntries append ->
                kind + " after " + append.prevLog() + ", " + append.entries().size() + " entries, commit "
                        + append.leaderCommit();
            case Message.AppendEntriesResponse response ->
                kind + (response.success() ? " holds " : " no match at ") + response.matchIndex();
            case Message.RequestVote request -> kind + " log ends at " + request.lastLog();
            case Message.RequestVoteResponse response -> kind + (response.granted() ? " yes" : " no");
            case Message.PreVote request -> kind + " log ends at " + request.lastLog();
            case Message.PreVoteResponse response -> kind + (response.granted() ? " yes" : " no");
            case Message.Heartbeat heartbeat -> kind + " round " + heartbeat.round() + ", commit " + heartbeat.leaderCommit();
            case Message.HeartbeatResponse response -> kind + " round " + response.round();
            case Message.CommitAdvanced advanced -> kind + " commit " + advanced.commitIndex();
            case Message.EntryUnreadable _,Message.TimeoutNow _ -> kind;
        };
    }

    static String of(StoreWrite write) {
        HardState hard = write.hardState();
        StringBuilder text = new StringBuilder();
        if (hard != null) {
            text.append("term ").append(hard.term()).append(", vote for ")
                    .append(hard.votedFor() == null ? "nobody" : hard.votedFor().node());
        }
        if (!write.entries().isEmpty()) {
            Entry first = write.entries().getFirst();
            Entry last = write.entries().getLast();
            text.append(text.isEmpty() ? "" : ", ").append("entries ").append(first.position()).append(" to ")
                    .append(last.position());
        }
        return text.isEmpty() ? "commit index " + write.commitIndex() : text.toString();
    }
}
