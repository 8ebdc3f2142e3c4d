package io.quarkiverse.raftconfig.runtime.source;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ApplicationState;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.smallrye.config.SecretKeys;
import io.smallrye.config.SmallRyeConfig;

/**
 * The properties that this node has applied, as a config source. A lookup never blocks and never fails, and works without a
 * leader: a cluster that is not available never looks like a missing property.
 * <p>
 * A list or map that was written in two forms is shown in the later one ({@link CollectionSyntax}).
 * <p>
 * Protected names are hidden even if the store has them, because of an older version or another setting. Expressions in values
 * are not expanded: with them, a writer of properties could read the application's secrets.
 */
public final class RaftConfigSource implements ConfigSource {
    /** The size at which the cache of {@link #isHidden} is cleared. More names than a store usually has. */
    private static final int VERDICTS_MAX = 100_000;
    /** The least reads of a state before an index of it is created. */
    private static final int INDEX_READS_MIN = 100;

    public static final String NAME = "raft-config";

    private static final StateWithTrial NOTHING = DecryptedState.EMPTY.seen();

    /** Set while a thread reads a fixed state. A scoped value would make each lookup of the application 3 % slower. */
    private static final ThreadLocal<@Nullable LiveValueRead> CURRENT_READ = new ThreadLocal<>();

    private final Supplier<StateWithTrial> state;
    private final Predicate<String> protectedNames;
    private final ListedNames listed;
    private final Executor background;
    private final Map<String, Boolean> verdicts = new ConcurrentHashMap<>();
    private final Reads reads = new Reads();
    private final AtomicBoolean indexing = new AtomicBoolean();
    /** How many threads record {@link RecordedInputs} now. */
    private final AtomicInteger recordings = new AtomicInteger();
    private volatile Index newestIndex;
    private final int ordinal;
    private final boolean expressions;
    private final CollectionSyntax syntax;
    private final @Nullable OwnProperties own;
    private final RemovedElementValues removedValues;
    private volatile BothForms bothForms = new BothForms(NOTHING.version(), Set.of());
    /** How the names were read that the configuration has cached. */
    private volatile @Nullable LiveValueRead namesRead;
    private volatile BooleanSupplier isKeepingCode = () -> false;

    /** For an application without a name. */
    public RaftConfigSource(Supplier<StateWithTrial> state, Predicate<String> protectedNames,
            Predicate<String> unmappedNames, CollectionSyntax syntax, int ordinal, boolean expressions, Executor background) {
        this(state, protectedNames, new ListedNames(null, unmappedNames), syntax, null, ordinal, expressions, background,
                TimeLimits.PRODUCTION);
    }

    /**
     * @param state returns the applied state, without blocking
     * @param protectedNames true for protected names
     * @param own null if the application has no name. Otherwise the configuration needs a {@link NameListingInterceptor}
     * @param expressions whether the application's configuration expands expressions (MP Config §5.1.4)
     * @param background runs slow tasks, so that readers don't wait; it may drop a task, and must not throw
     */
    public RaftConfigSource(Supplier<StateWithTrial> state, Predicate<String> protectedNames, ListedNames listed,
            CollectionSyntax syntax, @Nullable OwnProperties own, int ordinal, boolean expressions, Executor background,
            TimeLimits limits) {
        this.state = state;
        this.protectedNames = protectedNames;
        this.listed = listed;
        this.ordinal = ordinal;
        this.expressions = expressions;
        this.background = background;
        this.syntax = syntax;
        this.own = own;
        StateWithTrial now = state.get();
        this.newestIndex = new Index(now, values(now));
        this.removedValues = new RemovedElementValues(this::shown, syntax, state, this::mayMissNames, shownIn(now),
                now.revision(), limits);
    }

    /** Must be added to the same configuration. Without it, readers of a list or map fail when an element is removed. */
    public ConfigSource lastValues() {
        return removedValues;
    }

    @Override
    public @Nullable String getValue(String propertyName) {
        LiveValueRead valueRead = CURRENT_READ.get();
        if (valueRead != null) {
            String value = visible(valueRead.find(propertyName), valueRead.state());
            // The trial may have ended since the reading began.
            boolean mayBeTried = valueRead.isOfApplication() && valueRead.state() instanceof StateWithTrial begun
                    && (begun.hasTrial() || state.get().hasTrial());
            return mayBeTried ? unlessOnlyTried(propertyName, value, state.get()) : value;
        }
        StateWithTrial now = state.get();
        if (now.hasTrial()) {
            return unlessOnlyTried(propertyName, valueIn(now, propertyName), now);
        }
        Index index = newestIndex;
        if (index.state == now) {
            return listed.includeOwnerOf(propertyName) ? index.values.get(propertyName) : valueIn(now, propertyName);
        }
        if (reads.of(now) && indexing.compareAndSet(false, true)) {
            background.execute(this::index);
        }
        return visible(now.find(propertyName), now);
    }

    /** Returns the stored value in place of a tried one, if this thread would keep it after the trial. */
    private @Nullable String unlessOnlyTried(String name, @Nullable String value, StateWithTrial now) {
        String stored = valueIn(now.committed().seen(), name);
        return !Objects.equals(value, stored) && runsKeepingCode() ? stored : value;
    }

    /** @param keepingCode whether the code on the calling thread keeps its values until a restart. It may be slow */
    public void hideTrialsFrom(BooleanSupplier keepingCode) {
        isKeepingCode = keepingCode;
    }

    /** Whether this thread must get no tried values. Only call it if there are any. */
    public boolean runsKeepingCode() {
        return isKeepingCode.getAsBoolean();
    }

    /** What a lookup of {@code name} returns in {@code state}. */
    @Nullable
    String valueIn(ApplicationState state, String name) {
        return visible(state.find(name), state);
    }

    private @Nullable String visible(@Nullable Property property, ApplicationState state) {
        return property == null || isHidden(property.name()) || inFrontOf(property, state) != null ? null : shown(property);
    }

    private @Nullable Property inFrontOf(Property property, ApplicationState state) {
        Property ofApplication = own == null ? null : own.inFrontOf(property.name(), state);
        if (ofApplication != null) {
            return ofApplication;
        }
        BothForms known = bothForms;
        boolean hasOneForm = known.areOf(state) && listed.includeOwnerOf(property.name())
                && !known.properties.contains(property.name());
        return hasOneForm ? null : syntax.inFrontOf(property, state);
    }

    /** Searched once after each change of names, by the thread that reads them. */
    private Set<String> inBothForms(ApplicationState state) {
        BothForms known = bothForms;
        if (known.areOf(state)) {
            return known.properties;
        }
        Set<String> found = syntax.inBothForms(listed.ofOwners(state.properties()));
        // The result for NOTHING would evict that for the real state.
        if (state instanceof StateWithTrial seen && state != NOTHING) {
            bothForms = new BothForms(seen.version(), found);
        }
        return found;
    }

    CollectionSyntax syntax() {
        return syntax;
    }

    /** Null if the application has no name. */
    public @Nullable OwnProperties own() {
        return own;
    }

    /** The profiles whose stored properties the application reads; the first one wins. Its name is one of them. */
    public List<String> profiles(SmallRyeConfig config) {
        return own == null ? config.getProfiles()
                : Stream.concat(Stream.of(own.application()), config.getProfiles().stream()).distinct().toList();
    }

    /**
     * The replicated property that hides the one called {@code name}, because it is a later write of the same list or map in
     * another form, or one of the {@link OwnProperties}; null if there is none.
     */
    @Nullable
    String hiddenBy(String name) {
        LiveValueRead valueRead = CURRENT_READ.get();
        ApplicationState now = valueRead == null ? state.get() : valueRead.state();
        Property property = now.find(name);
        Property winner = property == null ? null : inFrontOf(property, now);
        return winner == null ? null : winner.name();
    }

    /** Whether the application can see the property called {@code name} in {@code state}. Another profile may still win. */
    public boolean shows(ApplicationState state, String name) {
        return valueIn(state, name) != null;
    }

    /** Whether the application tries another value of the property called {@code name} now. */
    boolean isTried(String name) {
        return state.get().isTried(name);
    }

    /** The revision of the state that this source shows. */
    long newestRevision() {
        return state.get().revision();
    }

    @Override
    public Set<String> getPropertyNames() {
        lists("");
        LiveValueRead valueRead = CURRENT_READ.get();
        return names(valueRead != null ? valueRead.state() : state.get());
    }

    private Set<String> names(ApplicationState state) {
        Set<String> names = shownIn(state).keySet();
        names.removeIf(listed.unmapped());
        return Collections.unmodifiableSet(names);
    }

    private Map<String, Property> shownIn(ApplicationState state) {
        Map<String, Property> shown = new HashMap<>(listed.ofOwners(state.properties()));
        shown.keySet().removeIf(this::isHidden);
        syntax.hidden(inBothForms(state), state.properties()).forEach(shown::remove);
        OwnProperties ofApplication = own;
        if (ofApplication != null && ofApplication.areIn(state)) {
            shown.keySet().removeIf(it -> ofApplication.inFrontOf(it, state) != null);
        }
        return shown;
    }

    @Override
    public Map<String, String> getProperties() {
        return Collections.unmodifiableMap(values(state.get()));
    }

    @Override
    public String getName() {
        return NAME;
    }

    @Override
    public int getOrdinal() {
        return ordinal;
    }

    /** Calls {@code reader} on this thread while this source is empty: it reads the configuration as it was deployed. */
    public <T> T without(Supplier<T> reader) {
        return reading(new LiveValueRead(NOTHING, name -> false), reader);
    }

    /**
     * Calls {@code reader} on this thread while this source shows only the properties with these {@code names}. Its cost must
     * not depend on the size of the state, because each lookup of a security setting calls it.
     */
    public <T> T only(Predicate<String> names, Supplier<T> reader) {
        LiveValueRead outer = CURRENT_READ.get();
        return reading(new LiveValueRead(outer == null ? state.get() : outer.state(), names), reader);
    }

    /** Calls {@code reader} on this thread while this source shows the stored values in place of tried ones. */
    public <T> T withoutTrial(Supplier<T> reader) {
        return reading(new LiveValueRead(state.get().committed().seen(), name -> true), reader);
    }

    /** Calls {@code reader} on this thread while this source shows {@code state}. */
    public <T> T showing(HypotheticalState state, Supplier<T> reader) {
        return reading(new LiveValueRead(state, name -> true), reader);
    }

    /**
     * Runs {@code work} on this thread, and returns the names that it has asked this source for, without their profiles. If it
     * fails, those up to then.
     */
    public Set<String> lookups(Runnable work) {
        LiveValueRead outer = CURRENT_READ.get();
        LiveValueRead valueRead = new LiveValueRead(outer == null ? state.get() : outer.state(), name -> true);
        try {
            reading(valueRead, () -> {
                SecretKeys.doUnlocked(work);
                return true;
            });
        } catch (RuntimeException e) {
            // Only the names matter here: the application reports its own failures.
        }
        return valueRead.lookedUp().stream().map(it -> ParsedName.of(it).withoutProfile()).collect(Collectors.toSet());
    }

    /** Whether this extension itself reads on this thread. */
    static boolean isReading() {
        LiveValueRead valueRead = CURRENT_READ.get();
        return valueRead != null && !valueRead.isOfApplication();
    }

    /** Whether the application reads on this thread, while its {@link RecordedInputs} are recorded. */
    static boolean isRecordingInputs() {
        LiveValueRead valueRead = CURRENT_READ.get();
        return valueRead != null && valueRead.isOfApplication();
    }

    <T> T recording(LiveValueRead valueRead, Supplier<T> reader) {
        recordings.incrementAndGet();
        try {
            return reading(valueRead, reader);
        } finally {
            recordings.decrementAndGet();
        }
    }

    /** Whether this thread records {@link RecordedInputs}. Usually this takes one volatile read. */
    boolean isRecording() {
        return recordings.get() != 0 && isRecordingInputs();
    }

    /** This thread lists the names below {@code prefix}. SmallRye Config caches names, so no source can see that. */
    void lists(String prefix) {
        LiveValueRead valueRead = CURRENT_READ.get();
        if (valueRead != null) {
            valueRead.lists(prefix);
        }
    }

    /**
     * Calls {@code reader} on this thread while this source shows the state of {@code valueRead}. Afterwards,
     * {@code valueRead} knows all properties whose change can outdate the result.
     */
    <T> T read(LiveValueRead valueRead, Supplier<T> reader) {
        // A write of one of these can hide or show another.
        inBothForms(valueRead.state()).forEach(valueRead::find);
        return reading(valueRead, reader);
    }

    private static <T> T reading(LiveValueRead valueRead, Supplier<T> reader) {
        LiveValueRead outer = CURRENT_READ.get();
        CURRENT_READ.set(valueRead);
        try {
            return reader.get();
        } finally {
            if (outer == null) {
                CURRENT_READ.remove();
            } else {
                CURRENT_READ.set(outer);
            }
            valueRead.end();
        }
    }

    /**
     * Whether {@code state} is later than the names that were taken up last, and may show others: some are new or gone, or a
     * list or map that is in both forms was written.
     */
    boolean mayShowOtherNames(StateWithTrial state) {
        LiveValueRead last = namesRead;
        return last == null || last.isOutdatedBy(state);
    }

    /** Makes {@code config} refresh its cached names, if {@code state} may show others. Not thread-safe. */
    void refreshNames(StateWithTrial state, SmallRyeConfig config) {
        if (mayShowOtherNames(state)) {
            LiveValueRead valueRead = new LiveValueRead(state);
            removedValues.updateNames(shownIn(state), state.revision(), config,
                    () -> read(valueRead, config::getLatestPropertyNames));
            namesRead = valueRead;
        }
    }

    /**
     * Whether this thread may look for cached names that the state it reads does not have. A live value that is read in an
     * earlier state than that of the names is read again.
     */
    private boolean mayMissNames() {
        LiveValueRead valueRead = CURRENT_READ.get();
        LiveValueRead names = namesRead;
        if (valueRead == null && state.get().hasTrial() && runsKeepingCode()) {
            // The last value of an element may be a tried one.
            return false;
        }
        return valueRead == null || (valueRead.findsAllNames() && names != null && valueRead.isEarlierThan(names));
    }

    /** Indexes the current state: it may be newer than the one that needed an index. */
    private void index() {
        indexing.set(false);
        StateWithTrial now = state.get();
        newestIndex = new Index(now, values(now));
    }

    private Map<String, String> values(StateWithTrial state) {
        Map<String, String> values = new HashMap<>();
        shownIn(state).forEach((name, property) -> values.put(name, shown(property)));
        return values;
    }

    /** Called when more names are protected than before. */
    public void protectedNamesChanged() {
        verdicts.clear();
        index();
    }

    /** Cached, because a lookup is frequent and compares many globs. */
    private boolean isHidden(String name) {
        Boolean verdict = verdicts.get(name);
        if (verdict == null) {
            verdict = protectedNames.test(name);
            if (verdicts.size() >= VERDICTS_MAX) {
                verdicts.clear();
            }
            verdicts.put(name, verdict);
        }
        return verdict;
    }

    private String shown(Property property) {
        String value = property.value();
        return expressions && value.indexOf('$') >= 0 ? QuarkusCompat.CURRENT.escaped(value) : value;
    }

    /**
     * The listed properties of lists and maps that are there in both forms, for all states with the same names. It keeps none
     * of these states, which would use memory.
     */
    private record BothForms(StateWithTrial.Version version, Set<String> properties) {
        boolean areOf(ApplicationState state) {
            return state instanceof StateWithTrial seen && seen.version().hasNamesOf(version);
        }
    }

    /** The visible values of one state, as a hash map: a lookup is several times as fast as in the tree of the state. */
    private record Index(StateWithTrial state, Map<String, String> values) {
    }

    /**
     * Counts the reads of a state. An index is worth its cost once there were as many reads as properties, so none is created
     * while properties change all the time. Reads that are not counted, because threads overwrite each other, don't matter.
     */
    private static final class Reads {
        private volatile @Nullable StateWithTrial state;
        private final AtomicInteger left = new AtomicInteger();

        boolean of(StateWithTrial now) {
            if (state != now) {
                left.set(now.properties().size() + INDEX_READS_MIN);
                state = now;
            }
            return left.decrementAndGet() == 0;
        }
    }
}
