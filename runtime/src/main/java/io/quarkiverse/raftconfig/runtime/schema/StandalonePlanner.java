package io.quarkiverse.raftconfig.runtime.schema;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.SmallRyeConfig;

/**
 * Finds the lines of a file with which the application on this node leaves the store (docs/design/config-source.md). It has
 * every stored property that the application could look up, whether it has done so or not. {@link StandaloneComparison} then
 * tries the file. May block.
 */
public record StandalonePlanner(Schema schema, SmallRyeConfig config, RaftConfigSource source, HypotheticalConfig hypothetical,
        Supplier<List<ExtensionConfigValidator>> extensions) {

    /** Without it, a variable would also set the property whose name it resembles, which may be another key of a map. */
    private static final String VARIABLE_PREFIX = "STORED_";

    /** @param isSecret for the name of a stored property */
    public StandaloneValues plan(HypotheticalState state, Predicate<String> isSecret) {
        return hypothetical.showing(state, () -> {
            SortedMap<String, String> stored = storedNames(state);
            SortedMap<String, String> settings = new TreeMap<>();
            Map<String, String> expected = new HashMap<>();
            extensions.get().forEach(extension -> extension.replacements().forEach(it -> {
                String other = it.valueOf();
                settings.put(it.name(), other == null ? "" : StandaloneValues.referenceTo(other));
                expected.put(it.name(), other == null ? "" : Objects.toString(hypothetical.value(other).getValue(), ""));
            }));
            stored.keySet().removeAll(settings.keySet());

            // The store does not list a name that a mapping would reject, but a lookup finds it. A file lists all its names.
            Set<String> unlisted = new TreeSet<>(stored.keySet());
            unlisted.removeAll(hypothetical.listed(""));
            if (!unlisted.isEmpty() || settings.keySet().stream().anyMatch(this::namesClassBelowMapping)) {
                settings.put(SmallRyeConfig.SMALLRYE_CONFIG_MAPPING_VALIDATE_UNKNOWN, "false");
                expected.put(SmallRyeConfig.SMALLRYE_CONFIG_MAPPING_VALIDATE_UNKNOWN, "false");
            }

            var file = new StandaloneValues(config.getProfiles().getFirst(), source.getOrdinal(), stored,
                    variables(stored, isSecret), settings, new TreeMap<>());
            return file.withDifferences(
                    new StandaloneComparison(schema, config, hypothetical, state, file).differences(expected, unlisted));
        });
    }

    /**
     * Quarkus also lists {@code quarkus.rest-client."shop.Bank".uri} as {@code shop.Bank/mp-rest/uri}, which a mapping with the
     * prefix {@code shop} rejects.
     */
    private boolean namesClassBelowMapping(String setting) {
        return schema.mappings().stream().anyMatch(it -> setting.contains('"' + it.prefix() + '.'));
    }

    /** By the name that the application reads, the stored property that it gets unless another source overrides that. */
    private SortedMap<String, String> storedNames(HypotheticalState state) {
        SortedMap<String, String> names = new TreeMap<>();
        List<String> shown = state.names().filter(it -> source.shows(state, it)).toList();
        for (String profile : source.profiles(config)) {
            shown.stream().filter(it -> profile.equals(ParsedName.of(it).profile()))
                    .forEach(it -> names.putIfAbsent(ParsedName.of(it).withoutProfile(), it));
        }
        shown.stream().filter(it -> ParsedName.of(it).profile() == null).forEach(it -> names.putIfAbsent(it, it));
        return names;
    }

    /** Names that differ only in case or punctuation get a number. */
    private static SortedMap<String, String> variables(SortedMap<String, String> stored, Predicate<String> isSecret) {
        SortedMap<String, String> variables = new TreeMap<>();
        Set<String> taken = new HashSet<>();
        stored.forEach((name, storedName) -> {
            if (isSecret.test(storedName)) {
                String plain = (VARIABLE_PREFIX + name).replaceAll("[^A-Za-z0-9]+", "_").replaceFirst("_$", "")
                        .toUpperCase(Locale.ROOT);
                String variable = plain;
                for (int number = 2; !taken.add(variable); number++) {
                    variable = plain + "_" + number;
                }
                variables.put(name, variable);
            }
        });
        return variables;
    }
}
