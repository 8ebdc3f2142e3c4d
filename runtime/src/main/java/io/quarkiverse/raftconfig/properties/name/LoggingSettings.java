package io.quarkiverse.raftconfig.properties.name;

import java.util.regex.Pattern;

/** The settings that decide what the application logs, and where. They can silence a log, or write tokens to it. */
public final class LoggingSettings {
    /** Such as {@code quarkus.http.access-log.pattern}, {@code quarkus.rest-client.logging.scope} and {@code log-requests}. */
    private static final Pattern NAME = Pattern.compile("quarkus\\.(?:.+\\.)?(?:access-)?log(?:ging|-[^.]+)?(?:\\..+)?");
    private static final Pattern OF_HANDLER = Pattern.compile("quarkus\\.log\\.(?!category\\.).+\\.(?:level|enabled?)");

    private LoggingSettings() {
    }

    public static boolean include(String name) {
        return name.contains("log") && NAME.matcher(ParsedName.of(name).bare()).matches();
    }

    /** Whether {@code name} can turn off a handler, and with it the audit log. */
    public static boolean canSilence(String name) {
        return name.startsWith("quarkus.log.") && OF_HANDLER.matcher(name).matches();
    }
}
