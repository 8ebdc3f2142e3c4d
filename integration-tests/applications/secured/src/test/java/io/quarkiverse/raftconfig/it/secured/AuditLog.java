package io.quarkiverse.raftconfig.it.secured;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.jboss.logmanager.formatters.PatternFormatter;

/** Records the lines of the audit log. */
final class AuditLog extends Handler implements AutoCloseable {
    private static final Logger LOGGER = Logger.getLogger("io.quarkiverse.raftconfig.audit");

    private final Formatter message = new PatternFormatter("%m");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    AuditLog() {
        LOGGER.addHandler(this);
    }

    @Override
    public void publish(LogRecord record) {
        lines.add(message.format(record).replaceFirst("^RAFTCFG\\d+: ", ""));
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void flush() {
        // Nothing is buffered.
    }

    @Override
    public void close() {
        LOGGER.removeHandler(this);
    }
}
