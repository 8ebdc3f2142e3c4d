package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.Locale;

/** When the application sees a new value. */
public enum Effect {
    /** At once, in at least one place. */
    LIVE,
    /** After a restart: each place that declares the property keeps its value until then, or the property is held. */
    RESTART,
    /** No place declares the property. Code may still read it by name. */
    UNUSED;

    /** The name in the HTTP API. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
