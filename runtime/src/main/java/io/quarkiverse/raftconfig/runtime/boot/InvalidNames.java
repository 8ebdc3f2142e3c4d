package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;

import io.quarkiverse.raftconfig.properties.state.DecryptedState;

/** The stored names whose values a starting instance has found invalid in one revision. */
record InvalidNames(long revision, List<String> names) {

    /**
     * Whether a report of these also stands for the invalid values {@code others} of a later state. The store takes a value
     * that was written after a report for a correction, so a new wrong one needs a new report.
     */
    boolean cover(List<String> others, DecryptedState later) {
        return names.containsAll(others)
                && others.stream().flatMap(name -> later.get(name).stream()).allMatch(it -> it.revision() <= revision);
    }
}
