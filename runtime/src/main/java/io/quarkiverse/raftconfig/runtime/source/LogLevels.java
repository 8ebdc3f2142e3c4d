package io.quarkiverse.raftconfig.runtime.source;

import static io.quarkiverse.raftconfig.messages.RaftConfigLog.AUDIT_CATEGORY;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/**
 * Gives the loggers of this process the levels that the application's configuration has now. Quarkus reads them at the start
 * only. Thread-safe.
 * <p>
 * Replicated values don't change the level of the audit log: the configuration without them decides.
 */
public final class LogLevels implements LiveComponent {
    private static final String LEVEL = "level";
    /** Fixed by the build: the application has no code for lower levels, or ignores them. */
    private static final String MIN_LEVEL = "min-level";

    private final SmallRyeConfig config;
    private final RaftConfigSource source;
    /** Of the stored settings of logging that the application reads. */
    private final List<String> prefixes;
    private final LogHandlerLevelUpdater handlers = new LogHandlerLevelUpdater(this::value);
    private Set<String> replicated = Set.of();
    /** Whether the last state had a setting of logging for this application. */
    private boolean hadSettings;
    private boolean isFirst = true;

    /**
     * @param config of the application
     * @param source is one of its sources
     */
    public LogLevels(SmallRyeConfig config, RaftConfigSource source) {
        this.config = config;
        this.source = source;
        this.prefixes = ParsedName.prefixesOf(source.profiles(config)).map(profile -> profile + "quarkus.log.").toList();
    }

    /** @param state that the configuration has taken up */
    @Override
    public synchronized CompletableFuture<Void> update(StateWithTrial state) {
        List<Property> settings = ConfigTable.belowAny(prefixes, state.properties());
        if (settings.isEmpty() && !hadSettings && !isFirst) {
            return CompletableFuture.completedFuture(null);
        }
        Set<String> now = new TreeSet<>();
        settings.stream().flatMap(it -> Stream.ofNullable(LogLevelNames.category(it.name()))).forEach(now::add);
        Set<String> changed = new TreeSet<>(replicated);
        changed.addAll(now);
        if (isFirst || !changed.isEmpty()) {
            // First, so that it is never silent. At the start, a deployed level may refer to a replicated property.
            ConfigValue deployed = source.without(() -> inherited(AUDIT_CATEGORY, LEVEL));
            Logger.getLogger(AUDIT_CATEGORY).setLevel(deployed == null ? Level.INFO : level(AUDIT_CATEGORY, deployed));
            changed.forEach(category -> set(category, own(category, LEVEL)));
        }
        handlers.update();
        replicated = now;
        hadSettings = !settings.isEmpty();
        isFirst = false;
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean rereads(String name) {
        return LogLevelNames.isSetBy(name);
    }

    @Override
    public Stream<RejectedValues> rejections() {
        return Stream.empty();
    }

    /** @param level null for that of the parent category */
    private void set(String category, @Nullable ConfigValue level) {
        Logger.getLogger(category).setLevel(level == null ? null : level(category, level));
    }

    private Level level(String category, ConfigValue level) {
        ConfigValue least = hidden(category, level.getValue());
        return LogLevelNames.parse(least == null ? level.getValue() : least.getValue());
    }

    /**
     * The setting that hides the level {@code property}, so that a higher one applies: of the build, or of a handler. Null if
     * none does.
     */
    @Nullable
    ConfigValue hidden(Property property) {
        String category = LogLevelNames.category(property.name());
        if (category == null || !LogLevelNames.isValue(property.value())) {
            return null;
        }
        ConfigValue handler = new LogHandlers(this::value).dropping(category, LogLevelNames.parse(property.value()));
        ConfigValue least = hidden(category, property.value());
        return Stream.of(least, handler).filter(Objects::nonNull)
                .max(Comparator.comparingInt(it -> LogLevelNames.parse(it.getValue()).intValue())).orElse(null);
    }

    private @Nullable ConfigValue hidden(String category, String level) {
        ConfigValue least = inherited(category, MIN_LEVEL);
        return least != null && LogLevelNames.parse(level).intValue() < LogLevelNames.parse(least.getValue()).intValue() ? least
                : null;
    }

    /** The setting of {@code category}, or of the next category above that has one. */
    private @Nullable ConfigValue inherited(String category, String setting) {
        ConfigValue own = own(category, setting);
        return own != null || category.isEmpty() ? own
                : inherited(category.substring(0, Math.max(0, category.lastIndexOf('.'))), setting);
    }

    /** Null if it has none, or inherits that of its parent. */
    private @Nullable ConfigValue own(String category, String setting) {
        List<String> names = category.isEmpty() ? List.of("quarkus.log." + setting)
                : category.indexOf('.') >= 0 ? List.of("quarkus.log.category.\"" + category + "\"." + setting)
                        : List.of("quarkus.log.category.\"" + category + "\"." + setting,
                                "quarkus.log.category." + category + "." + setting);
        return names.stream().map(this::value).filter(it -> it.getValue() != null && LogLevelNames.isValue(it.getValue()))
                .max(Comparator.comparingInt(ConfigValue::getConfigSourceOrdinal).thenComparing(this::isOfApplication))
                .orElse(null);
    }

    private boolean isOfApplication(ConfigValue value) {
        OwnProperties own = source.own();
        return own != null && own.application().equals(value.getProfile());
    }

    private ConfigValue value(String name) {
        return ConfigReadTracker.unseen(() -> config.getConfigValue(name));
    }
}
