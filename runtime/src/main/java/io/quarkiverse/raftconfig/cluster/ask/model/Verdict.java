package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one build of an application says about the names of a write that it accepts.
 *
 * @param isComplete whether it has made all checks that were asked for
 * @param findings by stored name
 */
public record Verdict(boolean isComplete, SortedMap<String, Finding> findings) {
    /** Of a build that has checked at most the types of the values. */
    public static final Verdict NONE = new Verdict(false, Collections.emptySortedMap());

    public Verdict {
        findings = Collections.unmodifiableSortedMap(new TreeMap<>(findings));
    }

    /** By name, the {@link Usage#remaining} elements, if there are any. */
    public SortedMap<String, List<String>> remaining() {
        SortedMap<String, List<String>> remaining = new TreeMap<>();
        findings.forEach((name, finding) -> remaining.put(name, finding.usage().remaining()));
        remaining.values().removeIf(List::isEmpty);
        return remaining;
    }

    Verdict withRemaining(Map<String, List<String>> remaining) {
        SortedMap<String, Finding> all = new TreeMap<>(findings);
        remaining.forEach((name, elements) -> all.computeIfPresent(name,
                (same, finding) -> finding.with(finding.usage().withRemaining(elements))));
        return new Verdict(isComplete, all);
    }

    /** For a follower, which does not learn what other applications declare. */
    public Verdict withoutDetails() {
        SortedMap<String, Finding> bare = new TreeMap<>(findings);
        bare.replaceAll((name, finding) -> finding.withoutDetails());
        return new Verdict(isComplete, bare);
    }
}
