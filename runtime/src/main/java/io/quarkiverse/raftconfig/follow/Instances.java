package io.quarkiverse.raftconfig.follow;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.usage.FailedPlace;

/**
 * The running instances of one build, in a part of the tree.
 *
 * @param outdated those that need a restart
 * @param outdatedNodes the names of the first {@link #LISTED_MAX} of these
 * @param failed on how many instances each place can't use the present values; the first {@link #LISTED_MAX}
 */
public record Instances(long count, long lowestRevision, Outdated outdated, List<String> outdatedNodes,
        SortedMap<FailedPlace, Long> failed) {

    static final int LISTED_MAX = 20;

    public Instances {
        outdatedNodes = outdatedNodes.stream().sorted().distinct().limit(LISTED_MAX).toList();
        SortedMap<FailedPlace, Long> first = new TreeMap<>();
        failed.entrySet().stream().limit(LISTED_MAX).forEach(it -> first.put(it.getKey(), it.getValue()));
        failed = Collections.unmodifiableSortedMap(first);
    }

    /** Instances of which nothing else is known. */
    public static Instances of(long count, long lowestRevision) {
        return new Instances(count, lowestRevision, Outdated.NONE, List.of(), Collections.emptySortedMap());
    }

    /** @param oldValues the names of which it uses older values until it restarts */
    public static Instances one(String node, long revision, Collection<String> oldValues, Collection<FailedPlace> failed) {
        SortedMap<FailedPlace, Long> counts = new TreeMap<>();
        failed.forEach(place -> counts.put(place, 1L));
        return new Instances(1, revision, Outdated.of(oldValues), oldValues.isEmpty() ? List.of() : List.of(node), counts);
    }

    /** The same as a single instance. */
    Instances single(long revision) {
        return one(outdatedNodes.stream().findFirst().orElse(""), revision, outdated.byName().keySet(), failed.keySet());
    }

    public Instances and(Instances other) {
        SortedMap<FailedPlace, Long> both = new TreeMap<>(failed);
        other.failed.forEach((place, instances) -> both.merge(place, instances, Long::sum));
        return new Instances(count + other.count, Math.min(lowestRevision, other.lowestRevision), outdated.and(other.outdated),
                Stream.concat(outdatedNodes.stream(), other.outdatedNodes.stream()).toList(), both);
    }
}
