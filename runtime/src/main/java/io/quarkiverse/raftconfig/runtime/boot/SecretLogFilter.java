package io.quarkiverse.raftconfig.runtime.boot;

import java.io.PrintStream;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jboss.logmanager.ExtLogRecord;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkus.bootstrap.logging.InitialConfigurator;
import io.quarkus.runtime.LaunchMode;

/**
 * Keeps stored secrets out of the application's log (docs/design/security.md). It hides a message of SmallRye Config that shows
 * one and, until the start has succeeded, any exception that does. Thread-safe.
 */
public final class SecretLogFilter {
    /** The messages of SmallRye Config that have a value: a failed conversion, a lookup, and an unknown word for a boolean. */
    private static final Pattern SHOWS_VALUE = Pattern.compile("SRCFG(00039|00041|00042|01001|01008)");

    private final Function<Predicate<String>, @Nullable String> secrets;
    private final BooleanSupplier isStarting;

    /** @param next the filter that the handler had before */
    private record Installed(SecretLogFilter secrets, @Nullable Filter next) implements Filter {
        @Override
        public boolean isLoggable(LogRecord line) {
            secrets.hideIn(line);
            return next == null || next.isLoggable(line);
        }
    }

    /**
     * @param secrets returns the name of a secret whose value passes a test; null if there is none
     * @param isStarting whether the application is starting, or has failed to
     */
    SecretLogFilter(Function<Predicate<String>, @Nullable String> secrets, BooleanSupplier isStarting) {
        this.secrets = secrets;
        this.isStarting = isStarting;
    }

    /** Must be called again when Quarkus has set up logging, because that adds handlers and replaces their filters. */
    void install() {
        handlers().forEach(handler -> handler.setFilter(new Installed(this, ownFilterOf(handler))));
    }

    /** Quarkus passes each line through one handler to those of the root. The handlers of a category get it earlier. */
    private static Stream<Handler> handlers() {
        LogManager loggers = LogManager.getLogManager();
        return Stream.concat(Stream.of(InitialConfigurator.DELAYED_HANDLER), Collections.list(loggers.getLoggerNames()).stream()
                .flatMap(name -> Stream.ofNullable(loggers.getLogger(name))).flatMap(it -> Stream.of(it.getHandlers())));
    }

    /** Without this filter, or one that a failed start in dev mode has left. */
    private static @Nullable Filter ownFilterOf(Handler handler) {
        Filter present = handler.getFilter();
        return present instanceof Installed installed ? installed.next : present;
    }

    /** Quarkus reports a failed start after this: in the log or, for a failure of the configuration, on the error stream. */
    void applicationHasEnded() {
        if (!isStarting.getAsBoolean()) {
            handlers().forEach(handler -> handler.setFilter(ownFilterOf(handler)));
            return;
        }
        install();
        if (LaunchMode.current() == LaunchMode.NORMAL) {
            System.setErr(new PrintStream(System.err, true, System.err.charset()) {
                @Override
                public void print(@Nullable String text) {
                    String secret = secretIn(text, true);
                    super.print(secret == null ? text : hidden(secret));
                }
            });
        }
    }

    private void hideIn(LogRecord line) {
        if (line instanceof ExtLogRecord extended && mayShowValue(line)) {
            hideMessage(extended);
        }
        if (line.getThrown() != null) {
            hideException(line);
        }
    }

    /** Spares the lines of ordinary work from being formatted twice. */
    private static boolean mayShowValue(LogRecord line) {
        return line.getLevel().intValue() >= Level.WARNING.intValue() || "io.smallrye.config".equals(line.getLoggerName());
    }

    @SuppressWarnings("deprecation") // Its replacement, a formatter, makes the same call.
    private void hideMessage(ExtLogRecord line) {
        String secret = secretIn(line.getFormattedMessage(), false);
        if (secret != null) {
            line.setParameters(null);
            line.setMessage(hidden(secret), ExtLogRecord.FormatStyle.NO_FORMAT);
        }
    }

    /** The messages of all causes are dropped, because they may have parts of the value. Their classes stay. */
    private void hideException(LogRecord line) {
        List<Throwable> failures = withCauses(line.getThrown(), Collections.newSetFromMap(new IdentityHashMap<>())).toList();
        for (Throwable failure : failures.reversed()) {
            String secret = secretIn(failure.getMessage(), isStarting.getAsBoolean());
            if (secret != null) {
                String classes = failures.stream().map(it -> it.getClass().getName()).collect(Collectors.joining(", "));
                RuntimeException replacement = new RuntimeException(hidden(secret) + " The exceptions were: " + classes);
                replacement.setStackTrace(failure.getStackTrace());
                line.setThrown(replacement);
                return;
            }
        }
    }

    private static Stream<Throwable> withCauses(Throwable failure, Set<Throwable> seen) {
        if (!seen.add(failure)) {
            return Stream.empty();
        }
        return Stream.concat(Stream.of(failure),
                Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
                        .flatMap(cause -> withCauses(cause, seen)));
    }

    /** @param inAnyMessage whether the messages of other code count too, if they have the value as a word of its own */
    private @Nullable String secretIn(@Nullable String text, boolean inAnyMessage) {
        if (text == null) {
            return null;
        } else if (SHOWS_VALUE.matcher(text).find()) {
            return secrets.apply(text::contains);
        }
        return inAnyMessage ? secrets.apply(value -> text.contains(value) && hasWord(text, value)) : null;
    }

    private static boolean hasWord(String text, String word) {
        return Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(word) + "(?!\\p{Alnum})").matcher(text).find();
    }

    private static String hidden(String secret) {
        return RaftConfigLog.LOG.messageHidden(PropertyName.printable(secret));
    }
}
