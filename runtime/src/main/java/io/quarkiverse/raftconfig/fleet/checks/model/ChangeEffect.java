package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Locale;

/** When a new value takes effect in an application. The earliest comes first. */
public enum ChangeEffect {
    /** At once, in at least one place. */
    LIVE,
    /** After a restart: no place is known to get the value earlier, or {@code live=safe} holds the property. */
    RESTART,
    /** No reader is known, but code of the application lists the names of its configuration, and may pick up any. */
    UNKNOWN,
    /** The application neither declares the property nor was seen to read it, or only reads it before the node starts. */
    UNUSED;

    /** The name in the HTTP API. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
