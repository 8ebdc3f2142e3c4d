package io.quarkiverse.raftconfig.runtime.source;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;

import org.jboss.logmanager.ExtHandler;
import org.jboss.logmanager.handlers.AsyncHandler;
import org.jboss.logmanager.handlers.ConsoleHandler;
import org.jboss.logmanager.handlers.FileHandler;
import org.jboss.logmanager.handlers.SocketHandler;
import org.jboss.logmanager.handlers.SyslogHandler;

import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.smallrye.config.ConfigValue;

/**
 * Gives the root handlers of Quarkus the levels that the configuration has now. {@code SecuritySettingsInterceptor}
 * keeps each at or below the deployed one. Not thread-safe.
 */
final class LogHandlerLevelUpdater {

    private static final Map<String, Class<? extends Handler>> KINDS = Map.of("console", ConsoleHandler.class, "file",
            FileHandler.class, "syslog", SyslogHandler.class, "socket", SocketHandler.class);

    private final Function<String, ConfigValue> config;
    /** By kind. Quarkus sets the first level itself. */
    private final Map<String, Level> levels = new HashMap<>();
    /** The kinds whose level is a stored value. */
    private final Set<String> stored = new HashSet<>();

    LogHandlerLevelUpdater(Function<String, ConfigValue> config) {
        this.config = config;
    }

    void update() {
        KINDS.forEach((kind, type) -> {
            ConfigValue setting = config.apply("quarkus.log." + kind + ".level");
            String value = setting.getValue();
            Level now = value == null || !LogLevelNames.isValue(value) ? Level.ALL : LogLevelNames.parse(value);
            Level before = levels.computeIfAbsent(kind, first -> now);
            boolean wasStored = stored.remove(kind);
            if (RaftConfigSource.NAME.equals(setting.getSourceName())) {
                stored.add(kind);
            }
            // A deployed level is read once, also if it refers to a stored property.
            if ((wasStored || stored.contains(kind)) && !before.equals(now)) {
                levels.put(kind, now);
                change(Logger.getLogger("").getHandlers(), type, before, now);
            }
        });
    }

    /**
     * A handler has no name. One of this type with another level is a named one, and stays as it is.
     *
     * @return whether one was changed
     */
    private static boolean change(Handler[] handlers, Class<? extends Handler> type, Level before, Level now) {
        boolean found = false;
        for (Handler handler : handlers) {
            boolean isWanted = type.isInstance(handler) && handler.getLevel().equals(before);
            boolean wraps = handler instanceof ExtHandler outer && change(outer.getHandlers(), type, before, now);
            if (isWanted || (wraps && handler instanceof AsyncHandler)) {
                handler.setLevel(now);
            }
            found |= isWanted || wraps;
        }
        return found;
    }
}
