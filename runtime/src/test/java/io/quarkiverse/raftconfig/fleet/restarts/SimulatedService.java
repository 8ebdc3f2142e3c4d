package io.quarkiverse.raftconfig.fleet.restarts;

import static io.quarkiverse.raftconfig.fleet.restarts.SimulatedStore.SIGN;
import static io.quarkiverse.raftconfig.fleet.restarts.SimulatedStore.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart.Outcome;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin.Role;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder.Kind;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Health;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Support;

/**
 * The instances of a service and the members of its store, in virtual time, with a supervisor and with faults. Each process has
 * the real {@link Departure}. Each order that takes effect is checked against what really runs.
 */
final class SimulatedService {

    static final String NAME = "kiosk";
    /** Each of these values breaks a process that starts with it, in another way. */
    static final List<String> BAD_VALUES = List.of("stops-start", "throws-in-run", "exits-late", "fails-liveness",
            "fails-bean");
    static final long GOOD_START_MILLIS = 30_000;
    static final long DRAIN_MILLIS = 5_000;
    static final long ORDER_MILLIS = 15_000;
    private static final long ROLL_CALL_MILLIS = 4_000;
    /** After this time, no failed process is started again, so that a run ends. */
    private static final long SUPERVISED_MILLIS = 400_000;

    private static final ApplicationBuild STORE = new ApplicationBuild("store", "s", List.of("store"));

    final Random random;
    final List<Slot> slots = new ArrayList<>();
    final SimulatedStore store = new SimulatedStore();
    /** The slots in which a process has started with a bad value. */
    final Set<Long> reachedByBadValue = new TreeSet<>();
    /** Whether the service has a {@code run} method, so that a process shows its role only after its start. */
    boolean hasRunMethod;
    /** For so long after each start, the liveness check of the service is down. */
    long warmUpMillis;
    long now;
    int exits;
    long writtenAt = -1;
    private final PriorityQueue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
    private long lastNumber;
    private long faultAt = -1;
    private long leaderlessUntil;

    private record Event(long at, long number, Runnable action) {
    }

    /** A place in which the supervisor keeps one process running. */
    final class Slot {
        final boolean isMember;
        ApplicationBuild build;
        String name;
        long process;
        final long number = ++lastNumber;
        long startRevision = store.revision();
        Map<String, String> values = store.values();
        /** A bad value in its deployment, or null. */
        @Nullable
        String ownFault;
        /** Later than now while the process starts, or while there is none. */
        long startedAt = -3_600_000;
        long cutOffUntil;
        /** Until then, a readiness check of the application is down. */
        long failingUntil;
        Departure departure = new Departure(DRAIN_MILLIS, ORDER_MILLIS);
        LivenessHistory liveness = new LivenessHistory(GOOD_START_MILLIS);

        Slot(String name, ApplicationBuild build, boolean isMember) {
            this.name = name;
            this.build = build;
            this.isMember = isMember;
            this.process = ++lastNumber;
        }

        boolean runs() {
            return startedAt <= now;
        }

        boolean isReachable() {
            return runs() && cutOffUntil <= now;
        }

        boolean isOfService() {
            return build.application().equals(NAME);
        }

        boolean isOutdated() {
            return isOfService() && SimulatedStore.differences(values, store.values()).contains(ZONE);
        }

        boolean stays() {
            return runs() && !departure.hasLeftLoadBalancer(now);
        }

        boolean getsRequests() {
            return isOfService() && stays() && failingUntil <= now;
        }

        Health health() {
            if (failingUntil > now) {
                return Health.NOT_READY;
            }
            return now - startedAt < DRAIN_MILLIS ? Health.READY : Health.ESTABLISHED;
        }

        /** Empty if the process has no bad value. */
        String fault() {
            return !isOfService() ? ""
                    : Stream.of(ownFault, values.get(ZONE), values.get(SIGN))
                            .filter(it -> it != null && BAD_VALUES.contains(it))
                            .findFirst().orElse("");
        }

        ProcessOrigin origin() {
            return new ProcessOrigin(number, build.schema().hashCode(), Role.REPLICA);
        }

        Instance answer() {
            Departure.Position position = departure.position(now);
            boolean isLive = !fault().equals("fails-liveness") && (!isOfService() || now - startedAt >= warmUpMillis);
            liveness.add(now, isLive);
            var details = new InstanceDetails(origin(), liveness.probationMillis(now - startedAt), DRAIN_MILLIS,
                    SimulatedStore.differences(values, store.values()).stream().filter(SIGN::equals).toList(),
                    isLive ? List.of() : List.of("conveyor"),
                    fault().equals("fails-bean") ? List.of("Printer") : List.of(), false);
            return new Instance(process, name, build, isMember, Support.SUPERVISED, health(), startRevision,
                    isOutdated() ? List.of(ZONE) : List.of(), position.stage(), position.claim(), details);
        }

        /** The process ends, and the supervisor starts another one. A follower gets a new name. */
        void replace() {
            process = ++lastNumber;
            departure = new Departure(DRAIN_MILLIS, ORDER_MILLIS);
            liveness = new LivenessHistory(GOOD_START_MILLIS);
            startRevision = store.revision();
            values = store.values();
            name = isMember ? name : "node-" + process;
            if (isOfService() && BAD_VALUES.contains(values.get(ZONE))) {
                reachedByBadValue.add(number);
            }
            long startMillis = 1_000L + random.nextInt(20_000);
            startedAt = now + startMillis;
            InstanceStart start = new InstanceStart(process, build, name, startRevision, now, 0, Outcome.OPEN)
                    .withOrigin(origin());
            switch (fault()) {
                case "stops-start" -> failAfter(startMillis, start.withOrigin(
                        new ProcessOrigin(number, origin().release(), hasRunMethod ? Role.UNDECIDED : Role.REPLICA)));
                case "throws-in-run" ->
                    failAfter(startMillis, start.withOrigin(new ProcessOrigin(number, origin().release(), Role.JOB)));
                case "exits-late" -> failAfter(startMillis + random.nextInt((int) GOOD_START_MILLIS), start);
                case "fails-liveness" -> reportAfter(
                        startMillis + GOOD_START_MILLIS + LivenessHistory.patienceMillis(GOOD_START_MILLIS),
                        start.with(Outcome.FAILED));
                default -> reportAfter(startMillis + Math.max(GOOD_START_MILLIS, warmUpMillis), start.with(Outcome.GOOD));
            }
        }

        private void reportAfter(long millis, InstanceStart start) {
            String cluster = store.cluster();
            after(millis, () -> {
                if (process == start.id() && cluster.equals(store.cluster())) {
                    store.report(start);
                }
            });
        }

        private void failAfter(long millis, InstanceStart start) {
            reportAfter(millis, start.with(Outcome.EXITED));
            after(millis, () -> {
                if (process == start.id()) {
                    startedAt = Long.MAX_VALUE;
                    faultAt = now;
                    after(1_000L + random.nextInt(60_000), () -> {
                        if (process == start.id() && now < SUPERVISED_MILLIS) {
                            replace();
                        }
                    });
                }
            });
        }
    }

    /** @param followers 0 for an embedded store */
    SimulatedService(Random random, int members, int followers) {
        this.random = random;
        // So that a restore can go back to before the start of all instances.
        IntStream.range(0, 3).forEach(i -> store.write(ZONE, "zone-" + i));
        IntStream.range(0, members).forEach(i -> slots.add(new Slot("member-" + i, followers == 0 ? build(1) : STORE, true)));
        IntStream.range(0, followers).forEach(i -> slots.add(new Slot("follower-" + i, build(1), false)));
    }

    void write(String name, String value) {
        store.write(name, value);
        writtenAt = now;
    }

    void restore() {
        store.restore(1);
        writtenAt = now;
    }

    String anyBadValue() {
        return BAD_VALUES.get(random.nextInt(BAD_VALUES.size()));
    }

    /** A job answers no roll call, so only its start shows it. */
    void runJob() {
        long id = ++lastNumber;
        store.report(new InstanceStart(id, build(1), "job-" + id, store.revision(), now, 0,
                random.nextBoolean() ? Outcome.GOOD : Outcome.EXITED)
                .withOrigin(new ProcessOrigin(0, build(1).schema().hashCode(), Role.JOB)));
    }

    private static ApplicationBuild build(int version) {
        return new ApplicationBuild(NAME, "v" + version, List.of("prod"));
    }

    void after(long millis, Runnable action) {
        events.add(new Event(now + millis, ++lastNumber, action));
    }

    void run() {
        for (Event event = events.poll(); event != null; event = events.poll()) {
            now = event.at;
            event.action.run();
        }
    }

    List<Slot> select(Predicate<Slot> which) {
        return slots.stream().filter(which).toList();
    }

    Slot anyOf(List<Slot> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }

    void injectFault() {
        Slot victim = anyOf(slots);
        switch (random.nextInt(4)) {
            case 0 -> victim.replace();
            case 1 -> victim.cutOffUntil = now + random.nextInt(30_000);
            case 2 -> {
                victim.failingUntil = now + random.nextInt(60_000);
                after(victim.failingUntil - now, () -> faultAt = now);
            }
            default -> leaderlessUntil = now + random.nextInt(3_000);
        }
        faultAt = now;
    }

    /** As a StatefulSet does: replaces the next instance of the old build when all are ready. */
    void rollOut(int attemptsLeft) {
        List<Slot> old = select(it -> it.build.equals(build(1)));
        if (!old.isEmpty() && select(it -> it.isOfService() && !it.getsRequests()).isEmpty()) {
            old.getFirst().build = build(2);
            old.getFirst().replace();
            faultAt = now;
        }
        if (attemptsLeft > 0) {
            after(2_000, () -> rollOut(attemptsLeft - 1));
        }
    }

    /** Null if {@code member} can't make a linearizable read. */
    RestartGroup.@Nullable Members confirmedMembers(Slot member) {
        List<Slot> voters = select(it -> it.isMember);
        long reachable = voters.stream().filter(Slot::isReachable).count();
        SortedSet<String> names = voters.stream().map(it -> it.name).collect(Collectors.toCollection(TreeSet::new));
        boolean hasLeader = member.isReachable() && now >= leaderlessUntil && 2 * reachable > voters.size();
        return hasLeader ? new RestartGroup.Members(member.name, names, names, reachable == voters.size()) : null;
    }

    /**
     * Each instance gets the call at another time, perhaps twice, and perhaps after its timeout.
     *
     * @param decidedAt when the roll call began on which the orders are based
     */
    void call(List<ExitOrder> orders, long decidedAt, Consumer<List<Instance>> result) {
        List<Instance> answers = new ArrayList<>();
        long slowest = 0;
        for (Slot slot : select(Slot::isReachable)) {
            long delay = random.nextInt(100) == 0 ? random.nextInt(12_000) : random.nextInt(300);
            slowest = Math.max(slowest, Math.min(delay, ROLL_CALL_MILLIS));
            if (delay >= ROLL_CALL_MILLIS && !slot.isMember) {
                answers.add(Instance.absent("", slot.build, false, Support.SILENT));
            }
            after(delay, () -> {
                if (slot.isReachable()) {
                    orders.forEach(order -> obey(slot, order, decidedAt));
                    answers.addAll(delay < ROLL_CALL_MILLIS ? List.of(slot.answer()) : List.of());
                }
            });
            if (!orders.isEmpty() && random.nextInt(10) == 0) {
                after(random.nextInt(30_000), () -> orders.forEach(order -> obey(slot, order, decidedAt)));
            }
        }
        after(slowest, () -> result.accept(Instance.withoutDuplicates(answers)));
    }

    private void obey(Slot slot, ExitOrder order, long decidedAt) {
        if (order.process() != slot.process || !slot.departure.obey(now, order)) {
            return;
        }
        // No rule can foresee a fault that comes after the roll call.
        if ((order.kind() == Kind.DRAIN || order.kind() == Kind.EXIT) && faultAt < decidedAt) {
            if (slot.failingUntil <= now) {
                assertThat(select(Slot::getsRequests)).as("the ready instances").isNotEmpty();
            }
            assertThat(select(it -> slot.isMember && it.isMember && it != slot && !it.stays()))
                    .as("the other members that are down").isEmpty();
        }
        if (order.kind() == Kind.EXIT) {
            exits++;
            after(random.nextInt(3_000), () -> {
                if (slot.process == order.process()) {
                    slot.replace();
                }
            });
        }
    }
}
