package io.quarkiverse.raftconfig.fleet.trials;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence;

/** Collects the results of all tests of one sample, and keeps the most significant one of each kind. */
final class Findings {
    private final double level;
    private final SortedMap<ObjectionKind, Double> lowest = new TreeMap<>();
    private final SortedMap<ObjectionKind, String> worse = new TreeMap<>();
    private final SortedSet<ObjectionKind> suspected = new TreeSet<>();

    /** @param level a result of {@link Significance#level} */
    Findings(double level) {
        this.level = level;
    }

    /** @param persists whether the problem has lasted long enough for an objection, and is not over */
    void add(ObjectionKind kind, double probability, boolean persists, Supplier<String> text) {
        if (probability < Significance.SUSPICION) {
            suspected.add(kind);
        }
        if (persists && probability < lowest.getOrDefault(kind, level)) {
            lowest.put(kind, probability);
            worse.put(kind, text.get());
        }
    }

    Observation with(TrialEvidence evidence) {
        return new Observation(worse, suspected, evidence);
    }
}
