package io.quarkiverse.raftconfig.messages;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.jboss.logmanager.formatters.PatternFormatter;
import org.jspecify.annotations.Nullable;

/** The messages of a logger and of those below it while this is open: from WARN on, or all. */
public final class Logged extends Handler implements AutoCloseable {
    private final Formatter message = new PatternFormatter("%m");
    private final Logger logger;
    private final List<String> messages = new CopyOnWriteArrayList<>();

    private final @Nullable Level levelBefore;

    private Logged(String name, Level level) {
        logger = Logger.getLogger(name);
        levelBefore = logger.getLevel();
        setLevel(level);
        if (level.intValue() < Level.WARNING.intValue()) {
            logger.setLevel(level);
        }
        logger.addHandler(this);
    }

    public static Logged by(String name) {
        return new Logged(name, Level.WARNING);
    }

    public static Logged of(String name, Level level) {
        return new Logged(name, level);
    }

    /** Down to the debug level. The category begins with that of this software. */
    public static Logged inDetailBy(String category) {
        return new Logged(RaftConfigLog.CATEGORY + "." + category, Level.FINE);
    }

    /** The warnings of this software. */
    public static Logged forOperators() {
        return by("io.quarkiverse.raftconfig");
    }

    public List<String> messages() {
        return messages;
    }

    @Override
    public void publish(LogRecord logged) {
        if (isLoggable(logged)) {
            messages.add(message.format(logged));
        }
    }

    @Override
    public void flush() {
    }

    @Override
    public void close() {
        logger.removeHandler(this);
        logger.setLevel(levelBefore);
    }
}
