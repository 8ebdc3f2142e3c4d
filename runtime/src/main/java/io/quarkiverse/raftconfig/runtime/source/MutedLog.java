package io.quarkiverse.raftconfig.runtime.source;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.function.Supplier;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.jspecify.annotations.Nullable;

import io.quarkus.bootstrap.logging.InitialConfigurator;

/**
 * Drops all lines that a thread logs for a while. Code that rehearses a write may log its values, which are not in use and may
 * be secret. The handlers have this filter only meanwhile.
 *
 * @param next the filter that the handler had before
 */
public record MutedLog(@Nullable Filter next) implements Filter {

    private static final ScopedValue<Boolean> IS_MUTED = ScopedValue.newInstance();
    /** Guarded by the class, like the next one. */
    private static final IdentityHashMap<Handler, MutedLog> INSTALLED = new IdentityHashMap<>();
    private static int threads;

    /** Calls {@code work}, and drops what it logs on this thread. */
    public static <T> T during(Supplier<T> work) {
        install();
        try {
            return ScopedValue.where(IS_MUTED, true).call(work::get);
        } finally {
            uninstall();
        }
    }

    private static synchronized void install() {
        threads++;
        LogManager loggers = LogManager.getLogManager();
        // Quarkus passes each line through one handler to those of the root.
        install(InitialConfigurator.DELAYED_HANDLER);
        for (String name : Collections.list(loggers.getLoggerNames())) {
            Logger logger = loggers.getLogger(name);
            for (Handler handler : logger == null ? new Handler[0] : logger.getHandlers()) {
                install(handler);
            }
        }
    }

    private static void install(Handler handler) {
        if (!(handler.getFilter() instanceof MutedLog)) {
            MutedLog filter = new MutedLog(handler.getFilter());
            INSTALLED.put(handler, filter);
            handler.setFilter(filter);
        }
    }

    private static synchronized void uninstall() {
        if (--threads == 0) {
            INSTALLED.forEach((handler, filter) -> {
                if (filter.equals(handler.getFilter())) {
                    handler.setFilter(filter.next);
                }
            });
            INSTALLED.clear();
        }
    }

    @Override
    public boolean isLoggable(LogRecord line) {
        return !IS_MUTED.isBound() && (next == null || next.isLoggable(line));
    }
}
