package io.quarkiverse.raftconfig.runtime.schema;

import java.util.function.Supplier;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of a check out of the log. SmallRye Config logs a value that it reads as false without knowing the word
 * (SRCFG01008). That value may be a secret, and the application does not use it anyway.
 *
 * @param next the filter that the logger had before
 */
record ConversionLog(@Nullable Filter next) implements Filter {
    private static final String CATEGORY = "io.smallrye.config";
    private static final ScopedValue<Boolean> IS_MUTED = ScopedValue.newInstance();

    /** Calls {@code work}, and drops the lines that SmallRye Config logs on this thread meanwhile. */
    static <T> T muting(Supplier<T> work) {
        if (IS_MUTED.isBound()) {
            return work.get();
        }
        install();
        return ScopedValue.where(IS_MUTED, true).call(work::get);
    }

    private static void install() {
        Logger logger = Logger.getLogger(CATEGORY);
        Filter present = logger.getFilter();
        if (!(present instanceof ConversionLog)) {
            logger.setFilter(new ConversionLog(present));
        }
    }

    @Override
    public boolean isLoggable(LogRecord line) {
        return !IS_MUTED.isBound() && (next == null || next.isLoggable(line));
    }
}
