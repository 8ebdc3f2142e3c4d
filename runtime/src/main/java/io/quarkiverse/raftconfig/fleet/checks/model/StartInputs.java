package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * What an instance knows about the properties of its failed start. It has names only, no values.
 *
 * @param fromRevision the first revision that {@code changed} covers
 * @param changed the stored names that the instance uses, among those that were changed from that revision on
 * @param missing required properties that had no value, without profiles
 * @param invalid the stored names whose values break a type or a constraint of the instance
 */
public record StartInputs(long fromRevision, List<String> changed, List<String> missing, List<String> invalid) {

    /** For each list. Members keep the reports of many starts in memory. */
    public static final int CHARACTERS_MAX = 4_096;

    public StartInputs {
        changed = List.copyOf(changed);
        missing = List.copyOf(missing);
        invalid = List.copyOf(invalid);
    }

    /** Without invalid names. */
    public StartInputs(long fromRevision, List<String> changed, List<String> missing) {
        this(fromRevision, changed, missing, List.of());
    }

    public StartInputs withInvalid(List<String> names) {
        return new StartInputs(fromRevision, changed, missing, fitting(names));
    }

    /** Whether all lists are within {@link #CHARACTERS_MAX}. */
    public boolean isWithinLimit() {
        return Stream.of(changed, missing, invalid).allMatch(names -> fitting(names).size() == names.size());
    }

    /** As many of the first names as one list may have. */
    public static List<String> fitting(List<String> names) {
        int characters = 0;
        for (int count = 0; count < names.size(); count++) {
            characters += names.get(count).length() + 1;
            if (characters > CHARACTERS_MAX) {
                return names.subList(0, count);
            }
        }
        return names;
    }
}
