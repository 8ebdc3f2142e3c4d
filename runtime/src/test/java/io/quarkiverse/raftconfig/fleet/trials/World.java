package io.quarkiverse.raftconfig.fleet.trials;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.sim.VirtualTime;

/** Three members, their followers, and experiments with one property, in one thread. The same seed gives the same run. */
final class World {
    static final String NAME = "shop.timeout";
    static final List<ApplicationBuild> BUILDS = List.of(new ApplicationBuild("shop", "1"), new ApplicationBuild("orders", "1"),
            new ApplicationBuild("orders", "2"));

    final VirtualTime time = new VirtualTime();
    final long seed;
    final Random random;
    final List<Instance> members = new ArrayList<>();
    final List<Instance> instances = new ArrayList<>();
    final List<Experiment> experiments = new ArrayList<>();
    final SortedMap<String, Long> counts = new TreeMap<>();
    /** All states of the cluster, in order. */
    final List<PublishedState> states = new ArrayList<>();
    private final ConfigState truth = new ConfigState();
    Instance leader;
    private long lastIndex;
    private int lastValue;

    World(long seed, int followers) {
        this.seed = seed;
        this.random = new Random(seed);
        states.add(truth.published());
        write(newValue(), Expectation.none());
        for (int i = 0; i < 3; i++) {
            members.add(new Instance(this, "member-" + i, BUILDS.getFirst(), null));
        }
        leader = members.getFirst();
        instances.addAll(members);
        for (int i = 0; i < followers; i++) {
            Instance source = instances.get(random.nextInt(Math.min(instances.size(), 8)));
            instances.add(new Instance(this, "follower-" + i, BUILDS.get(random.nextInt(BUILDS.size())), source));
        }
        instances.forEach(Instance::start);
        time.passMillis(1_000);
    }

    long now() {
        return time.nowMillis();
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    void after(long millis, Runnable task) {
        time.schedule(millis * 1_000, task);
    }

    String newValue() {
        return "value " + ++lastValue;
    }

    Outcome write(@Nullable String value, Expectation expectation) {
        return write(new Change(NAME, value, expectation));
    }

    Outcome write(Change change) {
        Transaction transaction = new Transaction(new Transaction.Stamp(++lastIndex, 0, 0), "", null, null, List.of(change));
        Outcome outcome = truth.apply(lastIndex, TransactionCodec.encode(transaction));
        truth.publish();
        states.add(truth.published());
        instances.forEach(Instance::committed);
        return outcome;
    }

    static @Nullable String valueIn(PublishedState state) {
        Property property = state.find(NAME);
        return property == null ? null : property.value();
    }

    AssertionError violation(String invariant, Object... details) {
        return new AssertionError(invariant + ": " + List.of(details) + ", seed " + seed + ", at " + now() + " ms");
    }

    /** Something happens to the cluster, or to one process. */
    void disturb() {
        Instance anyone = instances.get(random.nextInt(instances.size()));
        switch (random.nextInt(8)) {
            case 0, 1 -> anyone.crash();
            case 2 -> anyone.pause(random.nextInt(12_000));
            case 3 -> {
                anyone.isSlow = !anyone.isSlow;
                count("slow nodes");
            }
            case 4 -> {
                leader = members.get(random.nextInt(members.size()));
                count("new leaders");
            }
            case 5 -> write(random.nextInt(4) == 0 ? null : newValue(), Expectation.none());
            case 6 -> write(new Change("other", newValue(), Expectation.none()));
            default -> anyone.isReady = !anyone.isReady;
        }
    }
}
