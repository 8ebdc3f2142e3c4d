package io.quarkiverse.raftconfig.sim;

import java.util.List;
import java.util.SplittableRandom;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;

/**
 * A client that writes in a session and sends each write several times, through any node, even after it was answered or the
 * next one was sent. Its effects are checked where the state is compared with the {@link StateModel}; all answers to one
 * write must be equal.
 */
final class SimRepeater {
    private static final long SESSION = 7;

    private final Simulation simulation;
    private final SimOptions options;
    private final SplittableRandom random;
    private long serial;
    private long sends;
    private boolean retired;
    private @Nullable Sent last;
    private @Nullable Sent before;

    /** A write, and the revision that its answers name; 0 while there is none. */
    private static final class Sent {
        private final SessionCommand write;
        private long revision;

        Sent(SessionCommand write) {
            this.write = write;
        }
    }

    SimRepeater(Simulation simulation, SimOptions options, SplittableRandom random) {
        this.simulation = simulation;
        this.options = options;
        this.random = random;
    }

    void begin() {
        simulation.time().schedule(1 + random.nextLong(options.thinkMicros() * 2), this::next);
    }

    void retire() {
        retired = true;
    }

    private void next() {
        SimNode node = simulation.anyNodeUp(random);
        if (retired) {
            return;
        }
        sends++;
        long number = sends;
        if (node != null) {
            send(node.requireLife().node, number);
        }
        // A dead node does not answer.
        simulation.time().schedule(options.electionTimeoutMillis() * 4_000L, () -> goOn(number));
    }

    /** One copy after the other: what they leave in the logs is to be replicated in the end. */
    private void goOn(long number) {
        if (number == sends) {
            sends++;
            begin();
        }
    }

    private void send(RaftNode node, long number) {
        if (last == null || random.nextInt(3) == 0) {
            before = last;
            last = new Sent(drawn(node));
        }
        Sent sent = before != null && random.nextInt(4) == 0 ? before : last;
        node.propose(sent.write, options.electionTimeoutMillis() * 2L)
                .whenComplete((outcome, failure) -> simulation.time().schedule(0, () -> {
                    answered(sent, outcome);
                    goOn(number);
                }));
    }

    private SessionCommand drawn(RaftNode node) {
        var change = new Transaction.Change(SimReverter.PREFIX + "0", "r" + ++serial, Expectation.none());
        return new SessionCommand(SESSION, serial, node.state().lastApplied(),
                new Transaction("repeater", null, null, List.of(change)));
    }

    private void answered(Sent sent, @Nullable Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            if (sent.revision != 0 && sent.revision != applied.revision()) {
                throw new Violation("KnownOutcome", sent.write + " was made at revision " + sent.revision + " and at "
                        + applied.revision());
            }
            sent.revision = applied.revision();
        }
    }
}
