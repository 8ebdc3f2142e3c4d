package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.PlannedChange.Kind;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.node.VirtualCluster;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.sim.NewSeed;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.writes.DuePlans;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/**
 * Three nodes make plans, on virtual time, while their clocks differ by an hour and jump, leaders change, and nodes are killed,
 * sometimes all of them. A plan is made exactly once and never before its time, and a temporary value never outlives its end by
 * more than the time without a leader.
 */
@Tag("slow")
class PlansSimulationTest {
    private static final int SEEDS = Integer.getInteger("plans.seeds", 10);
    private static final WriteLimits LIMITS = new WriteLimits(200, 100, new StoreLimits(1_000, 1_000_000), 100, 20_000, 30_000,
            600_000, false);
    private static final long STEP_MILLIS = 100;
    private static final long MINUTE_MILLIS = 60_000;
    private static final long HOUR_MILLIS = 60 * MINUTE_MILLIS;
    /** The clocks of the simulation show a year in which the times of its plans are in the future for this machine. */
    private static final long LATER_MILLIS = Duration.ofDays(3_650).toMillis();
    /** Longer than a new leader needs. */
    private static final long LATE_MILLIS = 5_000;

    private enum Happened {
        BEGUN,
        ENDED,
        CANCELLED,
        BY_DURATION,
        BY_TIME,
        ALL_STOPPED,
        LEADER_KILLED,
        CLOCK_JUMPED
    }

    @Test
    void plansAreMadeOnceAndInTimeWhateverHappensToClocksAndLeaders() {
        Map<Happened, Integer> seen = new EnumMap<>(Happened.class);
        long first = Long.getLong("plans.first", 1);
        for (long seed = first; seed < first + SEEDS; seed++) {
            new Run(seed, seen).run();
        }
        assertThat(seen).containsOnlyKeys(Happened.values());
    }

    @Test
    @Tag("core")
    void theSameHoldsWithNewSeeds(@NewSeed int first) {
        for (long seed = first; seed < first + SEEDS; seed++) {
            new Run(seed, new EnumMap<>(Happened.class)).run();
        }
    }

    /**
     * A write of a value that no other write has.
     *
     * @param at when it begins; null for now
     * @param until when it ends; null for never
     */
    private record Write(String name, String value, @Nullable PlannedTime at, @Nullable PlannedTime until) {
    }

    /**
     * What has to happen to a property.
     *
     * @param value null removes it
     * @param dueMillis true time at which a duration is over
     * @param leaderlessMillis the time without a leader until it was planned
     * @param stops how often all nodes were stopped until it was planned
     */
    private record Due(Write write, Kind kind, @Nullable String value, PlannedTime time, long dueMillis, long leaderlessMillis,
            int stops) {
    }

    private static final class Run {
        private final long seed;
        private final Map<Happened, Integer> seen;
        private final SplittableRandom random;
        private final VirtualCluster cluster;
        private final Map<NodeId, Long> clockMillis = new TreeMap<>();
        private final Map<NodeId, ConfigClient> clients = new HashMap<>();
        private final Map<String, Write> writes = new HashMap<>();

        private final Map<String, String> values = new TreeMap<>();
        private final Map<String, Due> due = new TreeMap<>();
        private int written;
        private long revision;
        private long leaderlessMillis;
        private long leaderMillis;
        private int stops;
        private @Nullable AssertionError failure;

        Run(long seed, Map<Happened, Integer> seen) {
            this.seed = seed;
            this.seen = seen;
            this.random = new SplittableRandom(seed);
            this.cluster = new VirtualCluster(3, seed);
        }

        void run() {
            for (int i = 1; i <= 3; i++) {
                clockMillis.put(VirtualCluster.id(i), LATER_MILLIS + (random.nextInt(3) - 1) * HOUR_MILLIS);
                start(VirtualCluster.id(i));
            }
            cluster.awaitLeader();
            for (int step = 0; step < 150; step++) {
                pass(random.nextInt(8_000));
                if (random.nextInt(3) > 0) {
                    write();
                } else {
                    fault();
                }
            }
            // At the end all nodes run, and everything that is due gets made.
            List.copyOf(clockMillis.keySet()).stream().filter(it -> !cluster.running().contains(it)).forEach(this::start);
            cluster.awaitLeader();
            for (long left = 3 * HOUR_MILLIS; left > 0 && !due.isEmpty(); left -= MINUTE_MILLIS) {
                pass(MINUTE_MILLIS);
            }
            assertThat(due).as("seed %d: not made", seed).isEmpty();
            Map<String, String> there = new TreeMap<>();
            PublishedState state = cluster.node(cluster.awaitLeader()).state();
            state.properties().forEach((name, property) -> there.put(name, property.value()));
            assertThat(there).as("seed %d: values at the end", seed).isEqualTo(values);
        }

        private void start(NodeId id) {
            RaftNode node = cluster.start(id);
            SimLoop loop = cluster.loop(id);
            loop.jumpWall(Objects.requireNonNull(clockMillis.get(id)));
            var client = new ConfigClient(cluster.fleet(id), TestRules.of(LIMITS, NameRules.DEFAULTS), AnyThread.alone(), 10);
            clients.put(id, client);
            DuePlans plans = new DuePlans(node::state, () -> node.status().role() == Role.LEADER, client::writer,
                    client.validator().encryption(),
                    () -> new Clocks(Instant.ofEpochMilli(loop.wallClockMillis()), node.clock().log().getAsLong()), node::stops,
                    (delay, task) -> loop.schedule(delay.toMillis(), task));
            node.addListener(new NodeListener() {
                @Override
                public void stateChanged(PublishedState before, PublishedState after) {
                    try {
                        after.history().after(Math.min(revision, after.revision())).forEach(it -> made(it, loop));
                    } catch (AssertionError e) {
                        // The node would only log it.
                        failure = failure == null ? e : failure;
                    }
                    plans.changed();
                }

                @Override
                public void leaderChanged(@Nullable NodeId leader, long term) {
                    // The status follows a moment after the event.
                    loop.schedule(1, plans::changed);
                }
            });
        }

        private void pass(long millis) {
            for (long left = millis; left > 0; left -= STEP_MILLIS) {
                cluster.time().passMillis(STEP_MILLIS);
                boolean leads = cluster.running().size() > 1 && cluster.leaderOrNull() != null;
                leaderlessMillis += leads ? 0 : STEP_MILLIS;
                leaderMillis = leads ? leaderMillis + STEP_MILLIS : 0;
                if (failure != null) {
                    throw failure;
                }
                due.values().forEach(this::checkNotLate);
            }
        }

        private long now() {
            return cluster.time().nowMillis();
        }

        private void fault() {
            NodeId any = VirtualCluster.id(1 + random.nextInt(3));
            boolean runs = cluster.running().contains(any);
            int kind = random.nextInt(8);
            if (kind == 0) {
                cluster.running().forEach(cluster::crash);
                stops++;
                count(Happened.ALL_STOPPED);
                pass(random.nextInt(60_000));
                clockMillis.keySet().forEach(this::start);
            } else if (kind < 3 && runs) {
                // Back to the right time, or an hour away from it.
                long wrong = LATER_MILLIS + (random.nextInt(3) - 1) * HOUR_MILLIS;
                cluster.loop(any).jumpWall(wrong - Objects.requireNonNull(clockMillis.get(any)));
                clockMillis.put(any, wrong);
                count(Happened.CLOCK_JUMPED);
            } else if (!runs) {
                start(any);
            } else if (cluster.running().size() == 3) {
                // After some quiet time, a node that has just been restarted may have to lead. It does not know that time.
                NodeId restarted = kind == 3 ? any : null;
                if (restarted != null) {
                    cluster.crash(restarted);
                    pass(random.nextInt(60_000));
                }
                NodeId leader = cluster.leaderOrNull();
                cluster.crash(leader == null ? cluster.running().getFirst() : leader);
                if (restarted != null) {
                    start(restarted);
                }
                count(Happened.LEADER_KILLED);
            }
        }

        private void write() {
            List<NodeId> running = cluster.running();
            if (running.isEmpty()) {
                return;
            }
            NodeId through = running.get(random.nextInt(running.size()));
            String name = "abcd".substring(random.nextInt(4)).substring(0, 1);
            PlannedTime at = random.nextInt(3) == 0 ? time(through, 0) : null;
            PlannedTime until = random.nextInt(3) > 0 ? time(through, at == null ? 0 : 90) : null;
            if (at != null && until != null && at.isDuration() != until.isDuration()) {
                until = null;
            }
            var write = new Write(name, "v" + ++written, at, until);
            writes.put(write.value, write);
            var transaction = new Transaction("ann", null, null, List.of(new Change(name, write.value, Expectation.none())));
            Objects.requireNonNull(clients.get(through))
                    .write(TestWrites.change(transaction, Duration.ofSeconds(5))
                            .scheduled(new WriteSchedule(at, until, null, null)))
                    .subscribe()
                    .with(done -> {
                    }, failure -> {
                    });
        }

        /** A duration, or a time by the clock of {@code node}. */
        private PlannedTime time(NodeId node, int laterSeconds) {
            int seconds = 1 + laterSeconds + random.nextInt(90);
            return random.nextInt(3) > 0 ? PlannedTime.after(Duration.ofSeconds(seconds))
                    : PlannedTime.at(Instant.ofEpochMilli(cluster.loop(node).wallClockMillis()).plusSeconds(seconds));
        }

        /** A revision that the first node shows now. */
        private void made(Revision shown, SimLoop loop) {
            if (shown.revision() <= revision) {
                return;
            }
            revision = shown.revision();
            for (PropertyChange change : shown.changes()) {
                if (RecordKind.isProperty(change.name())) {
                    changed(change, loop);
                }
            }
            for (PropertyChange change : shown.changes()) {
                if (change.after() == null && change.before() != null && !isPlanned(shown, change.before().value())) {
                    leftOut(Plans.of(change.before()), loop);
                }
                PlannedChange planned = change.after() == null ? null : Plans.of(change.after());
                Write write = planned == null || planned.kind() == Kind.END ? null : writes.get(planned.value());
                Due before = write == null ? null : due.get(write.name);
                if (write != null && write.at != null && (before == null || !before.write.equals(write))) {
                    due.put(write.name, due(write, Kind.BEGIN, write.value, write.at));
                }
            }
        }

        /** Whether the revision only changes the time of a plan. */
        private static boolean isPlanned(Revision revision, String value) {
            return revision.changes().stream().map(PropertyChange::after)
                    .anyMatch(it -> it != null && it.value().equals(value));
        }

        /** A change whose end was over when it was to begin is not made. */
        private void leftOut(@Nullable PlannedChange removed, SimLoop loop) {
            Due planned = removed == null ? null : due.get(removed.name());
            if (removed != null && planned != null && planned.kind == Kind.BEGIN
                    && planned.write.value.equals(removed.value())) {
                String notMade = "seed " + seed + ", revision " + revision + ": " + planned.write + " was not made";
                assertThat(planned.write.until).as(notMade).isNotNull();
                PlannedTime until = Objects.requireNonNull(planned.write.until);
                if (until.isDuration() && planned.stops == stops) {
                    long endMillis = planned.dueMillis - planned.time.millis() + until.millis();
                    assertThat(now()).as(notMade).isGreaterThanOrEqualTo(endMillis - 100);
                } else {
                    // After a stop of all nodes, the announced end of a duration counts too.
                    assertThat(removed.until()).as(notMade).isBeforeOrEqualTo(Instant.ofEpochMilli(loop.wallClockMillis()));
                }
                due.remove(removed.name());
            }
        }

        private void changed(PropertyChange change, SimLoop loop) {
            String name = change.name();
            String value = change.after() == null ? null : change.after().value();
            Due planned = due.remove(name);
            Write write = value == null ? null : writes.remove(value);
            if (write == null || write.at != null) {
                assertThat(planned).as("seed %d, revision %d: %s was changed though nothing was planned", seed, revision, name)
                        .isNotNull().extracting(Due::value).isEqualTo(value);
                checkNotEarly(Objects.requireNonNull(planned), loop);
                count(planned.kind == Kind.BEGIN ? Happened.BEGUN : Happened.ENDED);
                count(planned.time.isDuration() ? Happened.BY_DURATION : Happened.BY_TIME);
            } else if (planned != null) {
                count(Happened.CANCELLED);
            }
            if (write != null && write.until != null) {
                // Another end of a value that has one keeps the value that comes back.
                String back = planned != null && planned.kind == Kind.END ? planned.value : values.get(name);
                due.put(name, due(write, Kind.END, back, write.until));
            }
            if (value == null) {
                values.remove(name);
            } else {
                values.put(name, value);
            }
        }

        private Due due(Write write, Kind kind, @Nullable String value, PlannedTime time) {
            return new Due(write, kind, value, time, now() + time.millis(), leaderlessMillis, stops);
        }

        private void checkNotEarly(Due planned, SimLoop loop) {
            if (planned.time.isDuration() && planned.stops == stops) {
                assertThat(now()).as("seed %d, revision %d: %s was changed too early", seed, revision, planned.write.name)
                        .isGreaterThanOrEqualTo(planned.dueMillis - 100);
            } else if (!planned.time.isDuration() && leaderMillis > LATE_MILLIS) {
                // A new leader may commit what another one has begun.
                assertThat(Instant.ofEpochMilli(loop.wallClockMillis()))
                        .as("seed %d, revision %d: %s was changed too early", seed, revision, planned.write.name)
                        .isAfterOrEqualTo(planned.time.at());
            }
        }

        private void checkNotLate(Due planned) {
            if (planned.time.isDuration()) {
                long leaderless = leaderlessMillis - planned.leaderlessMillis;
                // After a stop of all nodes, the log's time continues from the last write, and a slow clock does not show more.
                long unknown = planned.stops == stops ? 0 : planned.time.millis();
                assertThat(now()).as("seed %d: %s is not changed in time", seed, planned.write)
                        .isLessThanOrEqualTo(planned.dueMillis + leaderless + unknown + LATE_MILLIS);
            }
        }

        private void count(Happened what) {
            seen.merge(what, 1, Integer::sum);
        }
    }
}
