package io.quarkiverse.raftconfig.runtime.usage;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.UsedNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.NameSimilarity;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.PropertyReferences;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;

/**
 * Decides whether the application on this node uses a property, and whether a new value needs a restart. It asks
 * {@link PropertyReaderFinder}. A read that has not happened yet can't be seen, so a name can change from unused to restart,
 * and then to live. Thread-safe.
 */
public final class PropertyUsageAnalyzer {
    private final Schema schema;
    private final ConfigReadTracker tracker;
    private final PropertyDependents dependents;
    private final PropertyReaderFinder readers;
    private final NameRules names;
    private final List<String> profiles;

    /** The declared names, and those that the application has read at its start, except those of Quarkus. */
    private volatile List<String> knownNames;
    private volatile UsedNames usedNames = UsedNames.ANY;
    private volatile Runnable onUsedNames = () -> {
    };
    /** Guarded by this. It stays true, so that an application that keeps reading new names does not search all each time. */
    private boolean usesTooMany;

    /** @param profiles that are active */
    public PropertyUsageAnalyzer(Schema schema, ConfigReadTracker tracker, PropertyDependents dependents,
            PropertyReaderFinder readers,
            NameRules names,
            List<String> profiles) {
        this.schema = schema;
        this.tracker = tracker;
        this.dependents = dependents;
        this.readers = readers;
        this.names = names;
        this.profiles = List.copyOf(profiles);
        this.knownNames = declaredNames().toList();
        dependents.onFound(this::restrictInputs);
    }

    /** From now on reads are counted, and {@code background} records what new ones depend on. */
    public void startHasEnded(Executor background) {
        AtomicBoolean isDue = new AtomicBoolean();
        Runnable soon = () -> {
            if (isDue.compareAndSet(false, true)) {
                background.execute(() -> {
                    isDue.set(false);
                    dependents.refresh();
                    updateUsedNames();
                });
            }
        };
        dependents.startHasEnded();
        Stream<String> readAtStart = tracker.names().stream()
                .filter(it -> !it.startsWith("quarkus.") && !it.startsWith("smallrye."))
                .filter(it -> schema.declarationsOf(it).isEmpty());
        knownNames = Stream.concat(declaredNames(), readAtStart).toList();
        tracker.startHasEnded(soon);
        soon.run();
    }

    /** Includes each name whose {@link #effect} is live or a restart. It lags a moment behind the reads. */
    public UsedNames usedNames() {
        return usedNames;
    }

    /** @param listener called when {@link #usedNames} has changed */
    public void onUsedNames(Runnable listener) {
        onUsedNames = listener;
    }

    private synchronized void updateUsedNames() {
        UsedNames found = usesTooMany || tracker.haveOverflowed() ? UsedNames.ANY : findUsedNames();
        usesTooMany = found.equals(UsedNames.ANY);
        if (!found.equals(usedNames)) {
            usedNames = found;
            onUsedNames.run();
        }
    }

    private UsedNames findUsedNames() {
        Map<Boolean, List<String>> byWildcard = Stream.of(declaredNames(), tracker.names().stream(), dependents.allInputs())
                .flatMap(all -> all).map(name -> ParsedName.of(name).withoutProfile())
                .filter(name -> !schema.isOfPlatform(name))
                .collect(Collectors.partitioningBy(name -> name.contains("*")));
        Stream<String> prefixes = Objects.requireNonNull(byWildcard.get(true)).stream()
                .map(name -> name.substring(0, name.indexOf('*')));
        Stream<String> listing = schema.listsNames() ? Stream.of(UsedNames.LISTING) : Stream.empty();
        Stream<String> marks = Stream.concat(listing, declaredNames().filter(schema::isInjectedMap).map(UsedNames::asMap));
        return UsedNames.of(Stream.concat(Objects.requireNonNull(byWildcard.get(false)).stream(), marks),
                Stream.concat(schema.platformPrefixes(), prefixes));
    }

    private Stream<String> declaredNames() {
        return Stream.concat(schema.declarations().stream(), schema.readsByName()).map(PropertyDeclaration::name).distinct();
    }

    /** The names that the application has read so far. They may contain data of its users. */
    Set<String> namesRead() {
        return tracker.names();
    }

    /**
     * The {@code effect} of a write of {@code name}, whatever its profile. With {@code live=safe} it is a restart if any
     * {@link PropertyReader} keeps its value, which <em>holds</em> the name. Otherwise it is the earliest effect among the
     * readers. May block.
     */
    public ChangeEffect effect(String name) {
        dependents.refresh();
        List<PropertyReader> found = readersOf(name);
        // Code that asks for new values still gets them, but the change is complete only after a restart.
        ChangeEffect effect = isHeld(found) ? ChangeEffect.RESTART : orRestartIfUnknown(earliest(found, false));
        return effect == ChangeEffect.UNUSED && mayBeListed(name) ? ChangeEffect.UNKNOWN : effect;
    }

    /** Whether code may find {@code name} by listing the names. An unknown name below a mapping is not listed. Never blocks. */
    private boolean mayBeListed(String name) {
        return schema.listsNames() && !names.isProtected(name) && schema.notMappedBy(name).isEmpty();
    }

    /** When {@code place} sees a new value. For a held name that is a restart, even if the place asks for it. May block. */
    ChangeEffect effect(PropertyDeclaration place) {
        dependents.refresh();
        boolean isHeld = readers.holdsNames() && isHeld(readersOf(place.name()));
        return isHeld && place.live() ? ChangeEffect.RESTART : earliest(readers.classify(place, place.name()).toList(), isHeld);
    }

    private List<PropertyReader> readersOf(String name) {
        return readers.of(ParsedName.of(name).withoutProfile());
    }

    private boolean isHeld(List<PropertyReader> found) {
        return readers.holdsNames() && found.stream().anyMatch(PropertyReader::keepsValue);
    }

    private boolean isHeldEverywhere(List<PropertyReader> found) {
        return readers.holdsNames() && found.stream().anyMatch(PropertyReader::keepsValueEverywhere);
    }

    private static ChangeEffect earliest(List<PropertyReader> found, boolean isHeld) {
        return found.stream().map(it -> it.effect(isHeld)).min(Comparator.naturalOrder()).orElse(ChangeEffect.UNUSED);
    }

    /** When the first reader on any instance of this build sees a new value. */
    private ChangeEffect earliestOnAnyInstance(String name) {
        List<PropertyReader> found = readersOf(name);
        return earliest(found, isHeldEverywhere(found));
    }

    /** If the application has read more names than are recorded, it may have read any name. */
    private ChangeEffect orRestartIfUnknown(ChangeEffect effect) {
        return effect == ChangeEffect.UNUSED && tracker.haveOverflowed() ? ChangeEffect.RESTART : effect;
    }

    /** Whether the application may use {@code name}. Never blocks, so it may miss the very latest reads. */
    public boolean mayUse(String name) {
        return orRestartIfUnknown(earliestOnAnyInstance(name)) != ChangeEffect.UNUSED || !ignoredBy(name).isEmpty();
    }

    /** Whether {@code name} only counts as used because the application has read more names than are recorded. May block. */
    public boolean isUseUnknown(String name) {
        dependents.refresh();
        return tracker.haveOverflowed() && earliestOnAnyInstance(name) == ChangeEffect.UNUSED && !mayBeListed(name);
    }

    /** The places that never get a stored value of {@code name}, because they are created before the node starts. */
    public SortedSet<String> ignoredBy(String name) {
        SortedSet<String> places = new TreeSet<>();
        for (PropertyReader reader : readers.mayBeEarly() ? readersOf(name) : List.<PropertyReader> of()) {
            if (reader instanceof PropertyReader.Early early) {
                places.add(early.place());
            }
        }
        return places;
    }

    /** Whether a trial of {@code name} would show nothing. May block. */
    public boolean needsRestart(String name) {
        dependents.refresh();
        // The application that owns the name may use it at once.
        return earliestOnAnyInstance(name) != ChangeEffect.LIVE && isReadOnlyAtStart(name)
                && !(isOfInactiveProfile(name) && names.isTriedForApplication(name));
    }

    /** Only for a name without a live reader. A read alone does not show this, because the code may read the name again. */
    private boolean isReadOnlyAtStart(String name) {
        List<PropertyDeclaration> places = schema.declarationsOf(name);
        return places.isEmpty() ? schema.effect(name) != ChangeEffect.UNUSED
                : !places.stream().allMatch(it -> it.has(DeclarationTrait.LOOKED_UP));
    }

    /** A name to which a restricted property refers needs the same trial, approval or right. */
    private void restrictInputs(String property, Set<String> inputs) {
        boolean isLive = earliest(readers.directlyOf(property), isHeldEverywhere(readers.of(property))) == ChangeEffect.LIVE;
        PropertyReferences.restrict(names, property, inputs, isLive || !isReadOnlyAtStart(property));
    }

    /** As {@link NameRules#canBeStored}. */
    public boolean canBeStored(String name) {
        return names.canBeStored(name);
    }

    /** As {@link #canBeStored} for a setting, if the application had a name. */
    public boolean canBeOwn(String name) {
        return names.canBeStored(name) || names.isStorableForOthers(name);
    }

    /** Whether {@code name} is for a profile that this instance does not have, so that it ignores the value. */
    public boolean isOfInactiveProfile(String name) {
        String profile = ParsedName.of(name).profile();
        return profile != null && !profiles.contains(profile);
    }

    /** The active ones. */
    public List<String> profiles() {
        return profiles;
    }

    /**
     * A name that differs from {@code name} by a typing error, and that the application declares or has read at its start;
     * null if there is none. Names that it reads later may contain data of its users.
     */
    public @Nullable String nearest(String name) {
        String plain = ParsedName.of(name).withoutProfile();
        String nearest = NameSimilarity.nearest(plain, knownNames.stream(), names::canBeStored);
        return nearest == null || !ignoredBy(name).isEmpty() ? null
                : name.substring(0, name.length() - plain.length()) + nearest;
    }
}
