package io.quarkiverse.raftconfig.runtime.source;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfigBuilder;

/** The levels of Quarkus' log handlers. A line that passes its logger is still dropped if no handler takes its level. */
record LogHandlers(Function<String, ConfigValue> config) {

    private static final String LOG = "quarkus.log.";
    private static final Converter<Boolean> SWITCHES = new SmallRyeConfigBuilder().build().requireConverter(Boolean.class);
    private static final List<String> KINDS = List.of("console", "file", "syslog", "socket");

    /**
     * The lowest level among the handlers of {@code category}, if all of them drop {@code level}; otherwise null. Handlers that
     * other extensions add to the root logger are not known here.
     */
    @Nullable
    ConfigValue dropping(String category, Level level) {
        List<ConfigValue> levels = new ArrayList<>();
        for (String handler : handlers(category)) {
            ConfigValue handlerLevel = config.apply(handler + "level");
            if (handlerLevel.getValue() == null || !LogLevelNames.isValue(handlerLevel.getValue())
                    || number(handlerLevel) <= level.intValue()) {
                return null;
            }
            levels.add(handlerLevel);
        }
        return levels.stream().min(Comparator.comparingInt(LogHandlers::number)).orElse(null);
    }

    private static int number(ConfigValue level) {
        return LogLevelNames.parse(level.getValue()).intValue();
    }

    /** The prefixes of the settings of those that get the lines of {@code category}. */
    private List<String> handlers(String category) {
        if (category.isEmpty()) {
            return Stream.concat(KINDS.stream().map(kind -> LOG + kind + ".").filter(this::isEnabled), named(LOG)).toList();
        }
        List<String> forms = category.contains(".") ? List.of(LOG + "category.\"" + category + "\".")
                : List.of(LOG + "category.\"" + category + "\".", LOG + "category." + category + ".");
        List<String> handlers = new ArrayList<>(forms.stream().flatMap(this::named).toList());
        if (forms.stream().allMatch(it -> isTrue(it + "use-parent-handlers"))) {
            handlers.addAll(handlers(category.substring(0, Math.max(0, category.lastIndexOf('.')))));
        }
        return List.copyOf(handlers);
    }

    private Stream<String> named(String logger) {
        String names = config.apply(logger + "handlers").getValue();
        return Stream.ofNullable(names).flatMap(it -> Stream.of(it.split(",", -1))).map(String::strip).map(this::settingsOf);
    }

    /** Each kind has a default level for any name, so the one that is set counts. */
    private String settingsOf(String name) {
        return KINDS.stream().map(kind -> LOG + "handler." + kind + ".")
                .flatMap(kind -> Stream.of(kind + name + ".", kind + '"' + name + "\"."))
                .max(Comparator.comparingInt(this::ordinalOfLevel)).orElseThrow();
    }

    private int ordinalOfLevel(String handler) {
        ConfigValue level = config.apply(handler + "level");
        return level.getValue() == null ? Integer.MIN_VALUE : level.getConfigSourceOrdinal();
    }

    /** The former name wins. */
    private boolean isEnabled(String handler) {
        return isTrue(handler + (config.apply(handler + "enable").getValue() != null ? "enable" : "enabled"));
    }

    private boolean isTrue(String name) {
        String value = config.apply(name).getValue();
        return value == null || Boolean.TRUE.equals(SWITCHES.convert(value));
    }
}
