package io.quarkiverse.raftconfig.properties.state;

import java.util.NavigableMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;

/** Properties that the config source can show to the application: in clear text, without internal names. Immutable. */
public sealed interface ApplicationState permits StateWithTrial, HypotheticalState {
    NavigableMap<String, Property> properties();

    /** Allocates nothing. */
    @Nullable
    Property find(String name);
}
