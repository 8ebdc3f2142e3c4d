package io.quarkiverse.raftconfig.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.node.Insides;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.raft.Membership;

/**
 * The second part of a run: a majority is healed for good, while the others may stay dead or unreachable. The healed nodes
 * must elect a leader, accept a write and answer a read through each of them, and reach the same state, within a number of
 * election timeouts.
 */
final class Liveness {
    /** In election timeouts of a clock at half speed. */
    private static final int PATIENCE = 40;

    /** A request to join has a timeout of ten seconds, by a clock that may run at half speed. */
    private static final long REQUEST_MICROS_MAX = 20_000_000;

    private final Simulation simulation;
    private final SimOptions options;
    private final Nemesis nemesis;
    private final SplittableRandom random;
    /**
     * What was begun before may take long: what the clients have left, and what learners are to take up, where a link carries
     * one entry at a time, a round trip for each; and what a disk does that was slow when it began.
     */
    private long backlogMicros;

    Liveness(Simulation simulation, SimOptions options, Nemesis nemesis) {
        this.simulation = simulation;
        this.options = options;
        this.nemesis = nemesis;
        this.random = options.stream(7);
    }

    /** @throws Violation if they do not */
    void show() {
        nemesis.calm();
        List<SimNode> healed = healed();
        simulation.trace(() -> "liveness: " + healed + " are healed");
        for (SimNode node : simulation.nodes()) {
            if (healed.contains(node)) {
                restore(node);
            } else if (random.nextBoolean()) {
                simulation.crash(node);
            }
        }
        backlogMicros = backlogMicros(healed);
        boolean areHeard = random.nextBoolean();
        nemesis.cutOff(node -> !healed.contains(node), areHeard);

        if (options.changes().happen()) {
            await("a leader, and no change of the membership is under way", this::isAtRest);
        }
        List<SimNode> members = healed.stream().filter(this::isMember).toList();
        await("a leader, and all have caught up with it",
                () -> members.stream().allMatch(node -> isCaughtUp(node) || !isMember(node)));
        for (SimNode node : members) {
            if (!simulation.versions().waitsForVoters(node)) {
                awaitWrite(node);
            }
        }
        await("all have applied the same, and told their listeners",
                () -> isSame(members.stream().filter(this::isMember).toList())
                        && members.stream().allMatch(simulation.listeners()::isUpToDate));
        keepsItsLeader();
        // A node that is not a member asks the leader again and again; each request ends with its timeout.
        nemesis.cutOff(node -> !isMember(node), false);
        backlogMicros += REQUEST_MICROS_MAX;
        await("nobody waits within them any more", () -> members.stream()
                .allMatch(node -> !isMember(node) || Insides.areEmpty(node.requireLife().node)));
        simulation.scenes().count(Scene.LIVENESS_SHOWN);
        if (options.slowsDisks()) {
            bearsSlowDisks();
        }
    }

    /** All voters return first, because otherwise a slow disk would be a second fault. One that has lost its disk can't. */
    private void bearsSlowDisks() {
        await("a leader", () -> simulation.leader() != null);
        Membership membership = Objects.requireNonNull(simulation.leader()).requireLife().status.membership();
        List<SimNode> voters = simulation.nodes().stream().filter(node -> membership.isVoter(node.replica())).toList();
        if (voters.size() >= 3 && voters.size() == membership.voters().size()) {
            voters.forEach(this::restore);
            nemesis.cutOff(node -> !voters.contains(node), false);
            backlogMicros = backlogMicros(voters);
            await("all voters have caught up", () -> voters.stream().allMatch(node -> isCaughtUp(node) || !isMember(node)));
            if (simulation.versions().isBelowWrittenLevel()) {
                // The first write through an updated voter may change the leader.
                voters.forEach(this::awaitWrite);
            }
            keepsItsLeader();
            if (voters.stream().allMatch(node -> node.requireLife().status.membership().equals(membership))) {
                simulation.slowDisks().show(voters);
            }
        }
    }

    /**
     * Without lost or late messages, and with correct clocks, there is no election; at most one, because of earlier losses.
     * This holds once the timers of slower clocks have fired, and the resulting split votes are over.
     */
    private void keepsItsLeader() {
        SimNetwork.Weather weather = simulation.network().weather();
        simulation.network().weather(new SimNetwork.Weather(weather.delayMicrosMin(), weather.delayMicrosMax(), 0, 0, 0));
        simulation.nodes().forEach(node -> node.clock().runAt(1));
        passElectionTimeouts(10);
        long before = termOfLeader();
        passElectionTimeouts(10);
        long after = termOfLeader();
        if (after > before + 1) {
            throw new Violation("Liveness", "nothing goes wrong, and the term goes from " + before + " to " + after);
        }
    }

    private void passElectionTimeouts(int count) {
        long untilMicros = simulation.time().nowMicros() + options.electionTimeoutMillis() * 1_000L * count;
        while (simulation.next(untilMicros)) {
            // Let time pass.
        }
    }

    private long termOfLeader() {
        await("a leader", () -> simulation.leader() != null);
        return Objects.requireNonNull(simulation.leader()).requireLife().status.term();
    }

    /** Founding takes all members. Later, a majority of the voters that still have their disks is enough. */
    private List<SimNode> healed() {
        List<SimNode> sound = new ArrayList<>(simulation.nodes());
        boolean founded = simulation.commits().committed() > 0;
        if (!founded) {
            sound.forEach(this::restore);
            backlogMicros = backlogMicros(sound);
            await("a cluster is founded", () -> simulation.commits().committed() > 0);
        }
        if (options.changes().happen()) {
            return healedOf(sound);
        }
        sound.removeIf(node -> !simulation.model().membership().voters().contains(node.replica()));
        int majority = simulation.nodes().size() / 2 + 1;
        int left = founded ? majority + random.nextInt(sound.size() - majority + 1) : sound.size();
        while (sound.size() > left) {
            sound.remove(random.nextInt(sound.size()));
        }
        return sound;
    }

    /** Some of which can decide, whatever the membership comes to. */
    private List<SimNode> healedOf(List<SimNode> all) {
        List<SimNode> left = new ArrayList<>(all);
        int tries = random.nextInt(2 * all.size());
        for (int i = 0; i < tries; i++) {
            SimNode one = left.get(random.nextInt(left.size()));
            if (simulation.operator().deciders().remain(node -> node != one && left.contains(node))) {
                left.remove(one);
            }
        }
        return left;
    }

    /** No operator will request another membership. Nodes that do so because of their settings remove no members. */
    private boolean isAtRest() {
        SimNode leader = simulation.leader();
        return leader != null && !leader.requireLife().status.changing()
                && isMember(leader) && !simulation.operator().deciders().areAwaited();
    }

    /** By the leader's membership; without a leader, all are included. */
    private boolean isMember(SimNode node) {
        SimNode leader = simulation.leader();
        return !options.changes().happen() || leader == null
                || leader.requireLife().status.membership().isMember(node.replica());
    }

    /** Starts a node that is down, and restarts one that is broken. */
    private void restore(SimNode node) {
        if (node.isUp() && isBroken(node.requireLife())) {
            simulation.crash(node);
        }
        simulation.start(node);
    }

    private long backlogMicros(List<SimNode> healed) {
        long entryMicros = 4 * (options.weather().delayMicrosMax() + options.diskMicros())
                + lostMicros(options.raft().heartbeatIntervalMillis());
        return missing(healed) * entryMicros + disksBusyMicros() + snapshotMicros();
    }

    /** A snapshot goes chunk by chunk, and for each that is lost its sender waits for four election timeouts. */
    private long snapshotMicros() {
        int chunkBytesMin = simulation.nodes().stream().mapToInt(node -> node.settings().snapshotChunkBytes()).min()
                .orElseThrow();
        long chunks = simulation.snapshotBytesMax() / chunkBytesMin + 1;
        return chunks * (2 * options.weather().delayMicrosMax() + options.diskMicros()
                + lostMicros(4L * options.electionTimeoutMillis()));
    }

    /** What a message and its answer cost on the way, on average and with room, if the loss of one is noticed after a time. */
    private long lostMicros(long noticedAfterMillis) {
        SimNetwork.Weather weather = options.weather();
        return (long) (2 * (weather.lossRate() + weather.lateRate()) * 3_000 * noticedAfterMillis);
    }

    /** How many entries are not committed yet, or missing on a node of {@code healed}, or waiting for a leader there. */
    private long missing(List<SimNode> healed) {
        long last = 0;
        for (SimNode node : simulation.nodes()) {
            last = Math.max(last, node.isUp() ? node.requireLife().node.status().lastLogIndex() : 0);
        }
        long held = simulation.commits().committed();
        long waiting = 0;
        for (SimNode node : healed) {
            held = Math.min(held, node.requireLife().node.status().lastLogIndex());
            waiting += Insides.waiting(node.requireLife().node);
        }
        return Math.max(0, last - held) + waiting;
    }

    private long disksBusyMicros() {
        long until = simulation.time().nowMicros();
        for (SimNode node : simulation.nodes()) {
            until = Math.max(until, node.isUp() ? node.requireLife().lanes.busyUntilMicros() : 0);
        }
        return until - simulation.time().nowMicros();
    }

    private static boolean isBroken(SimNode.Life life) {
        return life.status.degraded() != null || life.store.hasFailed();
    }

    private boolean isCaughtUp(SimNode node) {
        MemberStatus status = node.requireLife().status;
        SimNode leader = simulation.leader();
        return leader != null && leader.id().equals(status.leader()) && status.caughtUp();
    }

    private void awaitWrite(SimNode node) {
        AtomicBoolean done = new AtomicBoolean();
        writeUntil(node, done);
        // An old request that arrives late may still remove it.
        await("a write through " + node + " is done", () -> done.get() || !isMember(node));
        AtomicBoolean found = new AtomicBoolean();
        readUntil(node, node.requireLife().state.revision(), found);
        await("a linearizable read on " + node + " is answered", () -> found.get() || !isMember(node));
    }

    private void writeUntil(SimNode node, AtomicBoolean done) {
        write(node).whenComplete((outcome, failure) -> {
            if (failure == null) {
                done.set(true);
            } else {
                simulation.time().schedule(options.electionTimeoutMillis() * 500L, () -> writeUntil(node, done));
            }
        });
    }

    /**
     * First all that clients have left is removed, then as much is written as the store may hold: nothing else takes up room.
     */
    private CompletionStage<Outcome> write(SimNode node) {
        List<Transaction.Change> removals = new ArrayList<>();
        for (int i = 0; i < options.properties(); i++) {
            removals.add(new Transaction.Change("p" + i, null, Expectation.none()));
        }
        removals.addAll(SimReverter.removals());
        List<Transaction.Change> changes = new ArrayList<>();
        for (int i = 0; i < Math.min(3, options.propertiesMax()); i++) {
            changes.add(new Transaction.Change("last" + i, "by " + node.id() + simulation.tick(), Expectation.none()));
        }
        return propose(node, removals).thenCompose(removed -> propose(node, changes));
    }

    private CompletionStage<Outcome> propose(SimNode node, List<Transaction.Change> changes) {
        return node.requireLife().node.propose(new Transaction("liveness", null, null, changes),
                options.electionTimeoutMillis() * 4L);
    }

    private void readUntil(SimNode node, long revision, AtomicBoolean done) {
        node.requireLife().node.readLinearizable(options.electionTimeoutMillis() * 4L).whenComplete((state, failure) -> {
            if (failure == null) {
                simulation.time().schedule(0, () -> simulation.read(node, revision, state));
                done.set(true);
            } else {
                simulation.time().schedule(options.electionTimeoutMillis() * 500L, () -> readUntil(node, revision, done));
            }
        });
    }

    private boolean isSame(List<SimNode> nodes) {
        if (nodes.isEmpty()) {
            return true;
        }
        MemberStatus first = nodes.getFirst().requireLife().status;
        long hash = StateMachineSafety.hash(nodes.getFirst().requireLife().state);
        for (SimNode node : nodes) {
            MemberStatus status = node.requireLife().status;
            if (status.lastApplied() != status.lastLogIndex() || status.lastApplied() != first.lastApplied()
                    || StateMachineSafety.hash(node.requireLife().state) != hash) {
                return false;
            }
        }
        return true;
    }

    private void await(String what, BooleanSupplier condition) {
        VirtualTime time = simulation.time();
        long untilMicros = time.nowMicros() + options.electionTimeoutMillis() * 1000L * PATIENCE + backlogMicros;
        while (!condition.getAsBoolean()) {
            if (!simulation.next(untilMicros)) {
                StringBuilder nodes = new StringBuilder();
                simulation.nodes().forEach(node -> nodes.append("\n  ").append(node).append(": ")
                        .append(node.isUp() ? Insides.describe(node.requireLife().node) + " " + node.requireLife().status
                                : "down"));
                throw new Violation("Liveness", "within " + PATIENCE + " election timeouts it has not come to this: " + what
                        + nodes);
            }
        }
    }
}
