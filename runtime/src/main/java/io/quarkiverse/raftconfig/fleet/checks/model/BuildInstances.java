package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Counts the running instances of one build in a part of the follower tree, with their problems.
 *
 * @param outdated those that need a restart
 * @param outdatedNodes the names of the first {@link #LISTED_MAX} of these
 * @param failed on how many instances each place can't use the present values; the first {@link #LISTED_MAX}
 * @param rejectedNames for these places, the first {@link #LISTED_MAX} properties that they reject, without profiles
 * @param startupValues by node, its {@code startup.values} unless that is {@code all}; the first {@link #LISTED_MAX}
 * @param credentials how many of them use each token for one application, by its id, or are {@link #PEER}s. The others use the
 *        shared token, or plain text
 * @param warnings about settings with which an instance may miss its values or a safeguard; the first {@link #LISTED_MAX}
 * @param notReady how many of them have failed their last readiness probe
 */
public record BuildInstances(long count, long lowestRevision, OutdatedInstances outdated, List<String> outdatedNodes,
        SortedMap<FailedReader, Long> failed, SortedMap<FailedReader, List<String>> rejectedNames,
        SortedMap<String, String> startupValues, SortedMap<String, Long> credentials, List<String> warnings,
        long notReady) {

    /** In the place of a token's id, for instances with the secret or a certificate of the peers. Part of the format. */
    public static final String PEER = "peer";

    static final int LISTED_MAX = 20;

    public BuildInstances {
        outdatedNodes = first(outdatedNodes);
        failed = first(failed);
        rejectedNames = new TreeMap<>(rejectedNames);
        rejectedNames.replaceAll((reader, names) -> first(names));
        rejectedNames = first(rejectedNames);
        startupValues = first(startupValues);
        credentials = Collections.unmodifiableSortedMap(new TreeMap<>(credentials));
        warnings = first(warnings);
    }

    private BuildInstances(long count, long lowestRevision, OutdatedInstances outdated, List<String> outdatedNodes,
            SortedMap<FailedReader, Long> failed, long notReady) {
        this(count, lowestRevision, outdated, outdatedNodes, failed, Collections.emptySortedMap(), Collections.emptySortedMap(),
                Collections.emptySortedMap(), List.of(), notReady);
    }

    private static List<String> first(List<String> all) {
        return all.stream().sorted().distinct().limit(LISTED_MAX).toList();
    }

    private static <K, V> SortedMap<K, V> first(SortedMap<K, V> all) {
        SortedMap<K, V> first = new TreeMap<>();
        all.entrySet().stream().limit(LISTED_MAX).forEach(it -> first.put(it.getKey(), it.getValue()));
        return Collections.unmodifiableSortedMap(first);
    }

    /** Instances of which nothing else is known. */
    public static BuildInstances of(long count, long lowestRevision) {
        return new BuildInstances(count, lowestRevision, OutdatedInstances.NONE, List.of(), Collections.emptySortedMap(), 0);
    }

    /** @param oldValues the names of which it uses older values until it restarts */
    public static BuildInstances one(String node, long revision, Collection<String> oldValues,
            Collection<FailedReader> failed) {
        SortedMap<FailedReader, Long> counts = new TreeMap<>();
        failed.forEach(reader -> counts.put(reader, 1L));
        return new BuildInstances(1, revision, OutdatedInstances.of(oldValues), oldValues.isEmpty() ? List.of() : List.of(node),
                counts, 0);
    }

    /** The same, with these {@link #rejectedNames} and {@link #startupValues}. */
    public BuildInstances with(Map<FailedReader, List<String>> names, Map<String, String> values) {
        return new BuildInstances(count, lowestRevision, outdated, outdatedNodes, failed, new TreeMap<>(names),
                new TreeMap<>(values), credentials, warnings, notReady);
    }

    public BuildInstances withWarnings(List<String> texts) {
        return new BuildInstances(count, lowestRevision, outdated, outdatedNodes, failed, rejectedNames, startupValues,
                credentials, texts, notReady);
    }

    public BuildInstances withNotReady(long instances) {
        return new BuildInstances(count, lowestRevision, outdated, outdatedNodes, failed, rejectedNames, startupValues,
                credentials, warnings, instances);
    }

    public BuildInstances withCredentials(Map<String, Long> counts) {
        return new BuildInstances(count, lowestRevision, outdated, outdatedNodes, failed, rejectedNames, startupValues,
                new TreeMap<>(counts), warnings, notReady);
    }

    /** The same, if all of them use one of the {@link #credentials}. */
    public BuildInstances using(String credential) {
        return withCredentials(Map.of(credential, count));
    }

    /** How many use the shared token, plain text, or unknown credentials. */
    public long withSharedToken() {
        return count - credentials.values().stream().mapToLong(Long::longValue).sum();
    }

    public BuildInstances at(long revision) {
        return revision == lowestRevision ? this
                : new BuildInstances(count, revision, outdated, outdatedNodes, failed, rejectedNames, startupValues,
                        credentials, warnings, notReady);
    }

    /** The same as a single instance. */
    public BuildInstances single(long revision) {
        return one(outdatedNodes.stream().findFirst().orElse(""), revision, outdated.byName().keySet(), failed.keySet())
                .with(rejectedNames, startupValues).withWarnings(warnings).withNotReady(Math.min(1, notReady));
    }

    public BuildInstances and(BuildInstances other) {
        SortedMap<FailedReader, Long> both = new TreeMap<>(failed);
        other.failed.forEach((reader, instances) -> both.merge(reader, instances, Long::sum));
        SortedMap<FailedReader, List<String>> names = new TreeMap<>(rejectedNames);
        other.rejectedNames.forEach((reader, more) -> names.merge(reader, more, BuildInstances::joined));
        SortedMap<String, String> values = new TreeMap<>(startupValues);
        values.putAll(other.startupValues);
        SortedMap<String, Long> counts = new TreeMap<>(credentials);
        other.credentials.forEach((credential, instances) -> counts.merge(credential, instances, Long::sum));
        return new BuildInstances(count + other.count, Math.min(lowestRevision, other.lowestRevision),
                outdated.and(other.outdated),
                joined(outdatedNodes, other.outdatedNodes), both, names, values, counts, joined(warnings, other.warnings),
                notReady + other.notReady);
    }

    private static List<String> joined(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }
}
