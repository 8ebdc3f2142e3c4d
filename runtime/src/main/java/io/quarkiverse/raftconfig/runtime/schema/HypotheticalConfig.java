package io.quarkiverse.raftconfig.runtime.schema;

import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.OwnProperties;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.runtime.source.ResolvedSource;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.SecretKeys;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * The configuration that a start would have with other stored values: all other sources, interceptors and converters are those
 * of the running application. Thread-safe.
 */
public final class HypotheticalConfig {

    private static final int ORDINAL_OF_DEFAULTS = Integer.MIN_VALUE;

    private final Schema schema;
    private final SmallRyeConfig config;
    private final RaftConfigSource source;
    private final ConfigReadTracker listing;
    private final ConfigBuilderSettings builderSettings;
    private final ClassLoader application;
    /** Defaults for one name, not for all elements of a map or list. */
    private final Set<String> namedDefaults = new HashSet<>();
    private volatile @Nullable NavigableSet<String> deployed;

    /** @param config of the application. It has {@code source} and {@code listing}, and was built by {@code builderSettings} */
    public HypotheticalConfig(Schema schema, SmallRyeConfig config, RaftConfigSource source, ConfigReadTracker listing,
            ConfigBuilderSettings builderSettings, ClassLoader application) {
        this.schema = schema;
        this.config = config;
        this.source = source;
        this.listing = listing;
        this.builderSettings = builderSettings;
        this.application = application;
        for (ConfigSource it : config.getConfigSources()) {
            if (it.getOrdinal() == ORDINAL_OF_DEFAULTS) {
                namedDefaults.addAll(it.getPropertyNames());
            }
        }
    }

    ClassLoader application() {
        return application;
    }

    ConfigBuilderSettings builderSettings() {
        return builderSettings;
    }

    /** Whether {@code change} can hide or reveal the elements of a shared list. */
    boolean mayReplaceList(Change change) {
        OwnProperties own = source.own();
        return own != null && own.isElement(change.name());
    }

    /** {@code changes}, and a removal of each element of a shared list that they hide or reveal. */
    List<Change> withReplacedLists(List<Change> changes, HypotheticalState before, HypotheticalState after) {
        OwnProperties own = source.own();
        return own == null ? changes
                : Stream.concat(own.hiddenInOne(before, after, changes.stream().map(Change::name).toList()).stream()
                        .map(it -> new Change(it.name(), null, Expectation.none())), changes.stream()).toList();
    }

    /** Calls {@code reader} on this thread while the configuration has the stored values of {@code state}. */
    public <T> T showing(HypotheticalState state, Supplier<T> reader) {
        return ConversionLog.muting(() -> source.showing(state, () -> SecretKeys.doUnlocked(reader)));
    }

    /** Within {@link #showing}, hides the stored values of {@code names} from {@code work}. */
    void hiding(Set<String> names, Runnable work) {
        source.only(it -> !names.contains(ParsedName.of(it).withoutProfile()), () -> {
            work.run();
            return true;
        });
    }

    /** The names that the application has asked for since its start. */
    Set<String> lookedUp() {
        return listing.names();
    }

    /** In the state that is shown. */
    public ConfigValue value(String name) {
        return config.getConfigValue(name);
    }

    /** The stored names, without profiles, that make up the value of {@code name} in the state that is shown. */
    Set<String> storedInputs(String name) {
        Set<String> inputs = new TreeSet<>(source.lookups(() -> {
            var _ = value(name);
        }));
        inputs.removeIf(it -> !RaftConfigSource.NAME
                .equals(Expressions.withoutExpansion(() -> value(it)).getConfigSourceName()));
        return inputs;
    }

    /** The value that the application would get in {@code state}; null if there is none. */
    public @Nullable String textIn(HypotheticalState state, String name) {
        return showing(state, () -> value(name).getValue());
    }

    /**
     * For a configuration that lists {@code names}, and has the values of the state that is shown.
     *
     * @param asked gets the names that it looks up
     */
    SmallRyeConfigBuilder builder(Set<String> names, ConfigValidator validator, Consumer<String> asked) {
        return builder(new ResolvedSource(names, name -> {
            asked.accept(name);
            return config.getConfigValue(name);
        }), validator);
    }

    /** For a configuration that lists {@code names}, and has values only for these and for the {@code others}. */
    SmallRyeConfigBuilder builderWithOnly(Set<String> names, Predicate<String> others) {
        return builder(
                new ResolvedSource(names,
                        name -> names.contains(name) || others.test(name) ? config.getConfigValue(name) : null),
                ConfigValidator.EMPTY);
    }

    private SmallRyeConfigBuilder builder(ResolvedSource values, ConfigValidator validator) {
        return SideEffectFreeConverters.in(builderSettings.applyTo(values.builder(application, validator), config),
                application);
    }

    /** For a configuration without constraints that lists {@code names}, and has the values of the state that is shown. */
    SmallRyeConfigBuilder builder(Set<String> names) {
        return builder(names, ConfigValidator.EMPTY, name -> {
        });
    }

    /** The names below {@code prefix} that a start would list, in the state that is shown. Looks through all names. */
    public NavigableSet<String> listed(String prefix) {
        NavigableSet<String> names = new TreeSet<>();
        listing.listNames().forEachRemaining(it -> {
            if (ParsedName.isBelow(prefix, it)) {
                names.add(it);
            }
        });
        return names;
    }

    /**
     * A part of {@link #listed}, without a look at other names: those below one of {@code parts}. It lacks names that only an
     * interceptor adds.
     *
     * @param state that is shown
     */
    NavigableSet<String> listed(String prefix, HypotheticalState state, Set<String> parts) {
        NavigableSet<String> stored = state.properties().navigableKeySet();
        NavigableSet<String> forProfiles = stored.subSet("%", true, "&", false).stream()
                .map(it -> ParsedName.of(it).withoutProfile()).collect(Collectors.toCollection(TreeSet::new));
        NavigableSet<String> names = parts.stream().map(it -> ParsedName.isBelow(it, prefix) ? prefix : it)
                .filter(it -> ParsedName.isBelow(prefix, it)).distinct()
                .flatMap(part -> Stream.of(stored, forProfiles, deployed())
                        .flatMap(it -> it.subSet(part, true, part + Character.MAX_VALUE, false).stream())
                        .filter(it -> ParsedName.isBelow(part, it)))
                .collect(Collectors.toCollection(TreeSet::new));
        names.removeIf(it -> !isSet(it));
        return names;
    }

    /** The names that the application reads, and that are set without the stored properties. */
    private NavigableSet<String> deployed() {
        NavigableSet<String> found = deployed;
        if (found == null) {
            found = source.without(() -> SecretKeys.doUnlocked(() -> {
                NavigableSet<String> names = listed("");
                names.removeIf(it -> !schema.isRead(it) || !isSet(it));
                return names;
            }));
            deployed = found;
        }
        return found;
    }

    /**
     * Whether a source has {@code name}, even if its expression refers to nothing. The default of {@code fees.*.visible} does
     * not count: it is found for every key, whether the element exists or not.
     */
    boolean isSet(String name) {
        ConfigValue value = Expressions.withoutExpansion(() -> config.getConfigValue(name));
        return value.getValue() != null
                && (value.getConfigSourceOrdinal() != ORDINAL_OF_DEFAULTS || namedDefaults.contains(name));
    }

    /** Whether {@code name} is a default of something that is built after the mappings, and so was not there for them. */
    boolean isLateDefault(String name) {
        return namedDefaults.contains(name) && !schema.notMappedBy(name).isEmpty();
    }

    /** The names without a value to which the expression of {@code name} refers, in the state that is shown. */
    List<String> missingReferences(String name) {
        return Expressions
                .withoutExpansion(() -> PropertyReferences.in(Objects.toString(value(name).getValue(), ""), this::value)
                        .stream().filter(it -> value(it).getValue() == null).sorted().toList());
    }
}
