package io.quarkiverse.raftconfig.rest.imports;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rejection.CodedViolation;

/**
 * What an import has read from its file: first with the names that the file has, and then with the stored ones.
 *
 * @param values by name; null for names without a value, such as secrets in an export
 * @param variables the names among them that are those of environment variables
 * @param skipped the parts of the file that have no properties
 * @param withheld the names among them that the file marks as an export marks a secret
 */
record FileContent(SortedMap<String, @Nullable String> values, SortedSet<String> variables, List<CodedViolation> skipped,
        Set<String> withheld) {

    static FileContent of(SortedMap<String, @Nullable String> values) {
        return new FileContent(values, Collections.emptySortedSet(), List.of(), Set.of());
    }

    FileContent renamed(UnaryOperator<String> newName) {
        SortedMap<String, @Nullable String> renamed = new TreeMap<>();
        values.forEach((name, value) -> renamed.put(newName.apply(name), value));
        return new FileContent(renamed, variables.stream().map(newName).collect(Collectors.toCollection(TreeSet::new)), skipped,
                withheld.stream().map(newName).collect(Collectors.toSet()));
    }
}
