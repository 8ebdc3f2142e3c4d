package io.quarkiverse.raftconfig.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;

/**
 * A client with properties of its own. It changes them together, depending on a comparison, and rolls them back. It does not
 * wait for answers, and the history of operations does not contain its writes, because a rollback is not an operation on one
 * property. Their effects are checked where the state is compared with the {@link StateModel}.
 */
final class SimReverter {
    static final String PREFIX = "undone.";
    private static final int PROPERTIES = 3;

    private final Simulation simulation;
    private final SimOptions options;
    private final SplittableRandom random;
    private int written;
    private boolean retired;
    private @Nullable StampedCommand keyed;
    private @Nullable Outcome outcomeOfKeyed;

    SimReverter(Simulation simulation, SimOptions options, SplittableRandom random) {
        this.simulation = simulation;
        this.options = options;
        this.random = random;
    }

    /** Changes that remove everything it has written. */
    static List<Transaction.Change> removals() {
        List<Transaction.Change> removals = new ArrayList<>();
        for (int i = 0; i < PROPERTIES; i++) {
            removals.add(new Transaction.Change(PREFIX + i, null, Expectation.none()));
        }
        return removals;
    }

    void begin() {
        simulation.time().schedule(1 + random.nextLong(options.thinkMicros() * 2), this::next);
    }

    void retire() {
        retired = true;
    }

    private void next() {
        SimNode node = simulation.anyNodeUp(random);
        if (!retired && node != null) {
            ask(node.requireLife().node);
        }
        if (!retired) {
            begin();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void ask(RaftNode node) {
        StampedCommand again = keyed;
        StampedCommand command = again != null && random.nextInt(4) == 0 ? again : drawn();
        if (command.idempotencyKey() != null && command != again) {
            keyed = command;
            outcomeOfKeyed = null;
        }
        node.propose(command, options.electionTimeoutMillis() * 2L)
                .whenComplete((outcome, failure) -> simulation.time().schedule(0, () -> answered(command, outcome)));
    }

    @SuppressWarnings("ReferenceEquality")
    private void answered(StampedCommand command, @Nullable Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied && !applied.succeeded()) {
            simulation.scenes().count(Scene.COMPARE_FAILED);
        } else if (outcome instanceof Outcome.KeyReused) {
            throw new Violation("KnownOutcome", "the key of " + command + " was used for something else");
        }
        if (outcome != null && !(outcome instanceof Outcome.KeysExhausted) && command == keyed && !options.keysExpire()) {
            Outcome known = outcomeOfKeyed;
            if (known == null) {
                outcomeOfKeyed = outcome;
            } else if (!isRetryOf(known, outcome) && !isRetryOf(outcome, known)) {
                throw new Violation("KnownOutcome", command + " was answered in two ways: " + known + ", " + outcome);
            }
        }
    }

    /**
     * The state remembers no authors, so the outcome of a retry names its own caller. That differs if the first attempt was
     * made before the feature level for names was raised.
     */
    private static boolean isRetryOf(Outcome first, Outcome retry) {
        Outcome expected = unrepeated(first);
        return expected.equals(unrepeated(retry)) || expected.equals(withoutAuthors(unrepeated(retry)));
    }

    private static Outcome withoutAuthors(Outcome outcome) {
        return outcome instanceof Outcome.Applied applied
                ? new Outcome.Applied(applied.revision(), applied.succeeded(),
                        applied.results().stream().map(SimReverter::withoutAuthor).toList(), applied.repeated())
                : outcome;
    }

    private static Outcome.Result withoutAuthor(Outcome.Result result) {
        Property it = result.property();
        return it == null ? result
                : new Outcome.Result(result.name(), new Property(it.name(), it.value(), it.revision(), it.createdRevision(),
                        it.version(), "", it.modifiedAt(), it.comment()), result.existed());
    }

    /** The same, whether it was done now or before. */
    private static Outcome unrepeated(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied applied ->
                new Outcome.Applied(applied.revision(), applied.succeeded(), applied.results(), false);
            case Outcome.RolledBack done -> new Outcome.RolledBack(done.revision(), done.changed(), false);
            default -> outcome;
        };
    }

    private StampedCommand drawn() {
        written++;
        // Where the time jumps by days, no key is remembered for long.
        String key = random.nextInt(3) == 0 && !options.wallJumps() ? "reverter-" + written : null;
        if (random.nextInt(3) == 0) {
            long newest = simulation.acknowledgedRevision();
            long to = Math.max(0, newest + 1 - random.nextLong(random.nextBoolean() ? 5 : newest + 2));
            return new Rollback("reverter", null, key, to, PREFIX + (random.nextInt(4) == 0 ? "0" : ""));
        }
        Transaction transaction = new Transaction("reverter", null, key, changes());
        return random.nextBoolean() ? transaction : transaction.comparing(compares(), changes());
    }

    private List<Transaction.Compare> compares() {
        List<Transaction.Compare> compares = new ArrayList<>();
        for (int i = 0; i < 1 + random.nextInt(2); i++) {
            Expectation expectation = switch (random.nextInt(4)) {
                case 0 -> Expectation.absent();
                case 1 -> Expectation.version(1 + random.nextInt(3));
                case 2 -> Expectation.value("v" + random.nextInt(3));
                default -> Expectation.present();
            };
            compares.add(new Transaction.Compare(PREFIX + random.nextInt(PROPERTIES), expectation));
        }
        return compares;
    }

    private List<Transaction.Change> changes() {
        List<Transaction.Change> changes = new ArrayList<>();
        for (int i = 0; i < PROPERTIES; i++) {
            if (random.nextBoolean()) {
                changes.add(new Transaction.Change(PREFIX + i, random.nextInt(4) == 0 ? null : "v" + random.nextInt(3),
                        random.nextInt(8) == 0 ? Expectation.present() : Expectation.none()));
            }
        }
        return changes;
    }
}
