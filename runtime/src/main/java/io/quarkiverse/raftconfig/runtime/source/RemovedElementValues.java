package io.quarkiverse.raftconfig.runtime.source;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.smallrye.config.SmallRyeConfig;

/**
 * The last values of removed elements of lists and maps (docs/design/config-source.md). SmallRye Config caches the names of
 * elements, and updates
 * them a moment after a change; a name without a value would fail the read of the whole list.
 *
 * <pre>
 * tags[1] is removed     names updated              keptNanos later
 * the last value         the last value, for        no value
 *                        reads that began before
 * </pre>
 *
 * Its ordinal is the lowest, so it is asked only for names that no other source has, and a list in another form wins. Default
 * values have the same ordinal, so it leaves out the elements that have one.
 */
final class RemovedElementValues implements ConfigSource {

    private final Function<Property, String> shown;
    private final CollectionSyntax syntax;
    private final Supplier<StateWithTrial> state;
    private final BooleanSupplier areNeeded;
    private final long keptNanos;
    private final Map<String, Removed> removed = new ConcurrentHashMap<>();
    /** The properties whose names SmallRye Config has cached or is about to cache, as they were then. */
    private volatile Listed listed;
    private volatile @Nullable Removals removals;
    private volatile Predicate<String> hasDefault = name -> false;

    private record Listed(Map<String, Property> properties, long revision) {
    }

    /** The properties that were removed after the revision {@code after}, up to a state with the names of {@code version}. */
    private record Removals(long after, StateWithTrial.Version version, Map<String, Property> properties) {
    }

    private record Removed(Property last, long untilNanos) {
        boolean isKept(long nowNanos) {
            return nowNanos - untilNanos < 0;
        }
    }

    /**
     * @param shown returns the value as the application sees it
     * @param areNeeded whether the names that are cached may differ from those that the calling thread sees
     * @param revision of {@code listed}
     */
    RemovedElementValues(Function<Property, String> shown, CollectionSyntax syntax, Supplier<StateWithTrial> state,
            BooleanSupplier areNeeded,
            Map<String, Property> listed, long revision, TimeLimits limits) {
        this.shown = shown;
        this.syntax = syntax;
        this.state = state;
        this.areNeeded = areNeeded;
        this.listed = new Listed(listed, revision);
        this.keptNanos = TimeUnit.SECONDS.toNanos(limits.listReadSeconds());
    }

    /**
     * Called by one thread at a time.
     *
     * @param revision of {@code now}
     * @param cacheNames makes {@code config} cache the names of {@code now}
     */
    void updateNames(Map<String, Property> now, long revision, SmallRyeConfig config, Runnable cacheNames) {
        hasDefault = defaultsOf(config);
        // A reader may find a new name as soon as it is cached, and a later write may have removed it already.
        Map<String, Property> oldAndNew = new HashMap<>(listed.properties);
        oldAndNew.putAll(now);
        Listed both = new Listed(oldAndNew, listed.revision);
        listed = both;
        cacheNames.run();

        long nanos = System.nanoTime();
        removed.values().removeIf(it -> !it.isKept(nanos));
        oldAndNew.forEach((name, property) -> {
            if (!now.containsKey(name)) {
                removed.put(name, new Removed(lastValue(property, both.revision), nanos + keptNanos));
            }
        });
        listed = new Listed(now, revision);
    }

    /** Whether a name has a default value, for any active profile or for none. */
    private Predicate<String> defaultsOf(SmallRyeConfig config) {
        List<ConfigSource> defaults = StreamSupport.stream(config.getConfigSources().spliterator(), false)
                .filter(it -> it.getOrdinal() == getOrdinal() && !it.getName().equals(getName())).toList();
        List<String> profiles = config.getProfiles();
        return name -> {
            String plain = ParsedName.of(name).withoutProfile();
            return Stream.concat(Stream.of(plain), profiles.stream().map(it -> ParsedName.withProfile(it, plain)))
                    .anyMatch(it -> defaults.stream().anyMatch(source -> source.getValue(it) != null));
        };
    }

    /**
     * The names are only updated when they change, so {@code property} may have got other values before its removal. The
     * history has the last one. It is searched once for each change of names.
     *
     * @param revision at which the property was listed
     */
    private Property lastValue(Property property, long revision) {
        StateWithTrial now = state.get();
        Removals known = removals;
        if (known == null || known.after != revision || !known.version.hasNamesOf(now.version())) {
            known = new Removals(revision, now.version(), now.committed().newestFirst()
                    .takeWhile(it -> it.revision() > revision).flatMap(it -> it.changes().stream())
                    .filter(it -> it.after() == null).flatMap(it -> Stream.ofNullable(it.before()))
                    .collect(Collectors.toMap(Property::name, it -> it, (newer, older) -> newer)));
            removals = known;
        }
        return known.properties.getOrDefault(property.name(), property);
    }

    @Override
    public @Nullable String getValue(String name) {
        Listed known = listed;
        Property last = known.properties.get(name);
        boolean isListed = last != null;
        if (last == null) {
            Removed removal = removed.get(name);
            last = removal != null && removal.isKept(System.nanoTime()) ? removal.last : null;
        }
        if (last == null || !areNeeded.getAsBoolean()) {
            return null;
        }
        // An injected map prefers its whole, so the former one must not outlive the names.
        boolean isFormerWhole = (isListed || !syntax.maps().test(name)) && hasElementsNow(name);
        if (!isFormerWhole && (!syntax.isElement(name) || hasDefault.test(name))) {
            return null;
        }
        return shown.apply(isListed ? lastValue(last, known.revision) : last);
    }

    /** Then {@code name} was the whole of a list or map, and its elements win as soon as their names are cached. */
    private boolean hasElementsNow(String name) {
        return syntax.newestElement(name, state.get()) != null;
    }

    @Override
    public Set<String> getPropertyNames() {
        return Set.of();
    }

    @Override
    public String getName() {
        return RaftConfigSource.NAME + " (last values)";
    }

    @Override
    public int getOrdinal() {
        return Integer.MIN_VALUE;
    }
}
