package io.quarkiverse.raftconfig.sim;

import java.util.HashMap;
import java.util.Map;

import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.FoundingRecord;
import io.quarkiverse.raftconfig.raft.HardState;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** Figure 2, "updated on stable storage before responding to RPCs": no node sends a promise that a crash could undo. */
final class DurableBeforeTold extends Invariant {
    /** Of the last entry of each request, its term. */
    private final Map<Sent, Long> sentTerms = new HashMap<>();

    private record Sent(long leadersTerm, long index) {
    }

    @Override
    void sent(SimNode from, Message message) {
        SimDisk disk = from.disk();
        if (message instanceof Message.AppendEntries request) {
            int count = request.entries().size();
            sentTerms.put(new Sent(request.term(), request.lastIndex()),
                    count == 0 ? request.prevLog().term() : request.entries().get(count - 1).term());
        }
        switch (message) {
            case Message.RequestVote request -> {
                requireVote(disk.hardState(), request.term(), request.from(), message);
                // A node can't lead in a term that is older than the one on its disk.
                require(disk.hardState().term() > request.term()
                        || isAtLeast(disk.log(), request.lastLog().index(), request.lastLog().term()),
                        () -> from + " claims to hold " + request.lastLog() + " when it asks for votes, and its disk ends at "
                                + disk.log().lastIndex() + "@" + disk.log().lastTerm());
            }
            case Message.RequestVoteResponse response when response.granted() ->
                requireVote(disk.hardState(), response.term(), response.to(), message);
            case Message.AppendEntriesResponse response when response.success() -> {
                // A later term has removed the entry in the same commit. It was there for a moment, so the acknowledgement is only late.
                require(disk.hardState().term() > response.term()
                        || (disk.hardState().term() == response.term() && disk.log().lastIndex() >= response.matchIndex()),
                        () -> from + " acknowledges entry " + response.matchIndex() + " in term " + response.term()
                                + ", and its disk ends at " + disk.log().lastIndex() + " in term " + disk.hardState().term());
                // An equal length proves nothing: a conflicting entry may still be there.
                Long term = sentTerms.get(new Sent(response.term(), response.matchIndex()));
                require(term == null || disk.hardState().term() > response.term()
                        || response.matchIndex() <= disk.log().baseIndex() || disk.log().termAt(response.matchIndex()) == term,
                        () -> from + " acknowledges entry " + response.matchIndex() + " of term " + term
                                + ", and its disk holds another there");
            }
            default -> {
            }
        }
    }

    private void requireVote(HardState stored, long term, ReplicaId candidate, Message message) {
        require(stored.term() > term || (stored.term() == term && candidate.equals(stored.votedFor())),
                () -> message + " leaves while the disk holds " + stored);
    }

    /** A promise to a founder holds, even after a crash of the member. */
    @Override
    void sent(SimNode from, FoundingMessage message) {
        FoundingRecord kept = from.disk().founding();
        if (message instanceof FoundingMessage.Ask ask) {
            require(kept.attempt() >= ask.attempt(), () -> from + " asks, and its disk does not know " + ask);
        } else if (message instanceof FoundingMessage.AskAnswer answer
                && answer.verdict() == FoundingMessage.Verdict.PROMISED) {
            boolean holds = answer.founder().equals(kept.promisedTo()) && kept.promisedAttempt() >= answer.attempt();
            boolean released = answer.founder().equals(kept.releasedBy()) && kept.released() >= answer.attempt();
            require(holds || released, () -> from + " promises itself, and its disk does not know: " + answer);
        }
    }

    private static boolean isAtLeast(DurableLog log, long index, long term) {
        return log.lastTerm() > term || (log.lastTerm() == term && log.lastIndex() >= index);
    }
}
