package io.quarkiverse.raftconfig.runtime.source;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.inject.ConfigProducerUtil;

/**
 * The application's live values. Each is read when it is created, and again by {@link #update} after each change that affects
 * it. Thread-safe.
 */
public final class LiveValues implements LiveComponent {
    private final RaftConfigSource source;
    private final Supplier<StateWithTrial> state;
    private final SmallRyeConfig config;
    private final ConfigBuilderSettings builderSettings;
    private final ClassLoader application;
    private final ConfigValidator validator;
    /** One for each distinct declaration. */
    private final Map<Key, CachedValue<?>> values = new ConcurrentHashMap<>();

    private record Key(String name, String type, @Nullable String defaultValue) {
    }

    /**
     * @param source is one of the sources of {@code config}
     * @param state what {@code source} shows
     * @param config of the application
     * @param builderSettings by which {@code config} was built
     * @param application loads the application's classes
     * @param validator checks the constraints of mappings
     */
    public LiveValues(RaftConfigSource source, Supplier<StateWithTrial> state, SmallRyeConfig config,
            ConfigBuilderSettings builderSettings,
            ClassLoader application,
            ConfigValidator validator) {
        this.source = source;
        this.state = state;
        this.config = config;
        this.builderSettings = builderSettings;
        this.application = application;
        this.validator = validator;
    }

    /** Loads the application's classes. */
    public ClassLoader application() {
        return application;
    }

    /**
     * A property, as {@code @ConfigProperty} gives it to a field of that type.
     *
     * @param defaultValue null for none
     * @throws RuntimeException if there is no valid value
     */
    public LiveValue<?> property(String name, Type type, @Nullable String defaultValue) {
        return value(new Key(name, type.getTypeName(), defaultValue), name + " as " + type.getTypeName(),
                () -> ConfigProducerUtil.<Object> getValue(name, type, defaultValue, config));
    }

    /**
     * A {@code @ConfigMapping}.
     *
     * @throws io.smallrye.config.ConfigValidationException if the current values are invalid
     */
    public LiveValue<?> mapping(Class<?> type, String prefix) {
        return value(new Key(prefix, type.getName(), null), "the mapping " + type.getName() + " of " + prefix,
                () -> mapped(type, prefix));
    }

    /**
     * Runs {@code reader} now, and on the notifier thread whenever the names, or a value that it has read, have changed. Each
     * run sees one state. A prefix can have only one reader.
     */
    public void keepReading(String prefix, Runnable reader) {
        var _ = value(new Key(prefix, "", null), prefix + "*", () -> {
            reader.run();
            return true;
        });
    }

    /** Also refreshes the cached names. Without that, maps and lists would not get new elements. */
    @Override
    public CompletableFuture<Void> update(StateWithTrial state) {
        refreshNames(state);
        values.values().forEach(it -> it.update(state));
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean rereads(String name) {
        return values.values().stream().anyMatch(it -> it.hasRead(name));
    }

    @Override
    public Stream<RejectedValues> rejections() {
        return values.values().stream().flatMap(it -> Stream.ofNullable(it.rejection()));
    }

    /** If this thread records {@link RecordedInputs}, they now include which names there are below {@code prefix}. */
    public void dependOnNamesBelow(String prefix) {
        source.lists(prefix);
        source.profiles(config).forEach(it -> source.lists(prefix.isEmpty() ? "%" + it : ParsedName.withProfile(it, prefix)));
    }

    /** Refreshes the names that the configuration has cached with those of {@code state}. Ignores an older state. */
    public synchronized void refreshNames(StateWithTrial state) {
        source.refreshNames(state, config);
    }

    /** Uses the newest state, even if {@link #update} was not called for it yet. */
    private synchronized LiveValue<?> value(Key key, String description, Supplier<?> reader) {
        StateWithTrial now = state.get();
        refreshNames(now);
        CachedValue<?> value = values.computeIfAbsent(key, it -> new CachedValue<>(key.name, description, source, reader, now));
        value.update(now);
        return value;
    }

    /** As the other method, with the names of the newest state. */
    public <T> T mapped(Class<T> type, String prefix) {
        return mapped(type, prefix, config.getPropertyNames());
    }

    /** A new instance of a mapping, with {@code names} and the values that this thread sees. */
    public <T> T mapped(Class<T> type, String prefix, Iterable<String> names) {
        dependOnNamesBelow(prefix);
        return builder(names, config::getConfigValue).withMapping(type, prefix).build().getConfigMapping(type, prefix);
    }

    /**
     * A configuration that lists {@code names}, and converts values as the application does.
     *
     * @param shown the state of its values; null for the one that the reading thread sees
     */
    public SmallRyeConfig configWith(Iterable<String> names, @Nullable HypotheticalState shown) {
        return builder(names,
                name -> shown == null ? config.getConfigValue(name) : source.showing(shown, () -> config.getConfigValue(name)))
                .build();
    }

    private SmallRyeConfigBuilder builder(Iterable<String> names, Function<String, @Nullable ConfigValue> values) {
        return builderSettings.applyTo(new ResolvedSource(names, values).builder(application, validator), config);
    }
}
