package io.quarkiverse.raftconfig.runtime.usage;

import static io.quarkiverse.raftconfig.runtime.usage.PropertyReader.Anonymous.ASKING;
import static io.quarkiverse.raftconfig.runtime.usage.PropertyReader.Anonymous.MADE_LIVE;
import static io.quarkiverse.raftconfig.runtime.usage.PropertyReader.Anonymous.UNCERTAIN;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.usage.PropertyReader.Early;
import io.quarkiverse.raftconfig.runtime.usage.PropertyReader.Keeping;
import io.quarkiverse.raftconfig.runtime.usage.PropertyReader.MayKeep;

/**
 * Finds each {@link PropertyReader} of a name on this instance. It combines what the build knows (the {@link Schema}) with what
 * has happened since the start: the reads of the configuration, the inputs of live beans and settings, and each
 * {@link KeptValues}. Never blocks. Thread-safe.
 */
public final class PropertyReaderFinder {
    private final Schema schema;
    private final ConfigReadTracker tracker;
    private final PropertyDependents dependents;
    private final LiveComponentRegistry components;
    private final HypotheticalState stateAtStart;
    private final Set<String> earlyPlaces;
    private final boolean hasEarlyMapping;
    private final boolean holdsNames;

    /** Made by calling a live bean or mapping. */
    private final List<KeptValues> keptByCall = new CopyOnWriteArrayList<>();
    /** By code that has called a live bean or read the configuration before the node started, the names that it has seen. */
    private final List<Map.Entry<String, Predicate<String>>> earlyCalls = new CopyOnWriteArrayList<>();
    /** Made by reading the configuration, by the name that was read. */
    private final Map<String, KeptValues> keptByRead = new ConcurrentHashMap<>();
    private volatile Runnable onLateCopy = () -> {
    };

    /**
     * @param stateAtStart that the application has read first
     * @param earlyPlaces the classes of the beans that were created before the node started, and as {@code class#member} what
     *        was injected then
     * @param holdsNames whether a reader that keeps its value holds the name: {@code live=safe}
     */
    public PropertyReaderFinder(Schema schema, ConfigReadTracker tracker, PropertyDependents dependents,
            LiveComponentRegistry components,
            HypotheticalState stateAtStart,
            Set<String> earlyPlaces, boolean holdsNames) {
        this.schema = schema;
        this.tracker = tracker;
        this.dependents = dependents;
        this.components = components;
        this.stateAtStart = stateAtStart;
        this.earlyPlaces = earlyPlaces;
        this.hasEarlyMapping = schema.declarations().stream().anyMatch(it -> it.has(DeclarationTrait.STATIC_INIT));
        this.holdsNames = holdsNames;
    }

    /**
     * The readers of {@code name} itself, and those of the properties whose values depend on it.
     *
     * @param name without a profile
     */
    List<PropertyReader> of(String name) {
        List<PropertyReader> found = new ArrayList<>(directlyOf(name));
        for (String dependent : dependents.of(name)) {
            // Only a stored log level is applied at once. A deployed one that refers to a property is read once.
            List<PropertyReader> indirect = LogLevelNames.isSetBy(dependent)
                    ? withKeptValues(dependent, List.of(), keepingReadersOf(dependent, List.of()))
                    : directlyOf(dependent);
            boolean canBeKept = !LogLevelNames.isSetBy(name) && !isOtherNameOfLiveSetting(dependent, name);
            indirect.stream().filter(it -> canBeKept || !it.keepsValue()).forEach(found::add);
        }
        if (isReadByExtension(name)) {
            found.add(UNCERTAIN);
        }
        return found;
    }

    /** The readers of {@code name} itself. */
    List<PropertyReader> directlyOf(String name) {
        if (LogLevelNames.isSetBy(name)) {
            return List.of(ASKING);
        }
        List<PropertyDeclaration> declared = schema.declarationsOf(name);
        List<PropertyDeclaration> inCode = declared.stream().filter(it -> !it.isExpression()).toList();
        // Such places read the configuration at each use, so only the reads show what happens to the value.
        boolean isOnlyLookedUp = inCode.stream().allMatch(it -> it.has(DeclarationTrait.LOOKED_UP));

        List<PropertyReader> found = new ArrayList<>();
        for (PropertyDeclaration place : declared) {
            classify(place, name).forEach(it -> found.add(isOnlyLookedUp && it.keepsValue() ? UNCERTAIN : it));
            if (wasInjectedEarly(place)) {
                found.add(new Early(place.declaredBy()));
            }
        }
        if (isReadOften(name)) {
            found.add(ASKING);
        } else if (isOnlyLookedUp) {
            found.addAll(classifyReads(name, declared, inCode));
        }
        return withKeptValues(name, inCode, found);
    }

    /** What one declared place is. A class that both a live bean and another one inject is two readers. */
    Stream<PropertyReader> classify(PropertyDeclaration place, String name) {
        PropertyReader keeping = place.has(DeclarationTrait.STATIC_INIT) ? new Early(place.declaredBy())
                : new Keeping(place.declaredBy(), name, place);
        if (place.live()) {
            PropertyReader live = place.isMadeLive() || place.isExpression() ? MADE_LIVE : ASKING;
            return place.has(DeclarationTrait.ALSO_KEPT) ? Stream.of(live, keeping) : Stream.of(live);
        } else if (place.has(DeclarationTrait.LIFETIME_UNKNOWN)) {
            // The filter of a REST client, for instance, is created again with each client.
            String whole = Schema.withoutWildcards(place.name());
            return Stream.of(liveReaderOf(whole)
                    .orElseGet(() -> getsNewValues(whole) || isReadOften(whole) ? UNCERTAIN : keeping));
        } else if (isEarly(place)) {
            return Stream.of(new Early(place.declaredBy()));
        }
        boolean keeps = !place.isExpression()
                && (place.mapped() || place.has(DeclarationTrait.INJECTED) || !isReadOften(place.name()));
        return Stream.of(keeps ? keeping : UNCERTAIN);
    }

    /** The readers of a name that nothing injects, and that is not read often. */
    private List<PropertyReader> classifyReads(String name, List<PropertyDeclaration> declared,
            List<PropertyDeclaration> inCode) {
        boolean isOfQuarkus = schema.isOfPlatform(name);
        if (!isOfQuarkus && !tracker.names().contains(name)) {
            // The code has not run yet, unless it has run before the node started.
            boolean willBeRead = schema.isReadByName(name) && earlyCalls.stream().noneMatch(it -> it.getValue().test(name));
            return willBeRead ? List.of(UNCERTAIN) : List.of();
        } else if (schema.effect(name) != ChangeEffect.LIVE && !components.rereads(name)) {
            return keepingReadersOf(name, inCode);
        }
        // A live bean may have read a declared name, or one of Quarkus, only for another bean that was created on the way.
        return List.of(declared.isEmpty() && !isOfQuarkus ? liveReaderOf(name).orElse(UNCERTAIN) : UNCERTAIN);
    }

    /** Empty unless a live value, bean or setting has read {@code name}. */
    private Optional<PropertyReader> liveReaderOf(String name) {
        return !components.rereads(name) ? Optional.empty() : Optional.of(components.asksFor(name) ? ASKING : MADE_LIVE);
    }

    /** The places that have read {@code name} once, as far as they are known. */
    private List<PropertyReader> keepingReadersOf(String name, List<PropertyDeclaration> inCode) {
        List<String> known = Stream.concat(inCode.stream().map(PropertyDeclaration::declaredBy),
                dependents.extensionsReading(name).stream()).toList();
        return (known.isEmpty() ? List.of("a read of " + PropertyName.printable(name)) : known).stream()
                .<PropertyReader> map(place -> new Keeping(place, name, null)).toList();
    }

    private List<PropertyReader> withKeptValues(String name, List<PropertyDeclaration> inCode, List<PropertyReader> others) {
        List<PropertyReader> found = new ArrayList<>(others);
        KeptValues read = keptByRead.get(name);
        // If another reader keeps the value, the read was probably made for that one.
        if (read != null && others.stream().noneMatch(PropertyReader::keepsValue) && isReadACopy(name, inCode)) {
            found.add(new MayKeep(name, read));
        }
        for (KeptValues kept : keptByCall) {
            if (kept.names().test(name)) {
                found.add(new MayKeep(name, kept));
            }
        }
        earlyCalls.stream().filter(it -> it.getValue().test(name)).forEach(it -> found.add(new Early(it.getKey())));
        return found;
    }

    /** Whether a recorded read of {@code name} has left an old value behind, while other code gets new ones. */
    private boolean isReadACopy(String name, List<PropertyDeclaration> inCode) {
        if (inCode.stream().anyMatch(it -> it.has(DeclarationTrait.SETTING)) || isReadByExtension(name)) {
            // Quarkus itself reads its settings and the schedules of jobs during the start.
            return false;
        } else if (inCode.stream().anyMatch(it -> it.has(DeclarationTrait.LIFETIME_UNKNOWN))) {
            return getsNewValues(name);
        }
        // Quarkus reads the expression in an annotation at each call, as for the header of a REST client.
        return inCode.isEmpty() ? getsNewValues(name) || isReadOften(name)
                : inCode.stream()
                        .anyMatch(it -> it.live() && (it.mapped() || it.has(DeclarationTrait.INJECTED) || it.isMadeLive()));
    }

    private boolean getsNewValues(String name) {
        return schema.declarationsOf(name).stream().anyMatch(PropertyDeclaration::isMadeLive) || components.rereads(name);
    }

    /** Whether the application reads {@code name} so often that it probably does so at each use. */
    private boolean isReadOften(String name) {
        int count = tracker.readsSinceStart(name);
        // An extension reads it once for each method or job, and keeps it.
        if (count < ConfigReadTracker.SEVERAL || isReadByExtension(name)) {
            return false;
        }
        // An injection point is read once for each bean that has it, and there may be many.
        return count >= ConfigReadTracker.MANY
                || schema.declarationsOf(name).stream().noneMatch(it -> it.has(DeclarationTrait.INJECTED));
    }

    private boolean isReadByExtension(String name) {
        return !dependents.extensionsReading(name).isEmpty();
    }

    private boolean isEarly(PropertyDeclaration place) {
        // Other methods with injected parameters are called later, such as producers and observers.
        return !place.live() && !place.mapped() && !place.has(DeclarationTrait.READ_AT_FIRST_USE)
                && earlyPlaces.contains(place.declaredIn())
                && (!place.member().endsWith(")") || place.member().startsWith("<init>("));
    }

    /** Such a place may be injected again later, for another instance. */
    private boolean wasInjectedEarly(PropertyDeclaration place) {
        return !place.live() && !place.mapped() && earlyPlaces.contains(place.declaredBy().split("\\(", -1)[0]);
    }

    /** Quarkus also reads a live setting by names that can't be stored. Those reads don't hold the setting. */
    private boolean isOtherNameOfLiveSetting(String dependent, String name) {
        return schema.declarationsOf(dependent).stream().allMatch(PropertyDeclaration::isBelowOpenedPrefix)
                && dependents.inputs(dependent).referenced().isEmpty()
                && schema.declarationsOf(name).stream().anyMatch(it -> it.live() && it.has(DeclarationTrait.SETTING));
    }

    /** The state whose value of {@code name} some reader keeps; empty if none does. */
    Optional<HypotheticalState> keptState(String name) {
        // The oldest value decides. A reader that came later may have seen a newer one.
        return of(name).stream().filter(PropertyReader::keepsValue)
                .map(it -> it instanceof MayKeep mayKeep ? mayKeep.kept().stored() : stateAtStart)
                .min(Comparator.comparingLong(HypotheticalState::revision));
    }

    HypotheticalState stateAtStart() {
        return stateAtStart;
    }

    boolean holdsNames() {
        return holdsNames;
    }

    boolean mayBeEarly() {
        return hasEarlyMapping || !earlyPlaces.isEmpty() || !earlyCalls.isEmpty();
    }

    public void addCall(KeptValues kept) {
        keptByCall.add(kept);
        added(kept);
    }

    /** {@code place} has got {@code names} from a live bean or a lookup before the node started, as it does at each start. */
    public void addEarlyCall(String place, Predicate<String> names) {
        earlyCalls.add(Map.entry(place, names));
    }

    private void added(KeptValues kept) {
        if (!kept.isOfStart()) {
            onLateCopy.run();
        }
    }

    /** @param listener called when {@link #heldOnlyHere} may have changed. It must not block */
    public void onLateCopy(Runnable listener) {
        onLateCopy = listener;
    }

    /** By name, a place that holds it on this instance, but perhaps not on others. A list or map stands for its elements. */
    public SortedMap<String, String> heldOnlyHere() {
        SortedMap<String, String> held = new TreeMap<>();
        if (!holdsNames || keptValues().allMatch(KeptValues::isOfStart)) {
            return held;
        }
        Stream.concat(schema.declarations().stream().map(PropertyDeclaration::name), keptByRead.keySet().stream()).distinct()
                .forEach(name -> {
                    List<PropertyReader> found = of(name);
                    for (PropertyReader reader : found) {
                        if (reader instanceof MayKeep mayKeep
                                && found.stream().noneMatch(PropertyReader::keepsValueEverywhere)) {
                            held.putIfAbsent(Schema.withoutWildcards(name), mayKeep.kept().place());
                        }
                    }
                });
        return held;
    }

    /** Only the first read of a name counts. It is ignored as long as nothing else gets new values of that name. */
    public void addRead(String name, KeptValues kept) {
        if (keptByRead.putIfAbsent(name, kept) == null) {
            added(kept);
        }
    }

    public boolean isKeptByRead(String name) {
        return keptByRead.containsKey(name);
    }

    Stream<KeptValues> keptValues() {
        return Stream.concat(keptByCall.stream(), keptByRead.values().stream());
    }

    int countKeptValues() {
        return keptByCall.size() + keptByRead.size();
    }
}
