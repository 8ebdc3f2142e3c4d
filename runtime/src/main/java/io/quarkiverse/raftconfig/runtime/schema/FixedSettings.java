package io.quarkiverse.raftconfig.runtime.schema;

import org.jspecify.annotations.Nullable;

/**
 * Knows which settings of Quarkus the build has fixed, so that a rejection can say whether opening one would help. The build
 * writes them as a second schema, in which all settings are opened. It has hundreds of lines, so only the first such rejection
 * reads it. Thread-safe.
 */
public final class FixedSettings {
    /** Its path on the class path. */
    public static final String RESOURCE = "META-INF/quarkus-raft-config/settings.tsv";

    private final ClassLoader application;
    private @Nullable Schema settings;

    public FixedSettings(ClassLoader application) {
        this.application = application;
    }

    public synchronized boolean include(String name) {
        if (settings == null) {
            settings = Schema.of(application, RESOURCE);
        }
        return settings.isFixed(name);
    }
}
