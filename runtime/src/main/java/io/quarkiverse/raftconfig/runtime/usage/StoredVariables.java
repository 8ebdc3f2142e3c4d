package io.quarkiverse.raftconfig.runtime.usage;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.runtime.schema.EnvironmentVariables;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;

/**
 * Finds values that the application misses, because they are stored under the names of environment variables. An import stores
 * them so if the application does not run, and can't say which properties it declares.
 *
 * @param profiles whose stored properties the application reads
 */
public record StoredVariables(Schema schema, PropertyUsageAnalyzer usageAnalyzer, List<String> profiles) {

    /** For each profile. Bounds the work, which is repeated after changes. */
    private static final int VARIABLES_MAX = 1_000;

    /** The warning for operators; empty if no value is missed. */
    public List<String> warnings(NavigableMap<String, Property> stored) {
        Set<String> missed = new TreeSet<>();
        ParsedName.prefixesOf(profiles).forEach(prefix -> missedBelow(prefix, stored).forEach(missed::add));
        return missed.isEmpty() ? List.of()
                : List.of("it does not read these values, because they are stored under the names of environment variables: "
                        + PropertyName.shortened(missed, it -> it) + ". Import their file again while the application runs");
    }

    private Stream<String> missedBelow(String prefix, NavigableMap<String, Property> stored) {
        // Capital letters and the underscore sort before the small letters, so usual names are never looked at.
        Set<String> variables = stored.subMap(prefix + "A", prefix + "a").keySet().stream().limit(VARIABLES_MAX)
                .map(it -> it.substring(prefix.length())).filter(PropertyName::isVariable)
                .collect(Collectors.toSet());
        if (variables.isEmpty()) {
            return Stream.empty();
        }
        Set<String> declared = schema.declarations().stream().map(PropertyDeclaration::name).collect(Collectors.toSet());
        return new EnvironmentVariables(variables, profiles).byProperty(declared, Stream.empty()).entrySet().stream()
                .filter(it -> isMissed(it.getKey(), prefix, stored)).map(Map.Entry::getValue)
                // A deployed value may refer to the variable, as in stall.seats=${STALL_SEATS}.
                .filter(it -> !usageAnalyzer.mayUse(it));
    }

    private boolean isMissed(String property, String prefix, Map<String, Property> stored) {
        ParsedName name = ParsedName.of(property);
        return (name.profile() == null || profiles.contains(name.profile())) && usageAnalyzer.canBeStored(property)
                && !stored.containsKey(property) && !stored.containsKey(prefix + name.withoutProfile());
    }
}
