package io.quarkiverse.raftconfig.runtime.source;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.SourceNames;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.SecretKeys;
import io.smallrye.config.SmallRyeConfig;

/**
 * Finds out whether the application on this node gets a replicated property, or a value of another config source instead.
 * Thread-safe.
 */
public final class OverrideResolver {
    private static final int REMAINING_MAX = 20;

    private final SmallRyeConfig config;
    private final RaftConfigSource source;
    private final LogLevels levels;
    private final PackagedSources packaged = new PackagedSources(Thread.currentThread().getContextClassLoader(),
            LaunchMode.current() == LaunchMode.NORMAL);
    private final Function<String, List<String>> namesOfSetting;

    /**
     * @param config of the application
     * @param source is one of its sources
     */
    public OverrideResolver(SmallRyeConfig config, RaftConfigSource source) {
        this(config, source, name -> List.of());
    }

    /** @param namesOfSetting for a name of a setting that has several, those among which the highest ordinal wins */
    public OverrideResolver(SmallRyeConfig config, RaftConfigSource source, Function<String, List<String>> namesOfSetting) {
        this.namesOfSetting = namesOfSetting;
        this.config = config;
        this.source = source;
        this.levels = new LogLevels(config, source);
    }

    /** Whether the application sees {@code property}, and {@code winner} is what it gets when it asks for the name. */
    public boolean sees(Property property, Winner winner) {
        return reaches(property.revision()) && winner.is(property.name());
    }

    /** Of the replicated properties: config sources with a higher one override them. */
    public int ordinal() {
        return source.getOrdinal();
    }

    /** Whether the value is known to be a part of the application's package, and not of its deployment. May block. */
    public boolean isPackaged(Winner winner) {
        return winner.source != null && packaged.include(winner.source);
    }

    /** Whether the application tries another value of a replicated property now, which is not stored. */
    public boolean isTried(String replicatedName) {
        return source.isTried(replicatedName);
    }

    /** Whether the application sees that revision: with {@code startup.values}, it may see only earlier ones. */
    public boolean reaches(long revision) {
        return revision <= source.newestRevision();
    }

    /**
     * The names of those that the application does not see, because the list or map to which they belong was written in another
     * form later.
     *
     * @param properties of one revision
     */
    public Set<String> inFormerForm(Map<String, Property> properties) {
        CollectionSyntax syntax = source.syntax();
        return syntax.hidden(syntax.inBothForms(properties), properties);
    }

    /**
     * What the application gets when it asks for a name.
     *
     * @param name as the source has it, with the profile in front
     * @param source null if no source has it. Credentials in its URL are removed
     */
    public record Winner(String name, @Nullable String source, int ordinal) {
        public Winner {
            source = source == null ? null : SourceNames.withoutCredentials(source);
        }

        public boolean is(String replicatedName) {
            return isReplicated() && name.equals(replicatedName);
        }

        public boolean isReplicated() {
            return RaftConfigSource.NAME.equals(source);
        }
    }

    /**
     * What the application gets in place of a replicated property, or that property itself. For the whole of a list this may be
     * one of its elements, and the other way round. For a log level this may be the least one that the build permits, or that a
     * handler takes.
     *
     * @param plainName without a profile in front, as the application asks for it
     */
    public Winner winner(Property replicated, String plainName) {
        Winner winner = winner(replicated.name(), plainName);
        ConfigValue least = winner.is(replicated.name()) ? levels.hidden(replicated) : null;
        return least == null ? winner : winner(least);
    }

    /** As {@link #winner(Property, String)}, for a property that only {@code state} has. */
    public Winner winnerIn(HypotheticalState state, Property replicated, String plainName) {
        return source.showing(state, () -> winner(replicated, plainName));
    }

    Winner winner(String replicatedName, String plainName) {
        String laterForm = source.hiddenBy(replicatedName);
        if (laterForm != null) {
            return new Winner(laterForm, RaftConfigSource.NAME, source.getOrdinal());
        }
        Winner winner = winner(plainName);
        return !winner.is(replicatedName) ? winner
                : namesOfSetting.apply(plainName).stream().map(this::winner)
                        .filter(it -> it.source != null && it.ordinal > winner.ordinal)
                        .max(Comparator.comparingInt(Winner::ordinal)).orElseGet(() -> winnerOfForms(plainName, winner));
    }

    /** As SmallRye Config chooses: the elements of a list win unless the whole has a higher ordinal. */
    private Winner winnerOfForms(String plainName, Winner winner) {
        for (String map : source.syntax().mapsReadWhole(plainName)) {
            // For an injected map, the whole wins whatever the ordinals are.
            Winner whole = winner(map);
            if (whole.source != null) {
                return whole;
            }
        }
        String list = ParsedName.of(plainName).list();
        if (list == null) {
            Winner element = source.syntax().singles().test(plainName) ? null : highestElement(plainName);
            return element != null && element.ordinal >= winner.ordinal ? element : winner;
        }
        Winner whole = winner(list);
        if (whole.source == null || whole.ordinal <= winner.ordinal) {
            return winner;
        }
        Winner element = highestElement(list);
        return element != null && element.ordinal >= whole.ordinal ? winner : whole;
    }

    /**
     * The elements of a list or map that the application gets from a lower source in {@code state}, although the store has
     * other elements or has lost these. SmallRye Config merges the elements of all sources.
     *
     * @param written the stored name of an element that was put or removed. For other names the result is empty
     */
    public List<String> remainingIn(Supplier<HypotheticalState> state, String written) {
        String plain = ParsedName.of(written).withoutProfile();
        List<String> lists = ParsedName.of(plain).listsAround();
        if (lists.isEmpty() && !source.syntax().isElement(plain)) {
            return List.of();
        }
        HypotheticalState after = state.get();
        String profile = written.substring(0, written.length() - plain.length());
        return source.showing(after, () -> {
            if (lists.isEmpty()) {
                return after.find(written) == null && isOfLowerSource(plain) ? List.of(plain) : List.of();
            }
            String list = lists.getFirst();
            return winner(list).isReplicated() ? List.<String> of()
                    : config.getIndexedProperties(list).stream()
                            .filter(name -> !hasElement(after, profile + element(name)) && isOfLowerSource(name))
                            .map(OverrideResolver::element).distinct().limit(REMAINING_MAX).toList();
        });
    }

    /** {@code a[1]} for {@code a[1].b}. */
    private static String element(String name) {
        List<ParsedName.Segment> indexes = ParsedName.of(name).indexes();
        return indexes.isEmpty() ? name : indexes.getFirst().upToHere();
    }

    private static boolean hasElement(HypotheticalState state, String element) {
        String next = state.properties().ceilingKey(element);
        return next != null && next.startsWith(element);
    }

    private boolean isOfLowerSource(String plainName) {
        Winner winner = winner(plainName);
        // The default value in a mapping is not an element.
        return winner.source != null && !winner.isReplicated() && winner.ordinal <= ordinal()
                && winner.ordinal > Integer.MIN_VALUE;
    }

    private @Nullable Winner highestElement(String list) {
        return config.getIndexedProperties(list).stream().filter(it -> list.equals(ParsedName.of(it).list())).map(this::winner)
                .filter(it -> it.source != null).max(Comparator.comparingInt(Winner::ordinal)).orElse(null);
    }

    /** @param text as the source has it: expressions are not expanded; null if a mapping declares the name as a secret */
    public record Value(@Nullable String text, Winner winner) {
    }

    /** The value that the application gets for a name, wherever it comes from; null if there is none. */
    public @Nullable Value value(String plainName) {
        Winner winner = winner(plainName);
        if (winner.source == null) {
            return null;
        }
        try {
            return new Value(SecretKeys.doLocked(() -> raw(plainName).getValue()), winner);
        } catch (SecurityException e) {
            return new Value(null, winner);
        }
    }

    /**
     * As {@link #value}, in {@code state}. The result may have another name of the same setting, or be the other form of the
     * same list.
     */
    public @Nullable Value valueInAnyForm(HypotheticalState state, String plainName) {
        return source.showing(state, () -> value(nameInUse(plainName)));
    }

    /** The elements of the list {@code plainName} in {@code state}, in their order. */
    public List<Value> elementsIn(HypotheticalState state, String plainName) {
        return source.showing(state, () -> config.getIndexedProperties(plainName).stream()
                .filter(it -> plainName.equals(ParsedName.of(it).list())).flatMap(it -> Stream.ofNullable(value(it))).toList());
    }

    /** Whether the name is that of an element of a list which the application reads as one value. */
    public boolean isHiddenByWhole(String plainName) {
        return ParsedName.of(plainName).list() != null && !nameInUse(plainName).equals(plainName);
    }

    private String nameInUse(String plainName) {
        String list = ParsedName.of(plainName).list();
        String whole = list == null ? plainName : list;
        Winner used = Stream.concat(Stream.of(whole), namesOfSetting.apply(whole).stream()).map(this::winner)
                .filter(it -> it.source != null).max(Comparator.comparingInt(Winner::ordinal)).orElse(null);
        Winner element = source.syntax().singles().test(whole) ? null : highestElement(whole);
        if (element != null && (used == null || element.ordinal >= used.ordinal)) {
            return list == null ? ParsedName.of(element.name).withoutProfile() : plainName;
        }
        return used == null ? plainName : ParsedName.of(used.name).withoutProfile();
    }

    /** The names that the config sources of the application list. */
    public Stream<String> names() {
        return StreamSupport.stream(config.getPropertyNames().spliterator(), false);
    }

    /** The value that the application would get for a name if nothing were replicated; null if there is none. */
    public @Nullable Value deployedValue(String plainName) {
        return source.without(() -> value(plainName));
    }

    /** As {@link #deployedValue}, with the names and forms of {@link #valueInAnyForm}. */
    public @Nullable Value deployedValueInAnyForm(String plainName) {
        return source.without(() -> value(nameInUse(plainName)));
    }

    /**
     * A replicated property that another source of the same ordinal also has, so that the order of loading decides which one
     * wins. Null if there is none.
     */
    public @Nullable Winner tie() {
        Set<String> replicated = source.getPropertyNames();
        for (ConfigSource other : config.getConfigSources()) {
            if (other != source && other.getOrdinal() == source.getOrdinal()) {
                // Some sources, such as Vault's, have values but list no names.
                String both = replicated.stream().sorted().filter(name -> has(other, name)).findFirst().orElse(null);
                if (both != null) {
                    return new Winner(both, other.getName(), other.getOrdinal());
                }
            }
        }
        return null;
    }

    private static boolean has(ConfigSource other, String name) {
        try {
            return other.getValue(name) != null;
        } catch (RuntimeException e) {
            // The application gets the same error when it reads the property.
            return false;
        }
    }

    private Winner winner(String plainName) {
        // No value is looked at: neither expressions nor locked secrets matter.
        ConfigValue value = SecretKeys.doUnlocked(() -> raw(plainName));
        Winner winner = winner(value);
        for (ConfigSource origin : config.getConfigSources()) {
            if (winner.source != null && origin.getName().equals(value.getConfigSourceName()) && !has(origin, winner.name)) {
                return new Winner(nameIn(origin, plainName, value), winner.source, winner.ordinal);
            }
        }
        return winner;
    }

    /**
     * The name under which {@code origin} has {@code value}. An interceptor that relocates a name or falls back to another one
     * returns the value under the name that it prefers, such as {@code quarkus.messaging.*} for {@code mp.messaging.*}.
     */
    private String nameIn(ConfigSource origin, String plainName, ConfigValue value) {
        String profile = value.getProfile();
        return Stream.concat(Stream.of(plainName), source.lookups(() -> raw(plainName)).stream().sorted())
                .map(name -> profile == null ? name : ParsedName.withProfile(profile, name))
                .filter(name -> has(origin, name) && Objects.equals(origin.getValue(name), value.getValue())).findFirst()
                .orElse(value.getNameProfiled());
    }

    private ConfigValue raw(String plainName) {
        return ConfigReadTracker.unseen(() -> Expressions.withoutExpansion(() -> config.getConfigValue(plainName)));
    }

    private Winner winner(ConfigValue value) {
        String name = value.getConfigSourceName();
        boolean isRemoved = source.lastValues().getName().equals(name);
        return new Winner(value.getNameProfiled(), isRemoved ? null : name, value.getConfigSourceOrdinal());
    }
}
