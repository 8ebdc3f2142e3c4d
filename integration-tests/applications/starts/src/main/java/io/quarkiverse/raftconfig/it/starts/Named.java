package io.quarkiverse.raftconfig.it.starts;

import io.smallrye.config.WithDefault;

/** What a mapping inherits. */
public interface Named {

    @WithDefault("Cups")
    String name();
}
