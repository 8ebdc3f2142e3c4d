package io.quarkiverse.raftconfig.runtime.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.SmallRyeConfig;

/**
 * Finds what depends on a stored property: other properties, through expressions, fallbacks and relocations, and startup steps
 * of extensions. A write must keep these valid too. The dependencies are recorded, see {@link PropertyReferences}. Only
 * {@link #refresh} may block. Thread-safe.
 */
public final class PropertyDependents {

    private final Schema schema;
    private final SmallRyeConfig config;
    private final RaftConfigSource source;
    private final ConfigReadTracker tracker;
    private final Supplier<List<ExtensionConfigValidator>> extensions;

    /** Only of properties that have any. */
    private final Map<String, PropertyReferences.Inputs> inputs = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> byInput = new ConcurrentHashMap<>();
    private final List<OfGlob> ofGlobs = new CopyOnWriteArrayList<>();
    private volatile List<RecordedStep> steps = List.of();
    private volatile List<ExtensionConfigValidator.MappingRule<?>> rules = List.of();
    private volatile List<ExtensionConfigValidator.ValueRule> valueRules = List.of();
    private volatile BiConsumer<String, Set<String>> found = (property, names) -> {
    };
    private volatile List<String> skipped = List.of();
    private boolean hasDeclared;
    private volatile boolean isRefreshing;
    private volatile boolean hasExtensions;

    private record OfGlob(Predicate<String> reads, String property) {
    }

    /**
     * @param inputs the names that it may read
     * @param classNames those of them that it reads as classes
     * @param hidden the stored names that would give these a value
     */
    record RecordedStep(ExtensionConfigValidator.Step step, Set<String> inputs, Set<String> classNames, Set<String> hidden) {
    }

    /** @param source that the application's {@code config} has */
    public PropertyDependents(Schema schema, SmallRyeConfig config, RaftConfigSource source, ConfigReadTracker tracker,
            Supplier<List<ExtensionConfigValidator>> extensions) {
        this.schema = schema;
        this.config = config;
        this.source = source;
        this.tracker = tracker;
        this.extensions = extensions;
    }

    /** An extension may not have had its steps at an earlier {@link #refresh}. */
    public void startHasEnded() {
        hasExtensions = false;
    }

    /** @param listener gets each property that has inputs, with these, when it is new or is read more often */
    public void onFound(BiConsumer<String, Set<String>> listener) {
        found = listener;
    }

    /** Records the inputs of what the application has read since the last call. */
    public void refresh() {
        if (!areCurrent()) {
            synchronized (this) {
                isRefreshing = true;
                try {
                    recordNew();
                } finally {
                    isRefreshing = false;
                }
            }
        }
    }

    /** Whether {@link #refresh} has nothing to do. */
    boolean areCurrent() {
        return hasExtensions && !tracker.hasPending() && !isRefreshing;
    }

    private void recordNew() {
        if (!hasDeclared) {
            declared().forEach(this::add);
            hasDeclared = true;
        }
        if (!hasExtensions) {
            List<ExtensionConfigValidator> all = extensions.get();
            hasExtensions = true;
            record(all);
        }
        for (String name = tracker.pollPending(); name != null; name = tracker.pollPending()) {
            PropertyReferences.Inputs inputs = add(name);
            if (!inputs.all().isEmpty()) {
                found.accept(name, inputs.all());
            }
        }
    }

    private void record(List<ExtensionConfigValidator> all) {
        List<RecordedStep> foundSteps = new ArrayList<>();
        List<ExtensionConfigValidator.MappingRule<?>> foundRules = new ArrayList<>();
        List<ExtensionConfigValidator.ValueRule> foundValueRules = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        for (ExtensionConfigValidator extension : all) {
            try {
                foundRules.addAll(extension.rules());
                foundValueRules.addAll(extension.values());
                extension.steps().forEach(it -> foundSteps.add(recorded(it)));
            } catch (RuntimeException | LinkageError e) {
                // Its message may contain a value.
                RaftConfigLog.LOG.extensionNotChecked(extension.getClass().getName(), e.getClass().getName());
                failed.add(extension.getClass().getName());
            }
        }
        skipped = List.copyOf(failed);
        steps = List.copyOf(foundSteps);
        rules = List.copyOf(foundRules);
        valueRules = List.copyOf(foundValueRules);
    }

    /** The classes of the checks of extensions that could not be set up. May block. */
    public List<String> skippedValidators() {
        refresh();
        return skipped;
    }

    /** As of the last {@link #refresh}. */
    boolean hasSkippedValidators() {
        return !skipped.isEmpty();
    }

    /** With wildcards, too: an interceptor that moves a prefix answers with a glob. */
    private Set<String> declared() {
        Set<String> names = new HashSet<>();
        config.getPropertyNames().forEach(names::add);
        names.removeIf(it -> ParsedName.of(it).profile() != null || !schema.isRead(it));
        schema.declarations().forEach(it -> names.add(it.name()));
        schema.mappings().forEach(it -> names.add(it.prefix().isEmpty() ? "*" : it.prefix() + ".*"));
        return names;
    }

    private PropertyReferences.Inputs add(String property) {
        PropertyReferences.Inputs known = inputs.get(property);
        if (known != null) {
            return known;
        }
        PropertyReferences.Inputs found = PropertyReferences.inputs(property, config, source, schema);
        if (!found.all().isEmpty()) {
            inputs.put(property, found);
        }
        for (String input : found.all()) {
            if (input.contains("*")) {
                ofGlobs.add(new OfGlob(NameRules.matching(List.of(input)), property));
            } else {
                byInput.computeIfAbsent(input, it -> new ConcurrentSkipListSet<>()).add(property);
            }
        }
        return found;
    }

    /** Without stored values it asks for most names, but may fail before it has asked for all. */
    private RecordedStep recorded(ExtensionConfigValidator.Step step) {
        Set<String> read = new HashSet<>(source.lookups(step.work()));
        read.addAll(source.without(() -> source.lookups(step.work())));
        Set<String> classNames = read.stream().filter(step.classNames()).collect(Collectors.toSet());
        Set<String> hidden = new HashSet<>(classNames);
        classNames.forEach(it -> hidden.addAll(PropertyReferences.inputs(it, config, source, schema).all()));
        return new RecordedStep(step, read, classNames, hidden);
    }

    /**
     * The other properties whose values may depend on {@code name}. A declared one may have wildcards.
     *
     * @param name without a profile
     */
    public Set<String> of(String name) {
        Set<String> properties = byInput.getOrDefault(name, Set.of());
        if (ofGlobs.isEmpty()) {
            return properties;
        }
        Set<String> all = new TreeSet<>(properties);
        ofGlobs.stream().filter(it -> it.reads.test(name) && !it.property.equals(name)).forEach(it -> all.add(it.property));
        return all;
    }

    /** The names on which any property or step of an extension may depend. Some have wildcards. */
    public Stream<String> allInputs() {
        return Stream.concat(inputs.values().stream().flatMap(it -> it.all().stream()),
                steps.stream().flatMap(it -> it.inputs.stream()));
    }

    /** The other names on which the value of {@code property} may depend. */
    public PropertyReferences.Inputs inputs(String property) {
        return inputs.getOrDefault(property, PropertyReferences.Inputs.NONE);
    }

    /** The {@link #inputs} of all properties below one of {@code prefixes}. */
    Stream<String> inputsBelow(List<String> prefixes) {
        return inputs.entrySet().stream()
                .filter(it -> prefixes.stream().anyMatch(prefix -> ParsedName.isBelow(prefix, it.getKey())))
                .flatMap(it -> it.getValue().all().stream());
    }

    List<RecordedStep> steps() {
        return steps;
    }

    /** @param name without a profile */
    List<RecordedStep> stepsReading(String name) {
        return steps.isEmpty() ? List.of() : steps.stream().filter(it -> it.inputs.contains(name)).toList();
    }

    /** The owners of the {@link #stepsReading}, for people. */
    public List<String> extensionsReading(String name) {
        List<RecordedStep> reading = stepsReading(name);
        return reading.isEmpty() ? List.of() : reading.stream().map(it -> it.step().owner()).toList();
    }

    /** @param name without a profile */
    List<ExtensionConfigValidator.ValueRule> rulesOf(String name) {
        return valueRules.isEmpty() ? List.of() : valueRules.stream().filter(it -> it.names().matcher(name).matches()).toList();
    }

    List<ExtensionConfigValidator.MappingRule<?>> rulesOf(Class<?> mapping) {
        return rules.stream().filter(it -> it.mapping() == mapping).toList();
    }
}
