package io.quarkiverse.raftconfig.runtime.schema;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.SourceNames;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.source.StoreReplacement;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Asks the application's own configuration for every name twice: with the store, and with a file and its variables in place of
 * the store. No result has a value. May block.
 */
final class StandaloneComparison {
    /** Of the source with the settings that the build has fixed. */
    private static final int ORDINAL_OF_BUILD = Integer.MAX_VALUE;
    /** Quarkus has two names for this setting, and the file has only one. */
    private static final String VALIDATE_UNKNOWN = ".config.mapping.validate-unknown";

    private final Schema schema;
    private final SmallRyeConfig config;
    private final HypotheticalConfig hypothetical;
    private final HypotheticalState state;
    private final StandaloneValues file;
    private final ConfigSource lines;
    private final StoreReplacement replacement;

    StandaloneComparison(Schema schema, SmallRyeConfig config, HypotheticalConfig hypothetical, HypotheticalState state,
            StandaloneValues file) {
        this.schema = schema;
        this.config = config;
        this.hypothetical = hypothetical;
        this.state = state;
        this.file = file;
        Map<String, String> environment = new HashMap<>();
        file.variables().forEach((name, variable) -> environment.put(variable, text(file.stored().get(name))));
        this.lines = new PropertiesConfigSource(file.lines(this::text), "the exported file", file.ordinal());
        this.replacement = new StoreReplacement(List.of(lines, new EnvConfigSource(environment, EnvConfigSource.ORDINAL)));
    }

    private String text(@Nullable String storedName) {
        return QuarkusCompat.CURRENT.escaped(Objects.requireNonNull(state.find(Objects.requireNonNull(storedName))).value());
    }

    /**
     * By name, what would differ and what to do about it.
     *
     * @param expected the values that the settings of the file must have, in place of their present ones
     * @param unlisted the names of the file that no mapping sees now
     */
    SortedMap<String, String> differences(Map<String, String> expected, Set<String> unlisted) {
        SortedMap<String, String> differences = new TreeMap<>();
        for (String name : names()) {
            String difference = expected.containsKey(name) ? ofSetting(name, expected.get(name)) : ofProperty(name);
            if (difference != null) {
                differences.put(name, difference);
            }
        }
        withFile(() -> newElements(unlisted)).forEach(it -> differences.put(it,
                "is not a property of its mapping, but would add an element to it. Unset it"));
        return differences;
    }

    private Set<String> names() {
        Set<String> names = new TreeSet<>(withStore(() -> hypothetical.listed("")));
        names.addAll(withFile(() -> hypothetical.listed("")));
        names.addAll(hypothetical.lookedUp());
        schema.declarations().forEach(it -> names.add(it.name()));
        names.removeIf(it -> it.startsWith("%") || NamePattern.isWild(it) || StoreReplacement.removes(it)
                || it.endsWith(VALIDATE_UNKNOWN));
        names.addAll(file.stored().keySet());
        names.addAll(file.settings().keySet());
        return names;
    }

    private @Nullable String ofSetting(String name, String expected) {
        ConfigValue after = withFile(() -> value(name));
        boolean isSame = expected.equals(Objects.toString(after.getValue(), ""));
        if (isOfFile(after)) {
            return isSame ? null : "would not get the value to which the file refers. Check that expressions are enabled";
        }
        // Otherwise a writer could find out whether a stored password equals the deployed one.
        boolean isReference = file.settings().getOrDefault(name, "").contains("${");
        return isSame && !isReference ? null
                : "is set in " + sourceOf(after)
                        + ", which would win against the file. Remove it there, and restart the service";
    }

    private @Nullable String ofProperty(String name) {
        if (file.stored().containsKey(name) && schema.isFlag(name)) {
            return "is a feature flag, which only quarkus-raft-config-openfeature evaluates. "
                    + "Move the flags to another provider, and deploy the service without that extension";
        }
        ConfigValue now = withStore(() -> value(name));
        ConfigValue after = withFile(() -> value(name));
        if (now.getConfigSourceOrdinal() == ORDINAL_OF_BUILD) {
            return isRebuiltWithFile(name) ? "is fixed by the build, and refers to a stored property, which the next build "
                    + "would see. Write its present value in place of the expression" : null;
        } else if (Objects.equals(now.getValue(), after.getValue()) || isVariableOfFile(now, after) || isRandom(name, now)) {
            return null;
        } else if (after.getValue() == null) {
            return "would have no value. Check whether it refers to a setting of this extension";
        } else if (Objects.equals(now.getSourceName(), after.getSourceName())) {
            return "would have another value, because a property to which it refers changes";
        }
        return "would have another value: that of " + sourceOf(after) + " in place of that of " + sourceOf(now)
                + ". Remove the one that you don't want";
    }

    /** The variables are new, so the names that they list have no value now. */
    private static boolean isVariableOfFile(ConfigValue now, ConfigValue after) {
        return now.getValue() == null && EnvConfigSource.NAME.equals(after.getSourceName());
    }

    /** Some sources return a new value for each lookup. */
    private boolean isRandom(String name, ConfigValue now) {
        return !Objects.equals(now.getValue(), withStore(() -> value(name)).getValue());
    }

    /** The store is not there during a build, but the file is. */
    private boolean isRebuiltWithFile(String name) {
        List<String> forms = ParsedName.prefixesOf(config.getProfiles()).map(it -> it + name).toList();
        return StreamSupport.stream(config.getConfigSources().spliterator(), false)
                .flatMap(source -> forms.stream().flatMap(it -> Stream.ofNullable(source.getValue(it))))
                .filter(text -> text.contains("${")).flatMap(text -> PropertyReferences.in(text, this::value).stream())
                .filter(it -> file.stored().containsKey(it))
                .anyMatch(it -> !Objects.equals(withFile(() -> value(it)).getValue(),
                        hypothetical.showing(HypotheticalState.EMPTY, () -> value(it)).getValue()));
    }

    /** Those of {@code unlisted} because of which a mapping reads other names, or can't be built. */
    private List<String> newElements(Set<String> unlisted) {
        return MappingGroup.of(schema, true, hypothetical.application()).stream().flatMap(group -> {
            List<String> below = unlisted.stream().filter(it -> ParsedName.isBelow(group.prefix(), it)).toList();
            if (below.isEmpty()) {
                return Stream.empty();
            }
            Set<String> listed = hypothetical.listed(group.prefix());
            listed.removeAll(unlisted);
            Set<String> read = readBy(group, listed, List.of());
            Predicate<List<String>> areIgnored = added -> read != null && read.equals(readBy(group, listed, added));
            return areIgnored.test(below) ? Stream.<String> empty()
                    : below.stream().filter(it -> !areIgnored.test(List.of(it)));
        }).toList();
    }

    /** Null if the mappings can't be built. */
    private @Nullable Set<String> readBy(MappingGroup group, Set<String> listed, List<String> added) {
        Set<String> names = new HashSet<>(listed);
        names.addAll(added);
        Set<String> read = new HashSet<>();
        try {
            SmallRyeConfigBuilder builder = hypothetical.builder(names, ConfigValidator.EMPTY, read::add);
            group.types().forEach(builder::withMapping);
            builder.build();
        } catch (RuntimeException e) {
            // Its message may contain a value.
            return null;
        }
        added.forEach(read::remove);
        return read;
    }

    private ConfigValue value(String name) {
        try {
            return hypothetical.value(name);
        } catch (RuntimeException e) {
            // The application would get no value either.
            return ConfigValue.builder().withName(name).build();
        }
    }

    private boolean isOfFile(ConfigValue value) {
        return value.getSourceName() == null || lines.getName().equals(value.getSourceName());
    }

    private static String sourceOf(ConfigValue value) {
        return value.getSourceName() == null ? "no source" : SourceNames.withoutCredentials(value.getSourceName());
    }

    private <T> T withStore(Supplier<T> reader) {
        return hypothetical.showing(state, reader);
    }

    private <T> T withFile(Supplier<T> reader) {
        return hypothetical.showing(HypotheticalState.EMPTY, () -> replacement.applyTo(reader));
    }
}
