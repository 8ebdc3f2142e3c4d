package io.quarkiverse.raftconfig.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The linearizable reads that a leader has not answered yet (§8, thesis §6.4).
 * <p>
 * A read can be answered once a majority has answered a round of heartbeats that was sent after the read arrived. That
 * proves that this node still led when it sent the round, so its commit index at that time covers everything acknowledged
 * before. Reads that arrive during a round share the next one. No two rounds have the same number, so a late answer to one
 * can't confirm another.
 */
final class ReadRounds {
    private List<Long> waiting = new ArrayList<>();
    private final ArrayDeque<Round> inProgress = new ArrayDeque<>();

    void add(long ticket) {
        waiting.add(ticket);
    }

    /** How many reads are unanswered. */
    int size() {
        return waiting.size() + inProgress.stream().mapToInt(round -> round.tickets.size()).sum();
    }

    /** Whether reads wait, and no round is in progress. */
    boolean wantsRound() {
        return inProgress.isEmpty() && !waiting.isEmpty();
    }

    /** The heartbeats of round {@code number} are being sent: they serve all waiting reads. */
    void begin(long number, long commitIndex) {
        if (!waiting.isEmpty()) {
            inProgress.addLast(new Round(number, commitIndex, waiting));
            waiting = new ArrayList<>();
        }
    }

    /** A majority has answered round {@code number} or a later one. */
    void confirmed(long number, Consumer<Answer> answers) {
        while (!inProgress.isEmpty() && inProgress.getFirst().number <= number) {
            Round oldest = inProgress.removeFirst();
            oldest.tickets.forEach(ticket -> answers.accept(new Answer.ReadIndex(ticket, oldest.commitIndex)));
        }
    }

    /** The leadership has ended. */
    void refuseAll(Consumer<Answer> answers) {
        begin(Long.MAX_VALUE, 0);
        for (Round round : inProgress) {
            round.tickets.forEach(ticket -> answers.accept(new Answer.Refused(ticket, Answer.Refusal.NOT_LEADER)));
        }
        inProgress.clear();
    }

    private record Round(long number, long commitIndex, List<Long> tickets) {
    }
}
