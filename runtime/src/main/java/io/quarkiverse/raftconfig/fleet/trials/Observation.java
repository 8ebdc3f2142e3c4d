package io.quarkiverse.raftconfig.fleet.trials;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence;

/**
 * How an instance compares with how it was before the trial.
 *
 * @param worse how it is clearly worse, with the numbers. No text has a value, a path or the message of a log record
 * @param suspected how it is probably worse. That is not enough for an objection, but shows that the objection of another
 *        instance has a cause that they share
 */
public record Observation(SortedMap<ObjectionKind, String> worse, SortedSet<ObjectionKind> suspected, TrialEvidence evidence) {

    public static final Observation NONE = new Observation(new TreeMap<>(), new TreeSet<>(), TrialEvidence.NONE);

    public Observation {
        worse = Collections.unmodifiableSortedMap(new TreeMap<>(worse));
        suspected = Collections.unmodifiableSortedSet(new TreeSet<>(suspected));
    }

    /** Adds what another probe of the same instance has observed. */
    public Observation and(Observation other) {
        SortedMap<ObjectionKind, String> allWorse = new TreeMap<>(other.worse);
        allWorse.putAll(worse);
        SortedSet<ObjectionKind> allSuspected = new TreeSet<>(suspected);
        allSuspected.addAll(other.suspected);
        return new Observation(allWorse, allSuspected, evidence.and(other.evidence));
    }
}
